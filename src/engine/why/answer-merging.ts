/** Joins the answers about the witnesses of each outage, so that every answer tells something new. Pure. */

import { blamedFaults, type ExplainedFailure, type ExplainedFault, effectsOf } from "../../shared/batch/explanation.ts";
import { required } from "../../shared/errors.ts";
import { reactionUs } from "../../shared/health/witnesses.ts";
import { describeHarms, filterHarms, harmsWithin } from "./harm.ts";
import type { OutageCourse, TrackedFailure } from "./tracked-failure.ts";

export interface Answer {
	readonly tracked: TrackedFailure;
	readonly explained: ExplainedFailure;
}

/** Answers about one outage that have the same reasons, in order of time. Never empty. */
type Group = Answer[];

const courseOf = ({ tracked }: Answer): OutageCourse => required(tracked.course, "the course of an outage");

const completedUs = (cause: readonly ExplainedFault[]): number =>
	Math.max(0, ...cause.map((fault) => effectsOf(fault)[0]?.atUs ?? 0));

/** The cause that was complete first; empty if no fault is to blame. */
function firstCauseOf(failure: ExplainedFailure): readonly ExplainedFault[] {
	return blamedFaults(failure).toSorted((a, b) => completedUs(a) - completedUs(b))[0] ?? [];
}

/** The lines of its first cause. All answers without one have the same reason. */
function reasonsOf({ explained }: Answer): readonly string[] {
	const lines = firstCauseOf(explained).map(({ line }) => line);
	return lines.length > 0 ? lines : [""];
}

const keyOf = (answer: Answer): string => reasonsOf(answer).join("\n");

/** An answer that only blames some of the faults of earlier ones is left out. */
function groupByReasons(answers: readonly Answer[]): readonly Group[] {
	const groups = new Map<string, Group>();
	const told = new Set<string>();
	for (const answer of answers) {
		const reasons = reasonsOf(answer);
		const group = groups.get(keyOf(answer));
		if (group !== undefined) group.push(answer);
		else if (reasons.some((reason) => !told.has(reason))) groups.set(keyOf(answer), [answer]);
		for (const reason of reasons) told.add(reason);
	}
	return [...groups.values()];
}

/** A witness has only the faults before it as suspects. Later witnesses show which of the others did not matter. */
function withLaterFaults(
	told: ExplainedFailure,
	group: Group,
): Pick<ExplainedFailure, "notNeeded" | "amountWithoutOthers"> {
	const { explained: last } = group.at(-1) as Answer;
	const known = [...told.notNeeded, ...told.causes.flat(), ...last.worsening.map(({ fault }) => fault)];
	const later = last.notNeeded.filter(({ line }) => !known.some((fault) => fault.line === line));
	return later.length === 0 ? told : { notNeeded: [...told.notNeeded, ...later], amountWithoutOthers: "" };
}

/** Tells the phase that outlasted the repair, or else the first. A cure must help all work in the last phase. */
function joinGroup(group: Group): ExplainedFailure {
	const first = (group[0] as Answer).explained;
	const lastPhaseUs = courseOf(group.at(-1) as Answer).fromUs;
	const [last, ...others] = group.filter((answer) => courseOf(answer).fromUs === lastPhaseUs);
	const remedies = (last as Answer).explained.remedies.filter(({ setting }) =>
		others.every(({ explained }) => explained.remedies.some((remedy) => remedy.setting === setting)),
	);
	const told = group.find(({ explained }) => explained.outlastedUs !== undefined)?.explained ?? first;
	const obstacle = group.find(({ explained }) => explained.obstacle !== null)?.explained.obstacle ?? null;
	return { ...told, ...withLaterFaults(told, group), atUs: first.atUs, remedies, obstacle };
}

/** An answer that stands for a whole outage must not say that all of it is prevented if only its phase is. */
function asWhole(failure: ExplainedFailure): ExplainedFailure {
	const amount = failure.withoutCauses?.kind === "cured" ? failure.withoutCauses.restAmount : undefined;
	return amount === undefined ? failure : { ...failure, withoutCauses: { kind: "milder", amount, isLasting: false } };
}

/** Whether the outage began before any fault of its cause, or well before the last. Its beginning is then unexplained. */
function precedesCause(failure: ExplainedFailure): boolean {
	const timesUs = blamedFaults(failure).flatMap((cause) => cause.map((fault) => completedUs([fault])));
	if (timesUs.length === 0) return false;
	const fromUs = failure.outage?.fromUs ?? Infinity;
	return fromUs < Math.min(...timesUs) || fromUs + reactionUs <= completedUs(firstCauseOf(failure));
}

/** The heading of a part of an outage counts only its own phases and kinds of work. */
function asPart(failure: ExplainedFailure, group: Group): ExplainedFailure {
	const first = group[0] as Answer;
	const { fromUs: phaseUs, askedUs } = courseOf(first);
	const fromUs = Math.max(completedUs(firstCauseOf(first.explained)), Math.min(phaseUs, askedUs));
	const { endUs } = courseOf(group.at(-1) as Answer);
	const nouns = new Set(group.map(({ explained }) => explained.witness?.noun));
	const own = filterHarms(first.tracked.harms, ({ noun }) => nouns.has(noun));
	const title = describeHarms(harmsWithin(own, { fromUs, toUs: endUs ?? Number.POSITIVE_INFINITY }));
	return { ...failure, outage: { fromUs, endUs, count: 1, isPart: true }, title, happened: title };
}

function withUnexplainedBeginning(part: ExplainedFailure, whole: ExplainedFailure): ExplainedFailure {
	const unexplainedFromUs = required(whole.outage, "the period of an outage").fromUs;
	return { ...part, outage: { ...required(part.outage, "the period of a part"), unexplainedFromUs } };
}

/** An outage needs no answer of its own if a check failed during it, and has blamed the same faults and no later one. */
function covers(check: ExplainedFailure, outage: ExplainedFailure, toleranceUs: number): boolean {
	const cause = firstCauseOf(outage);
	const isBlamed = ({ line }: ExplainedFault): boolean =>
		blamedFaults(check)
			.flat()
			.some((fault) => fault.line === line);
	const hasSameCure = check.causes.length === 0 && check.remedies[0]?.setting === outage.remedies[0]?.setting;
	const { fromUs, endUs } = required(outage.outage, "the period of an outage");
	const isDuring = check.atUs >= fromUs - toleranceUs && check.atUs <= (endUs ?? Infinity) + toleranceUs;
	const hasSameCause = cause.every(isBlamed) && completedUs(firstCauseOf(check)) <= completedUs(cause);
	return isDuring && (cause.length > 0 ? hasSameCause : hasSameCure);
}

/** @param answers the checks first, and then the others in order of time */
export function mergeAnswers(answers: readonly Answer[], toleranceUs: number): readonly ExplainedFailure[] {
	const failures = answers.map(({ explained }) => explained);
	const checks = failures.filter(({ check }) => check !== null);
	const interruptions = failures.filter(({ outage }) => outage?.isHarmless === true);
	const byOutage = Map.groupBy(
		answers.filter(({ tracked }) => tracked.course !== undefined),
		({ explained }) => explained.outage?.fromUs,
	);
	const outages = [...byOutage.values()].flatMap((own) => {
		const groups = groupByReasons(own);
		const joined = groups.map(joinGroup);
		const hasUnexplainedBeginning = joined.every(precedesCause);
		return joined.map((failure, position) => {
			if (groups.length === 1 && !hasUnexplainedBeginning) return asWhole(failure);
			const part = asPart(failure, groups[position] as Group);
			return hasUnexplainedBeginning && position === 0 ? withUnexplainedBeginning(part, failure) : part;
		});
	});
	const uncovered = outages.filter(
		(one) => one.outage?.unexplainedFromUs !== undefined || !checks.some((check) => covers(check, one, toleranceUs)),
	);
	return [...checks, ...uncovered, ...interruptions];
}
