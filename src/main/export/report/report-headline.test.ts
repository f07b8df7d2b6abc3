import { expect, test } from "vitest";
import type { CheckResult } from "../../../shared/check/result.ts";
import type { RecordedCheckResult } from "../../../shared/session/session.ts";
import { summariseChecks } from "./report-headline.ts";

const verdictsOf = (...results: readonly CheckResult[]): readonly RecordedCheckResult[] =>
	results.map((result, position) => ({ id: `check-${position}`, ok: result === "passed", result }));

test.each([
	[["passed", "failed", "undecided"], false, "failed", "1 of 3 checks failed. The run is not finished."],
	[["passed", "undecided"], false, "undecided", "The run is not finished."],
	[["passed", "undecided"], true, "undecided", "1 of 2 checks could not be decided."],
	[["passed", "passed"], true, "passed", "All 2 checks passed."],
	[["failed"], true, "failed", "The only check failed."],
	[[], true, "undecided", "This lab has no checks."],
] as const)("the checks %j (finished: %s) count as %s", (results, isFinished, result, sentence) => {
	expect(summariseChecks(verdictsOf(...results), { isFinished, isEndless: false })).toEqual({ result, sentence });
});
