import { expect, test } from "vitest";
import type { SweepLayout, SweepRow } from "../../../../shared/batch/sweep-row.ts";
import {
	countRuns,
	distributionOf,
	isLogarithmic,
	measureText,
	measureTickSteps,
	measureTickText,
	nextFailedRun,
	runAfterKey,
} from "./sweep-distribution.ts";

const layout: SweepLayout = {
	grid: { axes: [{ name: "servers", values: ["1", "2", "3"] }], firstSeed: 1, seeds: 4 },
	parameters: [],
	checks: ["safe"],
	measures: [{ expression: "p99 of visit", unit: "us" }],
};
const row = (value: number | null, check: "passed" | "failed" = "passed"): SweepRow => ({
	status: "finished",
	digest: "",
	events: 7,
	checks: [check],
	measures: [value],
});
const rows = [
	row(100),
	row(9, "failed"),
	row(20),
	row(30),
	row(null, "failed"),
	{ status: "overLimit", reason: "" } as const,
	row(5),
];
const distribution = distributionOf(layout, rows, 0);

test("each combination has the quartiles of the runs with a value, and counts all its runs so far", () => {
	const figures = distribution.columns.map((column) => ({
		runs: column.rows.length,
		failed: countRuns(column, "failed"),
		missing: column.missing,
		spread: column.spread,
	}));
	expect(figures).toEqual([
		{
			runs: 4,
			failed: 1,
			missing: 0,
			spread: { min: 9, lowerQuartile: 17.25, median: 25, upperQuartile: 47.5, max: 100 },
		},
		{ runs: 3, failed: 1, missing: 2, spread: { min: 5, lowerQuartile: 5, median: 5, upperQuartile: 5, max: 5 } },
		{ runs: 0, failed: 0, missing: 0, spread: null },
	]);
	expect(distributionOf(layout, rows, 1)).toMatchObject({ unit: "count", values: [7, 7, 7, 7, 7, null, 7] });
});

test("keys move between runs by order, by value and by combination, and stop at the ends", () => {
	const from = (index: number, ...keys: readonly string[]) => keys.map((key) => runAfterKey(distribution, index, key));
	expect(from(0, "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "PageDown", "End", "Tab")).toEqual([
		0,
		1,
		0,
		3,
		4,
		6,
		undefined,
	]);
	expect(from(6, "ArrowRight", "ArrowDown", "PageUp", "PageDown", "Home")).toEqual([6, 5, 2, 6, 0]);
	expect([-1, 1, 4].map((index) => nextFailedRun(distribution, index))).toEqual([1, 4, 1]);
});

test("durations that differ by far get a logarithmic axis, unless one is 0", () => {
	const isLogarithmicWith = (...timesUs: readonly number[]): boolean => {
		const finished = timesUs.map((us) => ({ status: "finished", digest: "", events: 1, checks: [], measures: [us] }));
		const measures = [{ expression: "time of crash", unit: "us" }] as const;
		return isLogarithmic(
			distributionOf({ ...distribution.layout, measures: [...measures] }, finished as SweepRow[], 0),
		);
	};
	expect([isLogarithmicWith(100, 9_000), isLogarithmicWith(100, 900), isLogarithmicWith(0, 9_000)]).toEqual([
		true,
		false,
		false,
	]);
});

test("a median keeps its fraction", () => {
	expect([measureText(1_234.5, "count"), measureText(0.125, "ratio")]).toEqual(["1,234.5", "12.5%"]);
});

test.each(["us", "count", "ratio", "number"] as const)(
	"neighbouring ticks of a measure in %s have different labels",
	(unit) => {
		for (const step of measureTickSteps(unit).filter((candidate) => candidate < 1e12)) {
			const labels = [549, 550, 551, 552].map((multiple) => measureTickText(multiple * step, { step, unit }));
			expect(new Set(labels).size, labels.join(", ")).toBe(labels.length);
		}
	},
);
