import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
	pannedUs,
	windowAround,
	windowCentreUs,
	windowPosition,
	windowSizeFor,
	zoomedRange,
} from "./causal-order-window.ts";

describe("causal order window", () => {
	test("takes as many events as allowed, and no more than each side has", async () => {
		const sizes = fc.record({ before: fc.nat(5_000), after: fc.nat(5_000) });
		await fc.assert(
			fc.property(sizes, fc.boolean(), fc.integer({ min: 1, max: 3_000 }), (available, isPlaying, countMax) => {
				const { before, after } = windowAround(available, { countMax, isPlaying });
				expect(before + after).toBe(Math.min(countMax, available.before + available.after));
				expect(before >= 0 && after >= 0 && before <= available.before && after <= available.after).toBe(true);
			}),
			{ seed: 11, numRuns: 300 },
		);
	});

	test("grows with the width in steps, within bounds", () => {
		expect([50, 780, 793, 820, 1_240, 9_000].map(windowSizeFor)).toEqual([400, 800, 800, 800, 1_250, 1_500]);
	});

	test("is centred on the cursor when paused and mostly before it when playing", () => {
		const available = { before: 9_000, after: 9_000 };
		expect(windowAround(available, { countMax: 1_000, isPlaying: false })).toEqual({ before: 500, after: 500 });
		expect(windowAround(available, { countMax: 1_000, isPlaying: true })).toEqual({ before: 800, after: 200 });
	});

	test("extends to the other side at either end of the log", () => {
		expect(windowAround({ before: 9_000, after: 0 }, { countMax: 1_000, isPlaying: true })).toEqual({
			before: 1_000,
			after: 0,
		});
		expect(windowAround({ before: 10, after: 9_000 }, { countMax: 1_000, isPlaying: false })).toEqual({
			before: 10,
			after: 990,
		});
	});

	test("reports its position in the visible range", () => {
		expect(windowPosition({ before: 1_000, after: 0 }, { before: 9_000, after: 0 })).toBe("last");
		expect(windowPosition({ before: 10, after: 990 }, { before: 10, after: 9_000 })).toBe("first");
		expect(windowPosition({ before: 500, after: 500 }, { before: 9_000, after: 9_000 })).toBe("between");
	});

	test("centres on the visible range if the cursor is outside it", () => {
		expect(windowCentreUs(30, { fromUs: 10, toUs: 50 })).toBe(30);
		expect(windowCentreUs(90, { fromUs: 10, toUs: 51 })).toBe(30);
	});

	test("panning by the full width moves it by its own duration", () => {
		const range = { firstUs: 2_000, lastUs: 3_000 };
		expect([pannedUs(2_500, 800, range, 800), pannedUs(2_500, -400, range, 800)]).toEqual([3_500, 2_000]);
	});

	test("zooms around the cursor without leaving the window", () => {
		const range = { firstUs: 2_000, lastUs: 3_000 };
		expect(zoomedRange(range, { atUs: 2_500, factor: 2 })).toEqual({ fromUs: 2_250, toUs: 2_750 });
		expect(zoomedRange(range, { atUs: 3_000, factor: 2 })).toEqual({ fromUs: 2_500, toUs: 3_000 });
		expect(zoomedRange(range, { atUs: 1_000, factor: 2 })).toEqual({ fromUs: 2_000, toUs: 2_500 });
	});
});
