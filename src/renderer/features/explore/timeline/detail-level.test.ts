import { expect, test } from "vitest";
import { bucketCount, detailLevel, eventsDrawnMax, groupLocalEvents } from "./detail-level.ts";

test("draws few events individually and many as density", () => {
	expect(detailLevel(200, undefined)).toBe("events");
	expect(detailLevel(1_000_000, undefined)).toBe("density");
});

test("applies hysteresis at the limit", () => {
	expect(detailLevel(eventsDrawnMax + 1, "density")).toBe("density");
	expect(detailLevel(eventsDrawnMax + 1, "events")).toBe("events");
	expect(detailLevel(eventsDrawnMax * 2, "events")).toBe("density");
});

test("clamps the number of density buckets", () => {
	expect([bucketCount(10), bucketCount(900), bucketCount(10_000)]).toEqual([20, 300, 600]);
});

test("collapses events closer than the gap into one counted marker", () => {
	expect(groupLocalEvents([0, 2, 4, 30, 60, 61], 10)).toEqual([
		{ from: 0, to: 2, xPx: 2, count: 3 },
		{ from: 3, to: 3, xPx: 30, count: 1 },
		{ from: 4, to: 5, xPx: 60.5, count: 2 },
	]);
	expect(groupLocalEvents([], 10)).toEqual([]);
});
