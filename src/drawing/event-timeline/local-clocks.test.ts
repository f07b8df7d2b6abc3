import * as fc from "fast-check";
import { expect, test } from "vitest";
import { clampScale, panBy, xOf } from "../time-scale.ts";
import { LocalClocks } from "./local-clocks.ts";

const clocks = new LocalClocks({
	fromUs: 1_000,
	stepUs: 1_000,
	points: 3,
	nodes: [4, 7],
	wallUs: Float64Array.of(1_000, 2_000, 3_000, 1_500, 3_500, 5_500),
});

test("an accurate clock shows simulation time", () => {
	expect([1_000, 1_250, 3_000].map((atUs) => clocks.localUs(4, atUs))).toEqual([1_000, 1_250, 3_000]);
});

test("a fast clock is interpolated between readings and extrapolated beyond them", () => {
	expect([1_000, 1_500, 2_000, 3_500].map((atUs) => clocks.localUs(7, atUs))).toEqual([1_500, 2_500, 3_500, 6_500]);
});

test("a node without readings uses simulation time", () => {
	expect(clocks.localUs(0, 123)).toBe(123);
});

/** Over ten seconds, node 0 is 500 ms behind and node 1 is 100 ms ahead. */
const skewed = new LocalClocks({
	fromUs: 0,
	stepUs: 5_000_000,
	points: 3,
	nodes: [0, 1],
	wallUs: Float64Array.of(-500_000, 4_500_000, 9_500_000, 100_000, 5_100_000, 10_100_000),
});
const run = { startUs: 0, endUs: 10_000_000 };

test("the bounds extend before the start of the run for a clock that is behind", () => {
	const bounds = skewed.boundsOf(run);
	expect(bounds).toEqual({ startUs: -500_000, endUs: 10_100_000 });
	const zoomed = clampScale({ fromUs: 0, toUs: 200_000, widthPx: 1_000 }, bounds);
	const panned = panBy(zoomed, -1e9, bounds);
	const x = xOf(panned, skewed.localUs(0, 0));
	expect(x).toBeGreaterThanOrEqual(0);
	expect(x).toBeLessThan(1_000);
});

test("simulationUs inverts medianUs", () => {
	const threeClocks = new LocalClocks({
		fromUs: 0,
		stepUs: 1_000,
		points: 2,
		nodes: [0, 1, 2],
		wallUs: Float64Array.of(-700, 300, 50, 1_050, 9_000, 10_000),
	});
	expect(threeClocks.medianUs(200)).toBe(250);
	expect(threeClocks.simulationUs(250)).toBe(200);
});

test("with accurate clocks the bounds equal those of the run", () => {
	expect(
		new LocalClocks({ fromUs: 0, stepUs: 5, points: 3, nodes: [0], wallUs: Float64Array.of(0, 5, 10) }).boundsOf({
			startUs: 0,
			endUs: 40,
		}),
	).toEqual({
		startUs: 0,
		endUs: 40,
	});
});

test("a local time range maps to the simulation times at which any clock was in it", () => {
	expect(skewed.simulationRange(-500_000, -300_000)).toEqual({ fromUs: 0, toUs: 200_000 });
	expect(skewed.simulationRange(1_000_000, 2_000_000)).toEqual({ fromUs: 900_000, toUs: 2_500_000 });
	// Clocks are extrapolated past the last reading.
	expect(skewed.simulationRange(12_000_000, 13_000_000)).toEqual({ fromUs: 11_900_000, toUs: 13_500_000 });
	expect(skewed.simulationRange(-9_000_000, -8_000_000)).toEqual({ fromUs: -9_000_000, toUs: -8_000_000 });
});

test("the simulation range covers every time whose reading is in the local range, for any clocks", async () => {
	const readings = fc.array(fc.integer({ min: -5_000, max: 15_000 }), { minLength: 6, maxLength: 6 });
	await fc.assert(
		fc.property(
			readings,
			fc.integer({ min: -6_000, max: 16_000 }),
			fc.integer({ min: 0, max: 4_000 }),
			fc.integer({ min: 0, max: 2_000 }),
			(wallUs, fromUs, spanUs, atUs) => {
				const clocks = new LocalClocks({
					fromUs: 0,
					stepUs: 1_000,
					points: 3,
					nodes: [0, 1],
					wallUs: Float64Array.from(wallUs),
				});
				const range = clocks.simulationRange(fromUs, fromUs + spanUs);
				for (const node of [0, 1]) {
					const us = clocks.localUs(node, atUs);
					if (us < fromUs || us > fromUs + spanUs) continue;
					expect(range.fromUs).toBeLessThanOrEqual(atUs + 0.001);
					expect(range.toUs).toBeGreaterThanOrEqual(atUs - 0.001);
				}
			},
		),
		{ seed: 7, numRuns: 400 },
	);
});
