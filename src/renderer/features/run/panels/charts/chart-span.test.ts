import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { chartEndUs, countCompletePoints } from "./chart-span.ts";

const second = 1_000_000;
/** Divides a time range as the lab service does. */
const createGrid = (toUs: number, points = 120) => ({ fromUs: 0, stepUs: (toUs + 1) / points, points });

describe("completePoints", () => {
	test("counts all points once the log reaches the end, for any length", async () => {
		await fc.assert(
			fc.property(fc.integer({ min: 120, max: 1e13 }), (toUs) => countCompletePoints(createGrid(toUs), toUs) === 120),
			{ seed: 1 },
		);
	});

	test("counts a point once its last microsecond is recorded", () => {
		// 100 µs per point: 0 to 99, 100 to 199, ...
		const grid = createGrid(11_999);
		expect(countCompletePoints(grid, 98)).toBe(0);
		expect(countCompletePoints(grid, 99)).toBe(1);
		expect(countCompletePoints(grid, 198)).toBe(1);
		expect(countCompletePoints(grid, 11_998)).toBe(119);
		expect(countCompletePoints(grid, 50_000)).toBe(120);
	});
});

describe("chartEndUs", () => {
	test("is the end of a finished run", () => {
		expect(chartEndUs(3_700_123, true)).toBe(3_700_123);
	});

	test("never exceeds the run and lags by at most 1%", async () => {
		await fc.assert(
			fc.property(fc.integer({ min: 0, max: 1e13 }), (us) => {
				const end = chartEndUs(us, false);
				return end <= us && us - end <= us / 100;
			}),
			{ seed: 2 },
		);
		expect(chartEndUs(3_928_123, false)).toBe(3.92 * second);
	});

	test("is stable while the run advances in small steps", () => {
		expect(new Set([3_920_000, 3_920_417, 3_929_999].map((us) => chartEndUs(us, false))).size).toBe(1);
	});
});
