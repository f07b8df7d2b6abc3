import { expect, test } from "vitest";
import { summariseChecks } from "./check-summary.ts";

const ok = { result: "passed", final: false } as const;
const open = { result: "undecided", final: false } as const;
const failed = { result: "failed", final: true } as const;

test.each([
	[[ok, ok, open, open, open], false, "2 checks OK, 3 open", "quiet", 3],
	[[open, open], false, "2 checks open", "quiet", 2],
	[[ok, { ...ok, final: true }], false, "2 checks OK so far", "good", 2],
	[[ok, open, failed], false, "1 check failed", "bad", 1],
	[[ok, open], true, "1 check not decided", "warning", 1],
	[[ok, ok], true, "2 checks passed", "good", 2],
] as const)("the summary tells open checks from failed ones (case %#)", (checks, isAtEnd, text, tone, count) => {
	expect(summariseChecks(checks, isAtEnd)).toMatchObject({ text, tone, count });
});

test("a lab without checks has no summary", () => {
	expect(summariseChecks([], false)).toBeNull();
});
