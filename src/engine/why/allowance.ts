/** What each fault adds to a count that a check allows up to a limit, if only their sum exceeds it. Pure. */

import { readableLine } from "../../shared/batch/cause-text.ts";
import { blamedFaults, effectsOf, type FaultFindings } from "../../shared/batch/explanation.ts";
import { allMilli, type Check } from "../../shared/check/check.ts";
import { capitalise } from "../../shared/check/check-sentence.ts";
import { givesCommand } from "../../shared/command/command-source.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { measurementText, tryParseCheck } from "../../shared/failure-text/finding-text.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands } from "../../shared/units.ts";
import type { ObservedCheck } from "./check-watch.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { Suspect, Suspects } from "./saved-run.ts";
import type { Trials, WhyRuns } from "./why-runs.ts";

/** More faults do not fit a sentence. */
const faultsMax = 4;
const countedKinds: readonly Check["subject"]["kind"][] = ["errors", "dropped", "facts", "count"];

interface Allowance {
	/** "20 errors" */
	readonly limit: string;
	amountText(count: number): string;
	countIn(observed: ObservedCheck): number;
}

/** @returns null unless the check allows some failures */
function allowanceOf(check: Check, plan: Plan): Allowance | null {
	const { subject, operator, value } = check;
	if (subject.kind === "deadline") {
		const percent = ((allMilli - subject.shareMilli) * 100) / allMilli;
		const amountText = (count: number): string => pluralise(count, "failed or late request");
		const limit = `${percent}% of the requests to fail or be late`;
		return percent === 0 ? null : { limit, amountText, countIn: ({ severity }) => severity };
	}
	const countMax = operator === "<" ? value - 1 : operator === "<=" ? value : 0;
	if (!countedKinds.includes(subject.kind) || countMax < 1) return null;
	const amountText = (count: number): string =>
		measurementText({ code: "number", value: count }, check, plan) ?? formatThousands(count);
	const countIn = ({ result, severity }: ObservedCheck): number => value + (result === "failed" ? severity : -severity);
	return { limit: amountText(countMax), amountText, countIn };
}

interface Share {
	readonly faults: readonly Suspect[];
	readonly count: number;
}

/**
 * A fault that adds nothing by itself shares the count of the next one that does.
 * @param counts without any fault, and then with one more each
 */
function toShares(cause: readonly Suspect[], counts: readonly number[]): readonly Share[] {
	const shares: Share[] = [];
	let toldCount = 0;
	for (let count = 1; count <= cause.length; count++) {
		const added = (counts[count] as number) - (counts[toldCount] as number);
		if (added <= 0) continue;
		shares.push({ faults: cause.slice(toldCount, count), count: added });
		toldCount = count;
	}
	return shares;
}

export interface AllowanceQuestion {
	readonly plan: Plan;
	readonly checkId: string | null;
	readonly findings: FaultFindings;
	readonly suspects: Suspects;
	readonly original: ObservedRun;
}

function nameOf({ fault }: Suspect, { plan, original }: AllowanceQuestion): string {
	const periods = original.faults.filter((period) => effectsOf(fault).some((one) => givesCommand(one, period, plan)));
	return (periods.length === 1 ? periods[0]?.name : undefined) ?? `“${readableLine(fault.line)}”`;
}

/** Adds the faults of the first cause in order of time. @returns two sentences, or nothing if no shares add up */
export function* tellAllowance(question: AllowanceQuestion, runs: WhyRuns): Trials<string | undefined> {
	const { plan, checkId, findings, suspects } = question;
	const expression = plan.checks.find(({ id }) => id === checkId)?.expression;
	const check = expression === undefined ? null : tryParseCheck(expression, plan);
	const allowance = check && allowanceOf(check, plan);
	const causes = blamedFaults(findings);
	const cause = suspects.all.filter(({ fault }) => causes[0]?.includes(fault));
	if (allowance === null || causes.some(({ length }) => length < 2) || cause.length < 2 || cause.length > faultsMax)
		return undefined;
	const trials = Array.from({ length: cause.length + 1 }, (_, count) => suspects.trialWith(cause.slice(0, count)));
	const observed = (yield* runs.all(trials, "whole")).flatMap(
		(run) => run?.checks.find((one) => one.check === checkId && one.result !== "undecided") ?? [],
	);
	if (observed.length < trials.length || observed.at(-2)?.result !== "passed") return undefined;
	const counts = observed.map(allowance.countIn);
	const shares = toShares(cause, counts);
	if (shares.length < 2) return undefined;
	const [baseCount = 0] = counts;
	const clauses = shares.map(({ faults, count }, position) => {
		const isFirst = position === 0 && baseCount === 0;
		const verb = `${isFirst ? "cause" : "add"}${faults.length === 1 ? "s" : ""}`;
		const subject = joinWithAnd(faults.map((fault) => nameOf(fault, question)));
		return `${subject} ${verb} ${isFirst ? allowance.amountText(count) : formatThousands(count)}`;
	});
	const base = baseCount === 0 ? [] : [`the run has ${allowance.amountText(baseCount)} without any fault`];
	const last = clauses.pop();
	return `The check allows ${allowance.limit}. ${capitalise([...base, ...clauses].join(", "))}, and ${last}.`;
}
