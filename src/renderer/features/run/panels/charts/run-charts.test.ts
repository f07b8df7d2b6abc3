import { expect, test } from "vitest";
import { chartRows, type LoadedSeries } from "./run-charts.ts";

const second = 1_000_000;
const points = 4;
const floats = (value: number): Uint8Array => new Uint8Array(new Float32Array(points).fill(value).buffer);

/** A run with constant values, on a time axis of four seconds. */
function loaded({ endUs, durationUs }: { readonly endUs: number; readonly durationUs: number }): LoadedSeries {
	const durations = { p50Us: floats(durationUs / 2), p99Us: floats(durationUs) };
	const counts = { delivered: floats(10), lost: floats(0) };
	const grid = { fromUs: 0, stepUs: second, points, reachUs: endUs, nodes: [0] };
	const series = { ...grid, ...durations, ...counts, utilisation: floats(0.5) };
	return { series, toUs: points * second, endUs, isCommitted: true, hasEnded: true };
}

const long = loaded({ endUs: 4 * second, durationUs: 900_000 });
const short = loaded({ endUs: 2 * second, durationUs: 50_000 });

test("the charts of two runs have the same axes, which hold the values of both", () => {
	const rows = chartRows([short, long]);
	expect(rows).toHaveLength(3);
	for (const [left, right] of rows) expect([left?.xRange, left?.yMax]).toEqual([right?.xRange, right?.yMax]);
	expect(rows[0]?.[0]?.yMax).toBeGreaterThan(900_000);
});

test("the curves of the shorter run stop at its end", () => {
	for (const row of chartRows([short, long])) expect(row.map(({ xs }) => xs.length)).toEqual([2, 4]);
});

test("zero has no unit on an axis of durations", () => {
	const [chart] = chartRows([long]).flat();
	expect([0, 500_000].map((us) => chart?.text(us))).toEqual(["0", "500 ms"]);
});
