/**
 * Says what happened when a check failed: "12 pings failed". A check's own sentence states the opposite, so it may only
 * follow as the check's name. The words come from the condition, the finding and the services' profiles, never from
 * parsing a text. Pure.
 */

import { capitalise } from "../check/check-sentence.ts";
import { readStoredFinding, type StoredResult } from "../check/result.ts";
import type { Finding } from "../events/recorded-texts.ts";
import { quoted } from "../narration/turning-point-text.ts";
import type { CheckPlan, Plan } from "../plan/plan.ts";
import { type FailureWords, failureClause, onsetClause } from "./failure-clauses.ts";
import { tryParseCheck } from "./finding-text.ts";

/** The result of a failed check, in the kernel's form or the window's. It can come from a file. */
export interface FailedResult {
	readonly expression: string;
	readonly observed: string;
	readonly finding?: Finding | undefined;
}

/** The condition stands in for an empty sentence. */
type CheckName = Pick<CheckPlan, "shows"> & Partial<Pick<CheckPlan, "expression">>;

const sentenceCharsMax = 200;

/**
 * What happened, as a clause without a capital or a full stop: "12 pings failed". It never begins with a node's name, so
 * it may be capitalised. For an invariant, `observed` has the details.
 * @param services the profiles of all services
 */
export function failureText(
	{ expression, observed, finding }: FailedResult,
	plan: Plan,
	services: readonly FailureWords[],
): string {
	const check = tryParseCheck(expression, plan);
	const clause = check === null ? null : failureClause({ check, finding, plan, services });
	return clause ?? (observed === "" ? "a check failed" : `the check measured ${quoted(observed, sentenceCharsMax)}`);
}

/** Like `failureText`, for a text that stands at the time of the first violation: "1 ping failed", of 12 in the end. */
export function failureOnsetText(result: FailedResult, plan: Plan, services: readonly FailureWords[]): string {
	const check = tryParseCheck(result.expression, plan);
	const clause = check === null ? null : onsetClause({ check, finding: result.finding, plan, services });
	return clause ?? failureText(result, plan, services);
}

/** @param stored from a session file, which can lack any field but the id */
export function readFailedResult(stored: StoredResult & { readonly expression?: unknown }): FailedResult {
	const { expression = "", observed = "" } = stored;
	return { expression: String(expression), observed: String(observed), finding: readStoredFinding(stored) };
}

/** `check “No ping fails”`, to follow what happened. */
export function checkLabel({ shows, expression = "" }: CheckName): string {
	return `check ${quoted(shows.replace(/\.$/, "") || expression, sentenceCharsMax)}`;
}

/**
 * `12 pings failed (check “No ping fails”).`
 * @param happened from `failureText`; undefined if the result is not at hand
 */
export function failureSentence(happened: string | undefined, check: CheckName): string {
	if (happened === undefined) return `The ${checkLabel(check)} failed.`;
	return `${capitalise(happened)} (${checkLabel(check)}).`;
}
