/** Shapes in the topology: a region is a frame around its nodes, and each role has its own shape. */
import { expect, test } from "vitest";
import { type Box, contains } from "../../../src/drawing/geometry/boxes.ts";
import type { NodeShape } from "../../../src/drawing/node-state.ts";
import { nodeOutlines } from "../../../src/drawing/topology/node-symbol.ts";
import { outlineLook } from "../../../src/renderer/drawing/graph-shapes.ts";
import { type CanvasFrame, lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { evaluateGraph } from "../../support/browser/cytoscape-graph.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });

async function openTopology(lab: string): Promise<void> {
	// By then all nodes are up. Booting nodes have dashed outlines.
	await openRun({ lab, time: "200ms" });
}

const staticLayer = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".topology-canvas", 0);

/** Node positions in canvas coordinates. */
async function canvasPositionsOf(
	...nodes: readonly string[]
): Promise<readonly { readonly x: number; readonly y: number }[]> {
	const box = await driver.page.locator(".topology-graph").boundingBox();
	const positions = [];
	// Each call may open a menu.
	for (const node of nodes) positions.push(await driver.positionOf(node));
	return positions.map(({ x, y }) => ({ x: x - (box?.x ?? 0), y: y - (box?.y ?? 0) }));
}

const graph = () => driver.page.locator(".topology-graph");

test("in the wiring, a region is drawn as a labelled frame that contains exactly its nodes", async () => {
	const regions = {
		chicago: ["laptop", "viewers-chicago", "chicago-door", "chicago-edge-1", "chicago-edge-2"],
		ohio: ["viewers-ohio", "ohio-door", "ohio-edge-1", "ohio-edge-2", "names-ohio"],
		texas: ["names-texas", "texas-origin"],
	};
	await openTopology("movie-night");
	await driver.chooseMenuItem("View", "Show wiring");
	const allNodes = Object.values(regions).flat();
	const positions = await canvasPositionsOf(...allNodes);
	const { words } = await staticLayer();
	const outlines = await evaluateGraph(graph(), (cy) =>
		cy
			.nodes()
			.filter((node) => node.style("shape") === "round-rectangle")
			.map((node) => {
				const { x1, y1, x2, y2 } = node.renderedBoundingBox({ includeLabels: false });
				return { left: x1, top: y1, right: x2, bottom: y2 };
			}),
	);
	for (const [region, members] of Object.entries(regions)) {
		const isMember = (nodeIndex: number): boolean => members.includes(allNodes[nodeIndex] ?? "");
		const frames = outlines.filter((outline) =>
			positions.every((position, nodeIndex) => !isMember(nodeIndex) || contains(outline, position)),
		);
		expect(frames).toHaveLength(1);
		const [frame] = frames as [Box];
		expect(
			allNodes.filter((_, nodeIndex) => contains(frame, positions[nodeIndex] as { x: number; y: number })),
		).toEqual(members);
		const titles = words.filter(({ text }) => text === region);
		expect(titles).toHaveLength(1);
		expect(titles.every((title) => contains(frame, title))).toBe(true);
	}
});

test("a node's outline shows its role", async () => {
	await openTopology("front-door");
	const readShapes = (): Promise<readonly string[]> =>
		evaluateGraph(graph(), (cy) =>
			cy
				.nodes()
				.filter((node) => /^n\d+$/.test(node.id()) && node.visible())
				.map((node) => node.style("shape")),
		);
	await expect.poll(readShapes, eventually).toEqual(["ellipse", "polygon", ...Array(5).fill("round-rectangle")]);
});

test("Cytoscape's shapes follow the outlines that exports draw", async () => {
	for (const [shape, data] of Object.entries(nodeOutlines)) {
		const look = outlineLook(shape as NodeShape, 1);
		// Whether each point of the path is within a tenth of a unit of the shape's border.
		const isClose = await driver.page.evaluate(`(() => {
			const { shape, width, height, "corner-radius": radius, "shape-polygon-points": corners } = ${JSON.stringify(look)};
			const context = document.createElement("canvas").getContext("2d");
			context.scale(50, 50);
			if (shape === "ellipse") context.ellipse(0, 0, width / 2, height / 2, 0, 0, 2 * Math.PI);
			if (shape === "round-rectangle") context.roundRect(-width / 2, -height / 2, width, height, radius);
			const units = corners?.split(" ") ?? [];
			for (let i = 0; i < units.length; i += 2) context.lineTo((units[i] * width) / 2, (units[i + 1] * height) / 2);
			context.closePath();
			context.lineWidth = 0.2;
			const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
			path.setAttribute("d", ${JSON.stringify(data)});
			const points = Array.from({ length: 200 }, (_, i) => path.getPointAtLength((path.getTotalLength() * i) / 200));
			return points.every(({ x, y }) => context.isPointInStroke(x * 50, y * 50));
		})()`);
		expect(isClose, shape).toBe(true);
	}
});
