import { expect, test } from "vitest";
import { frontPlan } from "../../../../../../test/support/kernel/plans.ts";
import { parseLiveLine } from "../../../../../shared/command/command-grammar.ts";
import { findTimeProblem } from "./command-time.ts";

const plan = frontPlan();
const problemOf = (line: string, nowUs = 2_000_000) =>
	findTimeProblem(parseLiveLine(line, plan), { nowUs, untilUs: 10_000_000 });

test.each([
	["1s crash web-1", "1s has passed", true],
	["10s crash web-1", "has no effect: the run ends at 10s", true],
	["every 1s from 50s to 60s pause web-1 for 1ms", "has no effect", true],
	["8s every 1s 5 times pause web-1 for 1ms", "is repeated only 2 of 5 times", false],
	["crash web-1 for 9s", "is not undone", false],
])("%s: %s", (line, text, isRefused) => {
	expect(problemOf(line)).toEqual({ text: expect.stringContaining(text), isRefused });
});

test("commands within the run, or for a branch from its end, have no problem", () => {
	expect([
		problemOf("2s crash web-1"),
		problemOf("crash web-1 for 1s"),
		problemOf("12s crash web-1", 10_000_000),
	]).toEqual([null, null, null]);
});
