/** The cause and the fix of one incident, in a few sentences. The folded sections have the whole answer. */

import {
	noCauseText,
	obstacleTexts,
	remedyParagraphs,
	withoutCausesParagraphs,
} from "../../../engine/why/explanation-text.ts";
import {
	blamedFaults,
	type ExplainedFailure,
	type ExplainedFault,
	effectsOf,
} from "../../../shared/batch/explanation.ts";
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { parseScheduled } from "../../../shared/command/command-grammar.ts";
import { nullOnError } from "../../../shared/errors.ts";
import type { Plan, ScheduledCommand } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { commandWords } from "./report-actions.ts";

type Incident = readonly ExplainedFailure[];

const faultsShownMax = 3;
const repairsShownMax = 2;
/** A second fix is named only if both have room. */
const fixCharsMax = 190;

function faultClause(fault: ExplainedFault, failedUs: number, plan: Plan): string {
	// Unlike its command, a fault's line leaves out the spares that were off.
	const { line } = (fault.firings?.length === 1 ? fault.firings[0] : undefined) ?? fault;
	const parse = (text: string): ScheduledCommand | null => nullOnError(() => parseScheduled(text, plan));
	const command = fault.command && (parse(line) ?? fault.command);
	if (command === null) return fault.line;
	// A run without the fault lacks its repairs too, and a restart can be what does the harm.
	const repairs = fault.repairs.flatMap((repair) => parse(repair) ?? []);
	const clauses = [command, ...repairs.filter(({ atUs }) => atUs <= failedUs).slice(0, repairsShownMax)].map(
		({ atUs, line }) => `at ${formatAccountTime(atUs)}, ${commandWords(line, plan)}`,
	);
	return clauses.join(", and ");
}

function faultList(faults: readonly ExplainedFault[], failedUs: number, plan: Plan): string {
	const clauses = faults.slice(0, faultsShownMax).map((fault) => faultClause(fault, failedUs, plan));
	if (faults.length > clauses.length) clauses.push(`and ${faults.length - clauses.length} more`);
	return clauses.join("; ");
}

/** The times of the faults that `causeText` names. */
export function causeTimesUs([failure]: Incident): readonly number[] {
	const cause = failure && blamedFaults(failure).find((faults) => faults.length > 0);
	return (cause ?? []).flatMap(effectsOf).map(({ atUs }) => atUs);
}

export function causeText(incident: Incident, plan: Plan): string {
	const failure = incident[0] as ExplainedFailure;
	const causes = blamedFaults(failure).filter((faults) => faults.length > 0);
	const [cause, ...others] = causes;
	if (cause === undefined) {
		const { obstacle } = failure;
		const isUnrepeatable = obstacle !== null && obstacle !== "runLimit" && obstacle !== "cancelled";
		return isUnrepeatable ? obstacleTexts[obstacle] : noCauseText(failure) || "Quorate found no fault to blame.";
	}
	const lead = cause.length === 1 ? "One fault is enough" : `${cause.length} faults together are enough`;
	const isHidden = cause.every(({ command }) => command === null);
	const list = faultList(cause, failure.atUs, plan);
	const named = isHidden ? `${capitalise(list)}.` : `${lead}: ${list}.`;
	if (others.length > 0) return `${named} Quorate found ${pluralise(others.length, "other cause")} too.`;
	const outcomes = withoutCausesParagraphs(causes, incident);
	const outcome = outcomes.find(({ text }) => text !== "");
	return outcome === undefined || outcome.items !== undefined ? named : `${named} ${outcome.text}`;
}

export function fixText(incident: Incident): string {
	const fixes = remedyParagraphs(incident).map(({ text }) => text);
	if (fixes.length === 0)
		return incident.some(({ obstacle }) => obstacle !== null)
			? "Quorate could not finish its search for a fix."
			: "Quorate found no setting that prevents this.";
	const both = fixes.slice(0, 2).join(" ");
	const isConfirmed = incident.every(({ remedies }) => remedies.every((remedy) => remedy.isConfirmed));
	return `${both.length <= fixCharsMax ? both : fixes[0]} ${isConfirmed ? "Three seeds were" : "Only this seed was"} tried.`;
}
