import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { distance, offsetFromLine, pointAlong } from "./points.ts";

const line = [
	{ x: 0, y: 0 },
	{ x: 100, y: 0 },
	{ x: 100, y: 300 },
];

describe("a point on a route", () => {
	test("follows a polyline, weighted by segment", () => {
		expect(pointAlong(line, 0)).toEqual({ x: 0, y: 0 });
		expect(pointAlong(line, 0.25)).toEqual({ x: 100, y: 0 });
		expect(pointAlong(line, 1)).toEqual({ x: 100, y: 300 });
		expect(pointAlong(line, 0.5, [1, 1])).toEqual({ x: 100, y: 0 });
	});

	test("moves continuously", async () => {
		await fc.assert(
			fc.property(fc.double({ min: 0, max: 0.99, noNaN: true }), (ratio) => {
				expect(distance(pointAlong(line, ratio), pointAlong(line, ratio + 0.01))).toBeLessThanOrEqual(4.001);
			}),
			{ seed: 7 },
		);
	});

	test("is offset from the link, on opposite sides for opposite directions", () => {
		const a = line[0]!;
		const b = line[1]!;
		expect(offsetFromLine(a, b, { x: 50, y: 0 }, 5)).toEqual({ x: 50, y: 5 });
		expect(offsetFromLine(b, a, { x: 50, y: 0 }, 5)).toEqual({ x: 50, y: -5 });
	});
});
