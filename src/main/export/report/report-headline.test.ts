import { expect, test } from "vitest";
import type { RecordedCheckResult } from "../../../application/session/session.ts";
import type { CheckResult } from "../../../shared/check/result.ts";
import { checkSummaryLines, checksTile } from "./report-headline.ts";

const verdictsOf = (...results: readonly CheckResult[]): readonly RecordedCheckResult[] =>
	results.map((result, position) => ({ id: `check-${position}`, ok: result === "passed", result }));

test("a failed check leads the headline, also before the run is finished", () => {
	const verdicts = verdictsOf("passed", "failed", "undecided", "passed", "undecided");
	expect(checksTile(verdicts, false)).toEqual({
		value: "1 of 5",
		name: "checks failed, 2 OK so far, 2 open",
		className: "bad",
	});
	expect(checkSummaryLines(verdicts, false)).toMatch(/1 of 5 checks failed.*not finished/s);
});

test("without a failure, the headline counts the passed checks", () => {
	const verdicts = verdictsOf("passed", "undecided");
	expect(checksTile(verdicts, true)).toEqual({ value: "1 of 2", name: "checks passed, 1 not decided" });
	expect(checkSummaryLines(verdicts, false)).not.toContain("failed");
});
