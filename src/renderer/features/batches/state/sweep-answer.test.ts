import { expect, test } from "vitest";
import type { SweepLayout, SweepRow } from "../../../../application/batch/sweep-row.ts";
import { sweepAnswer } from "./sweep-answer.ts";
import { distributionOf } from "./sweep-distribution.ts";

const results = { p: "passed", f: "failed", u: "undecided" } as const;

/** @param runs two seeds for each value, as letters of `results` */
function answerFor(values: string, runs: string) {
	const layout: SweepLayout = {
		grid: { axes: [{ name: "servers", values: values.split(" ") }], firstSeed: 1, seeds: 2 },
		parameters: [],
		checks: ["load"],
		measures: [],
	};
	const rows = [...runs.replaceAll(" ", "")].map(
		(letter): SweepRow => ({
			status: "finished",
			digest: "",
			events: 1,
			checks: [results[letter as "p"]],
			measures: [],
		}),
	);
	const parameter = { name: "servers", title: "Servers", type: "integer", min: 1, max: 99, default: 1 } as const;
	return sweepAnswer(distributionOf(layout, rows, 0, [parameter]), rows, ["The load is low."]);
}

test.each([
	["1 2 3 4", "ff pf pp pp", "Servers: 3 is the lowest tested value at which every run passes all checks."],
	["10 9 2", "pp pp ff", "Servers: 9 is the lowest tested value at which every run passes all checks."],
	["1 2 3", "pp pp pu", "Servers: 2 is the highest tested value at which every run passes all checks."],
	["1 2 3 4", "ff pp pf pp", "Servers: every run passes all checks with 2 and 4."],
	["1 2", "pp pp", "Servers: every run passes all checks with 1 and 2."],
	["1 2", "pf uu", "Servers: with no tested value does every run pass all checks."],
])("the values %s with the results %s give: %s", (values, runs, headline) => {
	expect(answerFor(values, runs)?.headline).toBe(headline);
});

test("a check is listed with the values at which it failed, and an undecided run is no failure", () => {
	expect(answerFor("1 2 3", "ff uu pf")?.failures).toEqual(["“The load is low.” Failed with 1 and 3."]);
});

test("an unfinished sweep has no answer", () => {
	expect(answerFor("1 2", "ff p")).toBeNull();
});
