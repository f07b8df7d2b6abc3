import { expect, test } from "vitest";
import { convexHull } from "../../shared/drawing/hull.ts";
import { isInside, nearestInDirection } from "./hit-testing.ts";

const square = [
	{ x: 0, y: 0 },
	{ x: 10, y: 0 },
	{ x: 10, y: 10 },
	{ x: 0, y: 10 },
];

test("isInside handles convex and concave polygons", () => {
	expect(isInside(square, { x: 5, y: 5 })).toBe(true);
	expect(isInside(square, { x: 15, y: 5 })).toBe(false);
	const concave = [...square, { x: 5, y: 5 }];
	expect(isInside(concave, { x: 2, y: 5 })).toBe(false);
	expect(isInside(concave, { x: 8, y: 5 })).toBe(true);
});

test("an arrow key selects the nearest node in its direction", () => {
	const positions = new Map([
		[0, { x: 0, y: 0 }],
		[1, { x: 100, y: 0 }],
		[2, { x: 60, y: 90 }],
		[3, { x: -50, y: 0 }],
	]);
	const right = { x: 1, y: 0 };
	expect(nearestInDirection(positions, 0, right, 4)).toBe(1);
	expect(nearestInDirection(positions, 1, right, 4)).toBeUndefined();
	expect(nearestInDirection(positions, undefined, right, 4)).toBe(0);
	expect(nearestInDirection(positions, 0, { x: 0, y: 1 }, 4)).toBe(2);
	expect(nearestInDirection(positions, 0, right, 1)).toBeUndefined();
});

test("a group's boundary is its convex hull", () => {
	expect(convexHull([...square, { x: 5, y: 5 }, { x: 5, y: 0 }])).toHaveLength(4);
	expect(convexHull([{ x: 1, y: 1 }])).toEqual([{ x: 1, y: 1 }]);
});
