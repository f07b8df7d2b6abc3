import { expect, test } from "vitest";
import { type TestReport, testReportLines } from "./test-report.ts";

const undecided = {
	status: "undecided",
	summary: "Seed 1 is not decided.",
	explanation: "",
	checks: [{ id: "echo", result: "undecided", reason: "the run was disturbed" }],
	errors: [],
		followed: [],
	anomaly: null,
	caveat: null,
	hint: null,
	statistics: null,
	digest: null,
	saved: null,
	levels: null,
} as unknown as TestReport;

test("a report lists why checks are undecided, unless interference is the reason", () => {
	const linesWith = (hasInterference: boolean) =>
		testReportLines(undecided, { isProgramError: false, hasInterference });
	expect(linesWith(false)).toEqual([undecided.summary, "  not decided   the run was disturbed"]);
	expect(linesWith(true)).toEqual([undecided.summary]);
});
