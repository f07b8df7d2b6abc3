import { expect, test } from "vitest";
import { historyCallsMax } from "../../shared/check/call-history.ts";
import { type ClientCall, conflictHistory, conflictSentence } from "./conflict-report.ts";

const call = (
	client: string,
	calledUs: number,
	answeredUs: number,
	operation: ClientCall["operation"],
): ClientCall => ({
	client,
	calledUs,
	answeredUs,
	operation,
});
const calls = [
	call("a", 100, 110, { kind: "write", value: "x" }),
	call("b", 120, 130, { kind: "swap", expected: "x", value: "y", succeeded: true }),
	call("a", 140, 150, { kind: "read", value: "x" }),
	call("c", 10, Number.POSITIVE_INFINITY, { kind: "write", value: "z" }),
	call("c", 10, Number.POSITIVE_INFINITY, { kind: "read", value: null }),
	call("c", 20, 30, { kind: "read", value: null }),
	call("c", 900, 910, { kind: "read", value: "y" }),
];
const stale = { kind: "stale", source: 0, overwriter: 1, observer: 2 } as const;

test("the sentence names the conflicting calls", () => {
	expect(conflictSentence("k", stale, calls)).toBe(
		"the answers for k do not fit a single copy: the read by a at 140us found x, but the later swap from x to y by b was already acknowledged at 130us",
	);
	expect(conflictSentence("k", { kind: "unordered", calls: [0, 2] }, calls)).toContain(
		"no order of the requests explains the write of x by a at 100us and the read by a at 140us (found x) together",
	);
	expect(conflictSentence("k", { kind: "unordered", calls: [5, 0, 1, 2, 6] }, calls)).toContain(
		"(found y) and 2 more together",
	);
});

test("the history has the period of the conflict, and earlier changes that can still take effect", () => {
	const history = conflictHistory("k", stale, calls);
	expect(history).toMatchObject({ fromUs: 95, toUs: 155, omittedCount: 0 });
	expect(history.calls.map(({ label, answeredUs, isConflicting }) => [label, answeredUs, isConflicting])).toEqual([
		["write z", null, false],
		["write x", 110, true],
		["swap x to y", 130, true],
		["read x", 150, true],
	]);
});

test("a busy period keeps its conflicting calls and counts the omitted ones", () => {
	const reads = Array.from({ length: 100 }, () => call("d", 100, 105, { kind: "read", value: "x" }));
	const history = conflictHistory("k", stale, [...calls, ...reads]);
	expect(history.calls.filter(({ isConflicting }) => isConflicting)).toHaveLength(3);
	expect([history.calls.length, history.omittedCount]).toEqual([historyCallsMax, 104 - historyCallsMax]);
});
