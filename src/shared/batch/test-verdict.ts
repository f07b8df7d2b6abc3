/** Tells a student the outcome of a test. Pure. */

import { programErrorsCheck } from "../check/check.ts";
import { joinWithAnd } from "../command/wording.ts";
import { required } from "../errors.ts";
import { failureSentence } from "../failure-text/failure-text.ts";
import { pluralise } from "../plural.ts";
import { splitExplanation } from "../program/judge-report.ts";
import type { SearchFailure, SearchResult, SearchSpec } from "../search/search-spec.ts";
import { formatThousands } from "../units.ts";
import { causeLines, causeNotes, failureHeadline } from "./cause-text.ts";
import { designVerdict } from "./design-verdict.ts";
import { describeSurvivedFaults } from "./survived-faults.ts";
import type { TestVerdict } from "./verdict.ts";

export type { TestVerdict };

const withFullStop = (text: string): string => (/[.!?]$/.test(text) ? text : `${text}.`);

/** A judge's evidence can end with a table. */
function withCompleteReason(text: string): string {
	const { reason, evidence } = splitExplanation(text);
	return [withFullStop(reason), ...evidence].join("\n");
}

function failureVerdict(failure: SearchFailure): TestVerdict {
	const { seed, commands, check, happened, expression, observed, evidence } = failure;
	const when = failureHeadline(failure);
	const cause = { faults: causeLines(failure), notes: causeNotes(failure) };
	const failed = { status: "failed", seed, commands, cause } as const;
	if (check === programErrorsCheck.id)
		return {
			...failed,
			summary: `${when}: the program has an error.`,
			explanation: withFullStop(evidence ?? observed),
		};
	// Such a judge names the broken rule, so the general sentence of its check would only push that down.
	if (splitExplanation(observed).evidence.length > 0)
		return { ...failed, summary: `${when}.`, explanation: withCompleteReason(observed) };
	// An invariant describes its own violation. Other checks observe only a value.
	const details = /^\s*holds\b/i.test(expression)
		? [failure.reason ?? observed]
		: [`Observed ${observed}, expected ${expression}`, evidence ?? []].flat();
	return {
		...failed,
		summary: `${when}. ${failureSentence(happened, failure)}`,
		explanation: details.map(withFullStop).join(" "),
	};
}

function unfinishedVerdict({ tried }: SearchResult, { firstSeed, testEventsMax = 0 }: SearchSpec): TestVerdict {
	// A test ends at the first seed that does not finish.
	const seed = firstSeed + tried.seeds - 1;
	const { reason, eventsMax, sources = [] } = required(tried.unfinished, "the reason of an unfinished test");
	const unfinished = { seed, commands: [], explanation: withFullStop(reason) };
	if (tried.errors > 0)
		return {
			...unfinished,
			status: "incomplete",
			summary: `Seed ${seed} could not be run. That is not the program's fault.`,
		};
	if (eventsMax !== testEventsMax)
		return { ...unfinished, status: "overLimit", summary: `Seed ${seed} did not finish.` };
	const filling = sources.length === 0 ? "" : ` Most events come from ${joinWithAnd(sources)}.`;
	return {
		...unfinished,
		status: "overLimit",
		summary: `Seed ${seed} was stopped after ${formatThousands(testEventsMax)} events.`,
		explanation: `The program does too much.${filling} Look for messages that nodes pass around forever, retries without a pause, and very short timers.`,
	};
}

/** A test passes only if every seed finished, and every check of the lab was decided and passed in every run. */
export function testVerdict(result: SearchResult, spec: SearchSpec): TestVerdict {
	if (result.design !== undefined) return designVerdict(result, result.design, spec.firstSeed);
	const { status, failure, tried, neverDecidedRules = [] } = result;
	const withoutSeed = { explanation: "", seed: null, commands: [] };
	if (failure !== null) return failureVerdict(failure);
	if (tried.overLimit + tried.errors > 0) return unfinishedVerdict(result, spec);
	if (status !== "notFound" || tried.seeds < spec.seeds)
		return {
			...withoutSeed,
			status: "incomplete",
			summary: `The test stopped after ${formatThousands(tried.seeds)} of ${pluralise(spec.seeds, "seed")}.`,
		};
	if (tried.undecidedRuns > 0) {
		const summary = `A check was not decided in ${formatThousands(tried.undecidedRuns)} of ${pluralise(tried.runs, "run")}.`;
		const names = neverDecidedRules.map((rule) => `Never decided: ${withFullStop(rule)} `).join("");
		const { seed, reasons } = required(tried.firstUndecided, "the reasons of an undecided test");
		const explanation = `${names}Reason in seed ${seed}: ${withFullStop([...new Set(reasons)].join("; "))}`;
		return { ...withoutSeed, status: "undecided", summary, explanation };
	}
	const faults = tried.faults.reduce((sum, { count }) => sum + count, 0);
	const summary = `Passed ${pluralise(tried.seeds, "seed")}: ${pluralise(tried.runs, "run")} with ${pluralise(faults, "fault")}.`;
	return { ...withoutSeed, status: "passed", summary, explanation: describeSurvivedFaults(result) };
}
