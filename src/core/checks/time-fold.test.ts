/** Tests the verdicts of `time of` on a synthetic log. Its values in real runs: test/simulator/kernel/event-times. */

import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { serviceProfiles } from "../../os/profiles.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { checkSentence, valueTitle } from "../../shared/check/check-sentence.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import { findingText } from "../../shared/failure-text/finding-text.ts";
import type { CheckVerdict } from "./check-fold.ts";
import { createCheckFold } from "./check-set.ts";
import { ValueFold } from "./value-fold.ts";

const second = 1_000_000;
const plan = { ...frontPlan({ names: ["http.request", "never", "visit", "won"] }), untilUs: 20 * second };
const web1 = 2;
const web2 = 3;

/** `won` at 1 s, 6 s and 9 s; web-1 crashes at 5 s and web-2 at 8 s. */
function logUntil(endUs: number): LogBuilder {
	const log = new LogBuilder();
	for (const [seconds, kind, node] of [
		[1, "won", web1],
		[5, "crash", web1],
		[6, "won", web2],
		[8, "crash", web2],
		[9, "won", web1],
	] as const) {
		const at = { atUs: seconds * second, node };
		if (at.atUs > endUs) break;
		if (kind === "crash") log.add("nodeCrashed", at, { reason: "command" });
		else log.add("factStated", at, { name: plan.names.indexOf("won") }, { term: seconds });
	}
	return log;
}

function evaluate(expression: string, seconds = 20): CheckVerdict {
	const fold = createCheckFold({ id: "check", expression, shows: "" }, plan);
	logUntil(seconds * second).feed(fold);
	expect(fold.clone().verdict(seconds * second)).toEqual(fold.verdict(seconds * second));
	return fold.verdict(seconds * second);
}

function fed(expression: string): ValueFold {
	const fold = new ValueFold(parseValueExpression(expression, plan), plan, new Map());
	logUntil(plan.untilUs).feed(fold);
	return fold;
}

test.each([
	["time of fact won", "1 s"],
	["time of last fact won", "9 s"],
	["time of first facts won with term=6", "6 s"],
	["time of fact won of web-1 after crash web-*", "4 s"],
	["time of fact won after crash web-* + 250ms", "750 ms"],
	["time of fact won after 2s", "4 s"],
	["time of last fact won after crash web-*", "4 s"],
	["time of last fact won after last crash web-*", "1 s"],
	["time of last fact won before crash web-2", "6 s"],
	["time of last fact won between crash web-* and crash web-* + 1500ms", "4 s"],
	["time of crash of web-2", "8 s"],
	["time of event nodeCrashed after fact won", "4 s"],
	["time of fact never", ""],
	["time of fact won after pause web-*", ""],
])("%s is '%s'", (expression, text) => {
	expect(fed(expression).read(plan.untilUs).text).toBe(text);
});

test.each([
	["time of fact won <= 1s after crash web-*", 4, "undecided", false],
	["time of fact won <= 1s after crash web-*", 5.5, "undecided", false],
	["time of fact won <= 1s after crash web-*", 6, "passed", true],
	["time of fact won < 1s after crash web-*", 6, "failed", true],
	["time of fact won <= 300ms after crash web-*", 5.5, "failed", true],
	["time of fact won <= 300ms after last crash web-*", 7, "undecided", false],
	["time of fact won <= 300ms after last crash web-*", 20, "failed", false],
	["time of last fact won <= 6s", 7, "passed", false],
	["time of last fact won <= 6s", 9, "failed", true],
	["time of last fact won >= 6s", 2, "undecided", false],
	["time of last fact won >= 6s", 6, "passed", true],
	["time of last fact won >= 10s", 20, "failed", false],
	["time of fact never <= 20s", 19, "undecided", false],
	["time of fact never <= 20s", 20, "failed", true],
	["time of fact never <= 21s", 20, "undecided", false],
	["time of fact never <= 10s before 2s", 3, "failed", true],
	["time of fact never >= 1s", 20, "undecided", false],
	["time of fact never <= 1s after pause web-*", 20, "undecided", false],
])("%s at %d s is %s, final: %s", (expression, seconds, result, final) => {
	expect(evaluate(expression, seconds)).toMatchObject({ result, final });
});

test("a failure says how long it took and cites the event, or says that it never happened", () => {
	const late = evaluate("time of fact won <= 500ms after crash web-1");
	expect(findingText(late, plan)).toBe("it happened after 1 s, expected at most 500 ms");
	expect(late.evidence).toMatchObject([{ index: 2, atUs: 6 * second }]);
	expect(findingText(evaluate("time of fact never <= 1s"), plan)).toBe("the event did not happen");
});

test.each([
	["time of fact never", null],
	["crashes after pause web-*", null],
	["throughput of visit after 21s", null],
	["maxUtilisation over 30s", null],
	["p99 of visit <= 1s", null],
	["latest never term >= 1", null],
	["crashes after 9s", 0],
	["time of fact never <= 1s", 0],
	["time of fact won <= 1s", 1],
])("in a sweep, %s is %s", (expression, value) => {
	expect(fed(expression).measure(plan.untilUs)).toBe(value);
});

test("only events have a time, and a misspelt one gets a suggestion", () => {
	expect(() => parseCheck("time of p99 of visit <= 1s", plan)).toThrow("expected an event");
	expect(() => parseCheck("time of fcat won <= 1s", plan)).toThrow(/did you mean fact/i);
});

test("a time in words names its origin", () => {
	expect(checkSentence("time of fact raft.leader <= 1s after crash db-*", serviceProfiles)).toBe(
		"Counted from a crash of any db-* node, the time to a new leader is at most 1 s.",
	);
	expect(valueTitle("time of last fact won with term=2", serviceProfiles)).toBe(
		"Time to the last fact won with term=2, counted from the start",
	);
});
