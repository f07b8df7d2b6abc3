import { expect, test } from "vitest";
import type { Surface } from "../../../../drawing/surface.ts";
import { SvgSurface } from "../../../../drawing/svg-surface.ts";
import { asPart, asPiece } from "../../../../drawing/topology/graph-part.ts";
import { GraphSurface } from "./graph-surface.ts";

class Overlay extends SvgSurface {
	holeCount = 0;

	erased(): void {
		this.holeCount++;
	}
}

function paint(draw: (surface: Surface) => void) {
	const canvas = new Overlay("overlay");
	const surface = new GraphSurface(canvas);
	draw(surface);
	return { canvas, parts: [...surface.graph.parts.values()] };
}

const paintNode = (surface: Surface, draw: () => void): void => asPart(surface, { kind: "node", vertex: 3 }, draw);
const paintBody = (surface: Surface): void =>
	asPiece(surface, "body", () => surface.circle(9, 9, 5, { fill: "#ffffff" }));

test("only the marked body of a node goes to the graph, whatever is painted first", () => {
	const { canvas, parts } = paint((surface) =>
		paintNode(surface, () => {
			surface.circle(1, 1, 2, { fill: "#b8360a" });
			paintBody(surface);
		}),
	);
	expect(parts[0]?.shapes).toMatchObject([{ id: "n3", position: { x: 9, y: 9 } }]);
	expect(canvas.take()).toContain("#b8360a");
	expect(canvas.holeCount).toBe(0);
});

test("a node cuts a hole into a wall that was painted before it", () => {
	const { canvas } = paint((surface) => {
		surface.lines([[0, 0, 20, 20]], { stroke: "#b8360a" });
		paintNode(surface, () => paintBody(surface));
	});
	expect(canvas.holeCount).toBe(1);
});

test("a tint over a faded fill becomes one shape with the colour of both", () => {
	const { parts } = paint((surface) =>
		paintNode(surface, () =>
			surface.faded(0.5, () => {
				paintBody(surface);
				asPiece(surface, "body", () => surface.circle(9, 9, 5, { fill: "#000000" }));
			}),
		),
	);
	// A quarter of white shows through half of black.
	expect(parts[0]?.shapes).toMatchObject([{ style: { fill: "#555555", fillOpacity: 0.75 } }]);
});

test("a translucent line that is painted in both directions is one edge", () => {
	const there = [0, 1, 20, 30];
	const back = [20, 30, 0, 1];
	const other = [0, 30, 20, 1];
	const { parts } = paint((surface) =>
		asPart(surface, { kind: "line" }, () =>
			surface.lines([there, back, other], { stroke: "#1857c4", strokeOpacity: 0.3 }),
		),
	);
	expect(parts[0]?.lines.map(({ style }) => style.strokeOpacity)).toEqual([0.3, 0.3]);
});
