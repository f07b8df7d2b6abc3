import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { distance, offsetFromLine, pointAlong, progressOf } from "./message-path.ts";

const line = [
	{ x: 0, y: 0 },
	{ x: 100, y: 0 },
	{ x: 100, y: 300 },
];

describe("an in-flight message", () => {
	test("progresses in proportion to elapsed time", () => {
		const flight = { sentUs: 1_000, endUs: 5_000 } as const;
		expect(progressOf(flight, 999, 1)).toBeUndefined();
		expect(progressOf(flight, 2_000, 1)).toBe(0.25);
		expect(progressOf(flight, 5_000, 1)).toBe(1);
		expect(progressOf(flight, 5_001, 1)).toBeUndefined();
	});

	test("with an unknown arrival time moves at the expected pace and stops short of the end", () => {
		const flight = { sentUs: 0, endUs: undefined } as const;
		expect(progressOf(flight, 500, 1_000)).toBe(0.5);
		expect(progressOf(flight, 90_000, 1_000)).toBeLessThan(1);
	});

	test("follows a polyline, weighted by segment", () => {
		expect(pointAlong(line, 0)).toEqual({ x: 0, y: 0 });
		expect(pointAlong(line, 0.25)).toEqual({ x: 100, y: 0 });
		expect(pointAlong(line, 1)).toEqual({ x: 100, y: 300 });
		expect(pointAlong(line, 0.5, [1, 1])).toEqual({ x: 100, y: 0 });
	});

	test("moves continuously", () => {
		fc.assert(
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
