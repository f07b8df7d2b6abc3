import { expect, test } from "vitest";
import { groupOutlines } from "./partition-shapes.ts";

const circle = (x: number, y: number, label = { left: x, right: x, top: y, bottom: y }) =>
	({ x, y, radius: 20, label, item: { kind: "node" } }) as const;
const row = [circle(0, 0), circle(100, 0), circle(200, 0), circle(300, 0)];

test("a group has one outline around its nodes and their labels", () => {
	const label = { left: -30, right: 30, top: 30, bottom: 90 };
	const shapes = groupOutlines(
		[
			[0, 1],
			[2, 3],
		],
		row.with(0, circle(0, 0, label)),
	);
	expect(shapes.map(({ groupIndex }) => groupIndex)).toEqual([0, 1]);
	expect(Math.max(...(shapes[0]?.corners ?? []).map(({ y }) => y))).toBeGreaterThan(90);
	expect(Math.max(...(shapes[0]?.corners ?? []).map(({ x }) => x))).toBeLessThan(200);
});

test("if a group's outline would enclose a foreign node, each of its nodes gets its own", () => {
	const shapes = groupOutlines(
		[
			[0, 2],
			[1, 3],
		],
		row,
	);
	expect(shapes.map(({ groupIndex }) => groupIndex)).toEqual([0, 0, 1, 1]);
	for (const { groupIndex, corners } of shapes) {
		const left = Math.min(...corners.map(({ x }) => x));
		const right = Math.max(...corners.map(({ x }) => x));
		expect(row.filter(({ x }) => x > left && x < right).length, `group ${groupIndex}`).toBe(1);
	}
});

test("a group's outline does not cover a node that is in no group, but may cover a switch", () => {
	const groups = [[0, 2], [3]];
	expect(groupOutlines(groups, row)).toHaveLength(3);
	expect(groupOutlines(groups, row.with(1, circle(100, 30)))).toHaveLength(3);
	expect(
		groupOutlines(groups, [circle(0, 0), { ...circle(100, 0), item: { kind: "switch" } }, ...row.slice(2)]),
	).toHaveLength(2);
});

test("a group without drawn nodes has no outline", () => {
	expect(groupOutlines([[7], []], row)).toEqual([]);
});

test("a group's letter is at the corner farthest from other groups", () => {
	const [left, right] = groupOutlines(
		[
			[0, 1],
			[2, 3],
		],
		row,
	);
	expect(left?.letterPosition?.x).toBeLessThan(0);
	expect(right?.letterPosition?.x).toBeGreaterThan(300);
	for (const shape of [left, right]) expect(shape?.corners).toContain(shape?.letterPosition);
});
