import { expect, test } from "vitest";
import type { NodeSpot } from "./label-places.ts";
import { partShapes } from "./partition-shapes.ts";

const circle = (x: number, y: number): NodeSpot => ({ x, y, radius: 20 });
const row = [circle(0, 0), circle(100, 0), circle(200, 0), circle(300, 0)];

test("a group has one outline around its nodes and their labels", () => {
	const label = { box: { left: -30, right: 30, top: 30, bottom: 90 } };
	const shapes = partShapes(
		[
			[0, 1],
			[2, 3],
		],
		row,
		[label],
	);
	expect(shapes.map(({ part }) => part)).toEqual([0, 1]);
	expect(Math.max(...(shapes[0]?.corners ?? []).map(({ y }) => y))).toBeGreaterThan(90);
	expect(Math.max(...(shapes[0]?.corners ?? []).map(({ x }) => x))).toBeLessThan(200);
});

test("if a group's outline would enclose a foreign node, each of its nodes gets its own", () => {
	const shapes = partShapes(
		[
			[0, 2],
			[1, 3],
		],
		row,
		[],
	);
	expect(shapes.map(({ part }) => part)).toEqual([0, 0, 1, 1]);
	for (const { part, corners } of shapes) {
		const [left, right] = [Math.min(...corners.map(({ x }) => x)), Math.max(...corners.map(({ x }) => x))];
		expect(row.filter(({ x }) => x > left && x < right).length, `part ${part}`).toBe(1);
	}
});

test("a group without drawn nodes has no outline", () => {
	expect(partShapes([[7], []], row, [])).toEqual([]);
});

test("a group's letter is at the corner farthest from other groups", () => {
	const [left, right] = partShapes(
		[
			[0, 1],
			[2, 3],
		],
		row,
		[],
	);
	expect(left?.letter.x).toBeLessThan(0);
	expect(right?.letter.x).toBeGreaterThan(300);
	for (const shape of [left, right]) expect(shape?.corners).toContain(shape?.letter);
});
