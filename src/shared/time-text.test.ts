import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
	formatAccountTime,
	formatAxisTime,
	formatCoarseTime,
	formatDurationText,
	formatLabDuration,
	formatListedTime,
	formatNanoseconds,
	formatNearestMs,
	formatPreciseDuration,
	formatRunClock,
	formatRunningTime,
	formatShortDuration,
	formatStopwatch,
	formatTenths,
	formatTimeAmong,
	formatTimestamp,
	tryParseRunTimeUs,
} from "./time-text.ts";

const day = 86_400_000_000;

test("an axis begins with zero in its own unit", () => {
	expect([0, 3 * day].map((us) => formatAxisTime(us, 15 * day))).toEqual(["0 days", "3 days"]);
	expect([0, 750_000].map((us) => formatAxisTime(us, 4_000_000))).toEqual(["0 s", "0.75 s"]);
	expect([60, 90, 180].map((s) => formatAxisTime(s * 1e6, 300e6))).toEqual(["1 min", "90 s", "3 min"]);
});

test("formatCoarseTime picks a readable unit", () => {
	expect([5_900_000, 180_000_000, day / 2, day, 2.5 * day, 365 * day].map((us) => formatCoarseTime(us))).toEqual([
		"5.9 s",
		"3 min",
		"12 h",
		"1 day",
		"2.5 days",
		"365 days",
	]);
});

test("formatRunningTime rounds half a tenth up", () => {
	expect([149_999, 150_000, 350_000, 5_000_000].map(formatRunningTime)).toEqual(["0.1 s", "0.2 s", "0.4 s", "5.0 s"]);
});

test("the clock text separates the microseconds", () => {
	expect(formatStopwatch(6_012_345)).toEqual({ main: "00:06.012", fine: "345" });
	expect(formatStopwatch(3_601_000_001)).toEqual({ main: "1:00:01.000", fine: "001" });
	expect(formatStopwatch(47 * 3_600_000_000).main).toBe("47:00:00.000");
	expect(formatStopwatch(49 * 3_600_000_000).main).toBe("2 d 01:00:00.000");
	expect(formatStopwatch(104 * 86_400_000_000 + 728_000_000).main).toBe("104 d 00:12:08.000");
});

test.each([
	[0, "0 µs"],
	[840, "840 µs"],
	[3_200, "3.2 ms"],
	[40_000, "40 ms"],
	[1_250_000, "1.25 s"],
	[100_000_000, "1 min 40 s"],
	[-500_000, "-500 ms"],
	[3_600_000_000, "1 h"],
	[7_500_000_000, "2 h 5 min"],
	[31_536_000_000_000, "365 d"],
	[90_000_000_000, "1 d 1 h"],
	[119_700_000, "2 min"],
	[3_599_700_000, "1 h"],
	[7_190_000_000, "2 h"],
	[day - 1, "1 d"],
	[2 * day - 1, "2 d"],
])("%d microseconds are written as %s", (us, expected) => {
	expect(formatShortDuration(us)).toBe(expected);
});

test("formats a duration in the best-fitting unit", () => {
	expect([1.8, 12, 999, 20_900, 350_000, 19_300_000, 1.6e9].map(formatNanoseconds)).toEqual([
		"1.8 ns",
		"12 ns",
		"999 ns",
		"21 µs",
		"350 µs",
		"19 ms",
		"1.6 s",
	]);
});

test("the formats in events keep their exact text", () => {
	expect([0, 20, 1_500, -2_000_001, 600_000_000].map(formatDurationText)).toEqual([
		"0 µs",
		"20 µs",
		"1.5 ms",
		"-2.000001 s",
		"600 s",
	]);
	expect([499, 500, 12_345, 3_204_499].map(formatNearestMs)).toEqual(["0 µs", "1 ms", "12 ms", "3.204 s"]);
});

test("a timestamp with fewer decimals is never in the future", () => {
	expect(formatTimestamp(6_019_999)).toBe("6.019999s");
	expect(formatTimestamp(6_019_999, 2)).toBe("6.01s");
});

test("a lab's duration uses a large unit only if it stays exact", () => {
	const durationsUs = [0, 60_000_000, 120_000_000, 150_000_000, day, 1.5 * day, day + 1];
	expect(durationsUs.map(formatLabDuration)).toEqual(["0s", "60s", "2min", "150s", "1d", "36h", "86400.000001s"]);
});

const unitsUs: Record<string, number> = { µs: 1, ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6, d: day };

/** Durations from a microsecond to a year, half of them close to a whole number of a unit. */
const anyDurationUs = fc
	.tuple(fc.constantFrom(...Object.values(unitsUs)), fc.nat(365), fc.integer({ min: -999, max: 999 }), fc.boolean())
	.map(([unitUs, count, offset, isClose]) => Math.abs(Math.round(unitUs * (count + offset / (isClose ? 1e5 : 1e3)))));

test("a short duration is within 1% of the truth, and its second part is less than the unit of the first", async () => {
	const partsMax: Record<string, number> = { s: 60, min: 60, h: 24 };
	await fc.assert(
		fc.property(anyDurationUs, (us) => {
			const parts = [...formatShortDuration(us).matchAll(/([\d.]+) (\S+)/g)].map(([, amount, unit]) => ({
				amount: Number(amount),
				unit: unit!,
			}));
			const readUs = parts.reduce((sumUs, { amount, unit }) => sumUs + amount * unitsUs[unit]!, 0);
			expect(Math.abs(readUs - us)).toBeLessThanOrEqual(Math.max(us * 0.01, us >= day ? unitsUs.h! / 2 : 0));
			expect(parts.slice(1).filter(({ amount, unit }) => amount >= partsMax[unit]!)).toEqual([]);
		}),
		{ seed: 1, numRuns: 2_000 },
	);
});

test("half a millisecond is visible as a duration", () => {
	expect([500, 12_340, 3_204_400].map(formatPreciseDuration)).toEqual(["0.5 ms", "12.3 ms", "3.204 s"]);
});

test("an instant is written as in the account, unless another one would read the same", () => {
	expect(formatTimeAmong(2_345_678, [2_345_678, 2_346_000])).toBe(formatAccountTime(2_345_678));
	expect([0, 500].map((us) => formatTimeAmong(us, [0, 500]))).toEqual(["0 s", "0.0005 s"]);
	expect(formatTimeAmong(3 * day + 60e6, [3 * day])).toBe("3 d 00:01:00.000");
});

test("two instants read differently, unless they are within a millisecond in a long run", async () => {
	await fc.assert(
		fc.property(anyDurationUs, anyDurationUs, (firstUs, gapUs) => {
			const timesUs = [firstUs, firstUs + gapUs];
			fc.pre(gapUs >= (firstUs < 600e6 ? 1 : 1_000));
			expect(new Set(timesUs.map((us) => formatTimeAmong(us, timesUs))).size).toBe(2);
		}),
		{ seed: 1, numRuns: 1_000 },
	);
});

test.each([
	[0, "0:00.0", "0:00.000"],
	[32_412_345, "0:32.4", "0:32.412"],
	[59_960_000, "1:00.0", "0:59.960"],
	[601_000_000, "10:01.0", "10:01.000"],
	[3_601_250_000, "1:00:01.3", "1:00:01.250"],
	[49 * 3_600_000_000, "2 d 01:00:00.0", "2 d 01:00:00.000"],
])("the run's clock shows %i µs as %s, or as %s", (atUs, tenths, milliseconds) => {
	expect([formatRunClock(atUs, 1), formatRunClock(atUs, 3)]).toEqual([tenths, milliseconds]);
});

test("a time can be typed as the clock shows it, with a unit, or in seconds", () => {
	for (const us of [0, 10_000_000, 83_456_000, 3_600_000_000, 104 * day + 728_000_000])
		expect(tryParseRunTimeUs(formatStopwatch(us).main)).toBe(us);
	const typed = ["0:10", " 0:32.4 ", "0:01,5", "90:00", "250 ms", "2min", "1.5"];
	expect(typed.map(tryParseRunTimeUs)).toEqual([10e6, 32.4e6, 1.5e6, 5_400e6, 250_000, 120e6, 1.5e6]);
	const invalid = ["", "0:60", "0:1", ":10", "-0:10", "-1", "1:2:3:4", "soon", `${"9".repeat(20)}:00`];
	expect(invalid.filter((text) => tryParseRunTimeUs(text) !== undefined)).toEqual([]);
});

test("an export's key has the same tenths as the list of turning points", () => {
	expect([formatListedTime(36_490_000, 50_000_000), formatTenths(36_490_000)]).toEqual(["36.5 s", "36.5 s"]);
	expect(formatListedTime(1_237_900, 1_900_000)).toBe("1.237 s");
});
