import { expect, test } from "vitest";
import type { SweepLayout, SweepRow } from "../../../../shared/batch/sweep-row.ts";
import { sweepAnswer } from "./sweep-answer.ts";
import { distributionOf } from "./sweep-distribution.ts";

const results = { p: "passed", f: "failed", u: "undecided" } as const;

/**
 * @param runs two seeds for each value, as letters of `results`
 * @param measured the value of a measure in each run
 */
function answerFor(values: string, runs: string, measured: readonly (number | null)[] = []) {
	const layout: SweepLayout = {
		grid: { axes: [{ name: "servers", values: values.split(" ") }], firstSeed: 1, seeds: 2 },
		parameters: [],
		checks: ["load"],
		measures: measured.length === 0 ? [] : [{ expression: "highest delay", unit: "number" }],
	};
	const rows = [...runs.replaceAll(" ", "")].map(
		(letter, index): SweepRow => ({
			status: "finished",
			digest: "",
			events: 1,
			checks: [results[letter as "p"]],
			measures: measured.slice(index, index + 1),
		}),
	);
	const parameter = { name: "servers", title: "Servers", type: "integer", min: 1, max: 99, default: 1 } as const;
	return sweepAnswer(distributionOf(layout, rows, 0, [parameter]), ["The load is low."]);
}

test.each([
	["1 2 3 4", "ff pf pp pp", "Servers: 3 is the lowest tested value at which every run passes all checks."],
	["10 9 2", "pp pp ff", "Servers: 9 is the lowest tested value at which every run passes all checks."],
	["1 2 3", "pp pp pf", "Servers: 2 is the highest tested value at which every run passes all checks."],
	["1 2 3", "pp pp pu", "Servers: no run failed with any tested value."],
	["1 2 3", "pu pp pp", "Servers: no run failed with any tested value."],
	["1 2 3", "ff pu pp", "Servers: every run passes all checks with 3."],
	["1 2 3", "fu pp pp", "Servers: 2 is the lowest tested value at which every run passes all checks."],
	["1 2 3 4", "ff pp pf pp", "Servers: every run passes all checks with 2 and 4."],
	["1 2", "pp pp", "Servers: no run failed with any tested value."],
	["1 2", "pf uu", "Servers: with no tested value does every run pass all checks."],
])("the values %s with the results %s give: %s", (values, runs, headline) => {
	expect(answerFor(values, runs)?.headline).toBe(headline);
});

test("a check is listed with the values at which it failed, and an undecided run is no failure", () => {
	expect(answerFor("1 2 3", "ff uu pf")?.details).toEqual([
		"The check “The load is low” failed with 1 and 3.",
		"The check “The load is low” was not decided in some runs with 2.",
	]);
});

test("the headline is about the measure unless there is a threshold or no run has a value", () => {
	const headline = (runs: string, measured: readonly (number | null)[]): string | undefined =>
		answerFor("1 2 3", runs, measured)?.headline;
	expect(headline("pu pp pp", [4, 6, 8, 10, 1, 2])).toMatch(
		/delay.*: the median ranges from 1.5 \(Servers: 3\) to 9 \(Servers: 2\)\.$/,
	);
	expect(headline("pp pp pp", [4, 6, 5, 5, 3, 7])).toMatch(/delay.*: the median is 5\.$/);
	expect(headline("pf pp pp", [4, 6, 8, 10, 1, 2])).toContain("2 is the lowest tested value");
	expect(headline("pu pp ff", [4, 6, 8, 10, null, null])).toContain("the median ranges from 5 (Servers: 1) to 9");
	expect(headline("pp pp pp", Array(6).fill(null))).toBe("Servers: no run failed with any tested value.");
});

test("a headline about medians names the values whose runs it leaves out", () => {
	expect(answerFor("1 2 3", "pp pp pp", [null, null, 8, null, 1, 2])?.details).toEqual([
		expect.stringMatching(/^With 1 and 2, some runs have no value/),
	]);
});

test("an unfinished sweep has no answer", () => {
	expect(answerFor("1 2", "ff p")).toBeNull();
});
