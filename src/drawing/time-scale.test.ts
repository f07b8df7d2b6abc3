import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { clampScale, computeTicks, panBy, reveal, type TimeScale, tickLabel, usAt, xOf, zoomAt } from "./time-scale.ts";

const bounds = { startUs: 0, endUs: 20_000_000 };
const fullScale: TimeScale = { fromUs: 0, toUs: 20_000_000, widthPx: 1_000 };

describe("a time scale", () => {
	test("converts between time and pixels", () => {
		expect(xOf(fullScale, 5_000_000)).toBe(250);
		expect(usAt(fullScale, 250)).toBe(5_000_000);
	});

	test("zooming in keeps the time under the pointer fixed, away from the edges", async () => {
		await fc.assert(
			fc.property(
				fc.double({ min: 1, max: 100, noNaN: true }),
				fc.double({ min: 100, max: 900, noNaN: true }),
				(factor, anchorPx) => {
					const before = usAt(fullScale, anchorPx);
					const after = usAt(zoomAt(fullScale, { factor, anchorPx }, bounds), anchorPx);
					expect(Math.abs(after - before)).toBeLessThan(1);
				},
			),
			{ seed: 7 },
		);
	});

	test("stays within the run after any sequence of pans and zooms", async () => {
		const gesture = fc.oneof(
			fc.record({
				factor: fc.double({ min: 0.001, max: 1_000, noNaN: true }),
				anchorPx: fc.double({ min: 0, max: 1_000, noNaN: true }),
			}),
			fc.double({ min: -1e6, max: 1e6, noNaN: true }),
		);
		await fc.assert(
			fc.property(fc.array(gesture, { maxLength: 30 }), (gestures) => {
				let scale = fullScale;
				for (const step of gestures)
					scale = typeof step === "number" ? panBy(scale, step, bounds) : zoomAt(scale, step, bounds);
				expect(scale.toUs - scale.fromUs).toBeGreaterThanOrEqual(99.9);
				expect(scale.fromUs).toBeGreaterThanOrEqual(-1_200_000);
				expect(scale.toUs).toBeLessThanOrEqual(21_200_000);
			}),
			{ seed: 7 },
		);
	});

	test("shows the whole run at most, with a margin", () => {
		const { fromUs, toUs } = clampScale({ fromUs: -1e12, toUs: 1e12, widthPx: 500 }, bounds);
		expect(toUs - fromUs).toBeCloseTo(22_000_000);
	});

	test("reveal pans only if the time is out of view", () => {
		const zoomed = { fromUs: 1_000_000, toUs: 2_000_000, widthPx: 500 };
		expect(reveal(zoomed, 1_500_000, bounds)).toBe(zoomed);
		const moved = reveal(zoomed, 9_000_000, bounds);
		expect(moved.fromUs).toBeLessThan(9_000_000);
		expect(moved.toUs).toBeGreaterThan(9_000_000);
		expect(moved.toUs - moved.fromUs).toBeCloseTo(1_000_000);
	});
});

describe("ticks", () => {
	test("fall on round times with a minimum spacing", () => {
		const ticks = computeTicks(fullScale, 90);
		expect(ticks.map(({ label }) => label)).toEqual([
			"0",
			"2 s",
			"4 s",
			"6 s",
			"8 s",
			"10 s",
			"12 s",
			"14 s",
			"16 s",
			"18 s",
			"20 s",
		]);
	});

	test("keep their spacing and have distinct labels at every zoom level", async () => {
		await fc.assert(
			fc.property(
				fc.double({ min: 2, max: 10.5, noNaN: true }),
				fc.integer({ min: 0, max: 3_600_000_000 }),
				(exponent, fromUs) => {
					const ticks = computeTicks({ fromUs, toUs: fromUs + 10 ** exponent, widthPx: 1_000 }, 90);
					for (let i = 1; i < ticks.length; i++) {
						expect(ticks[i]!.xPx - ticks[i - 1]!.xPx).toBeGreaterThanOrEqual(89.9);
						expect(ticks[i]!.label).not.toBe(ticks[i - 1]!.label);
					}
				},
			),
			{ seed: 7 },
		);
	});

	test.each([
		[1, 1, "1 µs"],
		[1_500, 500, "1.5 ms"],
		[20_000, 10_000, "20 ms"],
		[6_000_000, 1_000_000, "6 s"],
		[6_250_000, 50_000, "6.25 s"],
		[6_250_100, 100, "6.2501 s"],
		[75_000_000, 5_000_000, "1:15"],
		[3_675_000_000, 15_000_000, "1:01:15"],
		[75_500_000, 500_000, "1:15.5"],
		[-2_000_000, 1_000_000, "-2 s"],
	])("the tick at %d with step %d is labelled %s", (atUs, stepUs, expected) => {
		expect(tickLabel(atUs, stepUs)).toBe(expected);
	});
});

test("ranges of one and thirty years get a few ticks labelled in days", () => {
	for (const years of [1, 30]) {
		const toUs = years * 365 * 86_400_000_000;
		const ticks = computeTicks({ fromUs: 0, toUs, widthPx: 1_200 });
		expect(ticks.length).toBeGreaterThan(3);
		expect(ticks.length).toBeLessThan(15);
		for (const { label } of ticks.slice(1)) expect(label).toMatch(/^\d+ d$/);
	}
});

test("zooming in beyond the end of the data keeps that end in view", () => {
	const whole = { fromUs: 0, toUs: 10_000, widthPx: 1_000 };
	const zoomed = zoomAt(whole, { factor: 10, anchorPx: 800, headUs: 3_000 }, { startUs: 0, endUs: 10_000 });
	expect(zoomed.fromUs).toBeCloseTo(2_700);
	expect(zoomed.toUs).toBeCloseTo(3_700);
});
