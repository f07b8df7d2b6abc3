import { expect, test } from "vitest";
import { groupLocalEvents } from "../../../../drawing/event-timeline/local-event-groups.ts";
import { bucketGrid, detailLevel, eventsDrawnMax } from "./detail-level.ts";

test("draws few events individually and many as density", () => {
	expect(detailLevel(200, undefined)).toBe("events");
	expect(detailLevel(1_000_000, undefined)).toBe("density");
});

test("applies hysteresis at the limit", () => {
	expect(detailLevel(eventsDrawnMax + 1, "density")).toBe("density");
	expect(detailLevel(eventsDrawnMax + 1, "events")).toBe("events");
	expect(detailLevel(eventsDrawnMax * 2, "events")).toBe("density");
});

test("density buckets cover the range, and keep their edges while it moves", () => {
	for (let fromUs = 0; fromUs < 100_000; fromUs += 7_777) {
		const grid = bucketGrid({ fromUs, toUs: fromUs + 3_000_000 }, { spanUs: 3_000_000, widthPx: 800 });
		expect([grid.fromUs % 8_192, (grid.toUs + 1 - grid.fromUs) / grid.buckets]).toEqual([0, 8_192]);
		expect([grid.fromUs <= fromUs, grid.toUs >= fromUs + 3_000_000]).toEqual([true, true]);
	}
});

test("collapses events closer than the gap into one counted marker", () => {
	expect(groupLocalEvents([0, 2, 4, 30, 60, 61], 10)).toEqual([
		{ from: 0, to: 2, xPx: 2, count: 3 },
		{ from: 3, to: 3, xPx: 30, count: 1 },
		{ from: 4, to: 5, xPx: 60.5, count: 2 },
	]);
	expect(groupLocalEvents([], 10)).toEqual([]);
});
