import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { boxAround, lengthWithin, overlapArea } from "../boxes.ts";
import { labelBox, placeLabels, placeOnLines, type VertexCircle } from "./label-placement.ts";

const size = { width: 60, height: 30 };
const circle = (x: number, y: number): VertexCircle => ({ x, y, radius: 20 });
const sidesOf = (circles: readonly VertexCircle[], lines: Parameters<typeof placeLabels>[0]["lines"], kinds?: readonly string[]) =>
	placeLabels({ circles, sizes: circles.map(() => size), lines, ...(kinds && { kinds }) }).placed.map((label) => label?.side);

describe("node labels", () => {
	test("are placed below by default", () => {
		expect(sidesOf([circle(0, 0)], [])).toEqual(["below"]);
	});

	test("avoid other nodes and lines", () => {
		expect(sidesOf([circle(0, 0), circle(0, 50)], [])[0]).toBe("right");
		const down = { from: { x: 0, y: 0 }, to: { x: 0, y: 300 } };
		expect(sidesOf([circle(0, 0)], [down])).toEqual(["right"]);
	});

	test("avoid overlays such as buttons", () => {
		const button = { left: -50, right: 50, top: 20, bottom: 50 };
		expect(placeLabels({ circles: [circle(0, 0)], sizes: [size], lines: [], overlays: [button] }).placed[0]?.side).toBe("right");
	});

	test("of the same kind align on one side if that causes no overlap", () => {
		const column = [circle(0, 0), circle(0, 55), circle(0, 110)];
		expect(sidesOf(column, [])).toEqual(["right", "right", "below"]);
		expect(sidesOf(column, [], ["web", "web", "web"])).toEqual(["right", "right", "right"]);
		expect(sidesOf(column, [], ["web", "web", "store"])).toEqual(["right", "right", "below"]);
	});

	test("overlap no node and no other label if a side is free", () => {
		const cell = fc.record({ x: fc.integer({ min: 0, max: 12 }), y: fc.integer({ min: 0, max: 12 }) });
		fc.assert(
			fc.property(fc.uniqueArray(cell, { maxLength: 12, selector: ({ x, y }) => `${x} ${y}` }), (points) => {
				// The grid is wide enough that at least one side is always free.
				const circles = points.map(({ x, y }) => circle(x * 160, y * 110));
				const { placed } = placeLabels({ circles, sizes: circles.map(() => size), lines: [] });
				for (const [i, label] of placed.entries()) {
					expect(label?.overlap).toBe(0);
					for (const [j, other] of placed.entries()) if (i !== j && label && other) expect(overlapArea(label.box, other.box)).toBe(0);
				}
			}),
			{ seed: 3, numRuns: 60 },
		);
	});

	test("do not overlap their own node on any side", () => {
		const nodeBox = { left: -20, right: 20, top: -20, bottom: 20 };
		for (const side of ["below", "right", "left", "above"] as const) expect(overlapArea(labelBox(circle(0, 0), side, size), nodeBox)).toBe(0);
	});
});

describe("link labels", () => {
	const horizontal = { from: { x: 0, y: 0 }, to: { x: 300, y: 0 } };

	test("are centred on their line, horizontal or vertical", () => {
		expect(placeOnLines([horizontal], [{ width: 40, height: 16 }], [])).toEqual([{ x: 150, y: 0 }]);
		const vertical = { from: { x: 0, y: 0 }, to: { x: 0, y: 300 } };
		expect(placeOnLines([vertical], [{ width: 40, height: 16 }], [])).toEqual([{ x: 0, y: 150 }]);
	});

	test("in a fan are crossed only by their own line", () => {
		const fan = [0, 1, 2, 3, 4].map((i) => ({ from: { x: 0, y: 200 }, to: { x: 400, y: i * 100 } }));
		const size = { width: 40, height: 16 };
		const points = placeOnLines(
			fan,
			fan.map(() => size),
			[],
		);
		points.forEach((centre, index) => {
			if (centre === undefined) throw new Error("expected a label on every line");
			const box = boxAround(centre, size);
			for (const [other, { from, to }] of fan.entries()) expect(lengthWithin(from, to, box) > 0).toBe(other === index);
		});
	});

	test("move along the line to avoid obstacles, or are omitted", () => {
		const middle = { left: 148, right: 152, top: -40, bottom: 40 };
		const [moved] = placeOnLines([horizontal], [{ width: 40, height: 16 }], [middle]);
		expect(moved && Math.abs(moved.x - 150)).toBeGreaterThan(20);
		const everything = { left: -400, right: 400, top: -400, bottom: 400 };
		expect(placeOnLines([horizontal], [{ width: 40, height: 16 }], [everything])).toEqual([undefined]);
		expect(placeOnLines([{ from: { x: 0, y: 0 }, to: { x: 20, y: 0 } }], [{ width: 40, height: 16 }], [])).toEqual([undefined]);
	});
});

test("lengthWithin clips a segment to a box", () => {
	const box = { left: 10, right: 30, top: -5, bottom: 5 };
	expect(lengthWithin({ x: 0, y: 0 }, { x: 100, y: 0 }, box)).toBeCloseTo(20);
	expect(lengthWithin({ x: 20, y: 0 }, { x: 100, y: 0 }, box)).toBeCloseTo(10);
	expect(lengthWithin({ x: 0, y: 6 }, { x: 100, y: 6 }, box)).toBe(0);
	expect(lengthWithin({ x: 0, y: 0 }, { x: 9, y: 0 }, box)).toBe(0);
});

test("node labels prefer a side that is inside the viewport", () => {
	const viewport = { left: -200, right: 200, top: -25, bottom: 300 };
	const down = { from: { x: 0, y: 0 }, to: { x: 0, y: 300 } };
	const across = { from: { x: -300, y: 0 }, to: { x: 300, y: 0 } };
	const sideFor = (bounds?: typeof viewport) =>
		placeLabels({ circles: [circle(0, 0)], sizes: [size], lines: Array.from({ length: 5 }, () => [down, across]).flat(), viewport: bounds }).placed[0]?.side;
	expect(sideFor()).toBe("above");
	expect(sideFor(viewport)).not.toBe("above");
});
