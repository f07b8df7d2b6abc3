import { expect, test } from "vitest";
import { summariseChecks } from "./check-summary.ts";

const ok = { result: "passed", final: false } as const;
const open = { result: "undecided", final: false } as const;
const failed = { result: "failed", final: true } as const;

test.each([
	[[ok, ok, open, open, open], false, "2 checks OK, 3 open", "quiet"],
	[[open, open], false, "2 checks open", "quiet"],
	[[ok, { ...ok, final: true }], false, "2 checks OK so far", "good"],
	[[ok, open, failed], false, "1 check failed", "bad"],
	[[ok, open], true, "1 check not decided", "warning"],
	[[ok, ok], true, "2 checks passed", "good"],
] as const)("the summary tells open checks from failed ones (case %#)", (checks, isAtEnd, text, tone) => {
	expect(summariseChecks(checks, isAtEnd)).toMatchObject({ text, tone });
});

test("a lab without checks has no summary", () => {
	expect(summariseChecks([], false)).toBeNull();
});
