/** The failures of a run, and whether another run has the same one. Pure. */

import type { Failure, Outcome } from "../../application/batch/explanation.ts";
import type { Reason } from "../../shared/overview/health.ts";
import { isActiveAt } from "../../shared/overview/health.ts";
import { reasonsOutside } from "../../shared/overview/outage-list.ts";
import { isFaultOrRepair } from "../../shared/overview/phases.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import type { CheckQuestion, Excess, ObservedCheck } from "./check-watch.ts";
import type { Harm, ObservedOutage } from "./harm.ts";
import { describeHarms, harmsWithin, hasSameParts, lastUsOf, sizeUsOf, type Window } from "./harm.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { Focus } from "./saved-run.ts";

export interface TrackedFailure {
	readonly failure: Failure;
	readonly severity: number;
	/** The last time at which work failed or waited, or the time at which a check failed. */
	readonly lastUs: number;
	/** A later fault cannot be part of its cause. */
	readonly causedByUs: number;
	/** What had happened when it began. */
	readonly onset: string;
	/** Empty unless it is an outage. */
	readonly harms: readonly Harm[];
	/** See `ObservedCheck`. */
	readonly isAnchored: boolean;
	/** For an outage, the time until which another run has to go. */
	readonly question: CheckQuestion | { readonly untilUs: number };
	outcomeIn(run: ObservedRun | null): Outcome;
	/** Whether the check measures about the same in another run, so that it can pass there only by luck. */
	isSimilarIn?(run: ObservedRun | null): boolean;
}

/** A failure of less than this share of the size is a milder one, which does not explain it. */
const sizeRatioMin = 0.5;

/** A smaller difference between two runs is mostly a shift of the timing. */
export const differenceRatioMin = 0.25;

const excessBy = ({ excesses }: ObservedCheck, untilUs: number): Excess | undefined =>
	excesses.findLast(({ atUs }) => atUs <= untilUs);

/**
 * Another run has the same failure if the check fails there at about that time or sooner, and by about as much. The
 * size is taken before the next fault, because what that adds is a second failure.
 */
function trackCheck(original: ObservedCheck, { faults }: ObservedRun, toleranceUs: number): TrackedFailure {
	const { check, title, atUs, isTimeExact, happened, observed, amount, severity, onset, isAnchored } = original;
	const nextFaultUs = faults.find((fault) => fault.atUs > atUs)?.atUs ?? Number.POSITIVE_INFINITY;
	const sizeMin = (excessBy(original, nextFaultUs)?.size ?? 0) * sizeRatioMin;
	const sizeByUs = nextFaultUs + toleranceUs;
	return {
		failure: { check, title, atUs, isTimeExact, happened, observed, amount },
		severity,
		lastUs: atUs,
		causedByUs: atUs,
		onset,
		harms: [],
		isAnchored,
		question: { check: check as string, knownByUs: original.knownUs + toleranceUs, sizeMin, sizeByUs },
		isSimilarIn(run) {
			const other = run?.checks.find((candidate) => candidate.check === check)?.statistic ?? null;
			if (other === null || original.statistic === null) return false;
			return Math.abs(other - original.statistic) < Math.abs(original.statistic) * differenceRatioMin;
		},
		outcomeIn(run) {
			const other = run?.checks.find((candidate) => candidate.check === check);
			if (other === undefined || other.result === "undecided") return { kind: "undecided" };
			if (other.result === "passed") return { kind: "cured" };
			if (other.atUs > atUs + toleranceUs) return { kind: "later", atUs: other.atUs };
			const excess = excessBy(other, sizeByUs);
			if (excess !== undefined && excess.size < sizeMin) return { kind: "milder", amount: excess.amount };
			const isSooner = other.atUs < atUs - toleranceUs;
			return { kind: "same", amount: other.amount, severity: other.severity, isSooner };
		},
	};
}

/** Outages that follow each other closely, with no fault or repair since the first began. They get one answer. */
interface Incident extends ObservedOutage {
	readonly count: number;
}

function listIncidents({ outages, occurrences }: ObservedRun, toleranceUs: number): readonly Incident[] {
	const changes = occurrences.filter(isFaultOrRepair);
	const incidents: Incident[] = [];
	for (const outage of outages) {
		const last = incidents.at(-1);
		const isSame =
			last !== undefined &&
			outage.fromUs - (last.endUs ?? outage.fromUs) <= toleranceUs &&
			!changes.some(({ atUs }) => atUs > last.noticedUs && atUs <= outage.noticedUs);
		if (isSame) {
			const harms = last.harms.concat(outage.harms);
			incidents[incidents.length - 1] = { ...last, endUs: outage.endUs, harms, count: last.count + 1 };
		} else incidents.push({ ...outage, count: 1 });
	}
	return incidents;
}

/** The time of the last fault or repair up to a time; 0 if there is none. */
const lastChangeUs = ({ occurrences }: ObservedRun, untilUs: number): number =>
	occurrences.findLast((occurrence) => isFaultOrRepair(occurrence) && occurrence.atUs <= untilUs)?.atUs ?? 0;

/** More faults during one outage are a series, whose single members explain little. */
const phasesMax = 8;

/** Divides a period at each fault that came after the outage had shown itself, because that can make it another one. */
function phasesOf({ fromUs, toUs }: Window, { faults }: ObservedRun, noticedUs: number): readonly Window[] {
	const laterUs = faults.map(({ atUs }) => atUs).filter((us) => us > Math.max(fromUs, noticedUs) && us < toUs);
	const startsUs = [fromUs, ...new Set(laterUs)];
	if (startsUs.length > phasesMax) return [{ fromUs, toUs }];
	return startsUs.map((startUs, index) => ({ fromUs: startUs, toUs: startsUs[index + 1] ?? toUs }));
}

/**
 * Another run has the same outage if about as much of the same work fails or waits, at about that time or sooner.
 * @param shownUs the displayed time; work that suffers then counts from the last fault or repair before it
 */
function trackIncident(incident: Incident, original: ObservedRun, toleranceUs: number, shownUs = 0): TrackedFailure {
	const { fromUs, noticedUs, endUs, count, harms } = incident;
	const lastUs = lastUsOf(harms);
	// The neighbouring outages must not pass for this one.
	const previousUs = original.outages.findLast((other) => other.fromUs < fromUs)?.endUs ?? Number.NEGATIVE_INFINITY;
	const nextUs = original.outages.find((other) => other.fromUs > lastUs)?.fromUs ?? Number.POSITIVE_INFINITY;
	const changeUs = shownUs <= lastUs ? lastChangeUs(original, shownUs) : 0;
	const window = {
		fromUs: changeUs > noticedUs ? changeUs : (previousUs + fromUs) / 2,
		toUs: Math.min(lastUs + toleranceUs, (lastUs + nextUs) / 2),
	};
	const own = harmsWithin(harms, window);
	const phases = phasesOf(window, original, noticedUs);
	const nouns = new Set(own.map(({ noun }) => noun.many));
	const severity = sizeUsOf(own);
	const atUs = Math.max(noticedUs, changeUs);
	const title = count === 1 ? incident.text : describeHarms(harms);
	const outage = { fromUs, endUs, count };
	const amount = describeHarms(own);
	return {
		failure: { check: null, outage, title, atUs, isTimeExact: true, happened: title, observed: "", amount },
		onset: title,
		harms,
		isAnchored: false,
		causedByUs: lastUs,
		question: { untilUs: window.toUs },
		severity,
		lastUs,
		outcomeIn(run) {
			if (run === null) return { kind: "undecided" };
			const alike = run.outages.flatMap((other) => other.harms).filter(({ noun }) => nouns.has(noun.many));
			const found = harmsWithin(alike, window);
			if (found.length === 0) return { kind: "cured" };
			const size = { amount: describeHarms(found), severity: sizeUsOf(found) };
			const isSame =
				size.severity >= severity * sizeRatioMin && hasSameParts({ own, other: found }, phases, sizeRatioMin);
			if (!isSame) return { kind: "milder", amount: size.amount };
			return { kind: "same", ...size, isSooner: lastUsOf(found) < atUs - toleranceUs };
		},
	};
}

const outagesMax = 12;
/** The length of a shorter period, such as an election, is mostly chance. */
const briefUs = usPerSecond;

/** Groups of reasons that overlap or touch, in order of time. */
function joinReasons(reasons: readonly Reason[]): readonly (readonly Reason[])[] {
	const groups: Reason[][] = [];
	for (const reason of reasons.toSorted((a, b) => a.fromUs - b.fromUs)) {
		const last = groups.at(-1);
		if (last?.some(({ endUs }) => endUs === null || endUs >= reason.fromUs)) last.push(reason);
		else groups.push([reason]);
	}
	return groups.filter((group) => group.some(({ isShortage }) => !isShortage));
}

/**
 * A time in which a service could not serve, such as one without a leader, although no work suffered. Another run has
 * the same one if it has this reason for most of that time. A shortage is compared first: otherwise an ordinary
 * election would pass for a lost majority, and a crash that cost the majority would be excused.
 * @param shownUs see `trackIncident`
 */
function trackReason(group: readonly Reason[], original: ObservedRun, shownUs = 0): TrackedFailure {
	const first = group.find(({ isShortage }) => !isShortage) as Reason;
	const endUsOf = (reason: Reason, run = original): number => reason.endUs ?? run.untilUs;
	const { id } = group.find((reason) => reason.isShortage && endUsOf(reason) > shownUs) ?? first;
	const compared = group.filter((reason) => reason.id === id);
	const fromUs = (compared[0] as Reason).fromUs;
	const lastUs = endUsOf(compared.at(-1) as Reason);
	const atUs = Math.max(fromUs, lastChangeUs(original, Math.min(shownUs, lastUs - 1)));
	const isBrief = lastUs < original.untilUs && lastUs - fromUs < briefUs;
	const endUs = group.some((reason) => reason.endUs === null) ? null : Math.max(...group.map((one) => endUsOf(one)));
	const outage = { fromUs: first.fromUs, endUs, count: 1, isHarmless: true };
	const title = first.pastText;
	return {
		failure: { check: null, outage, title, atUs, isTimeExact: true, happened: title, observed: "", amount: "" },
		onset: title,
		harms: [],
		isAnchored: false,
		causedByUs: atUs,
		question: { untilUs: lastUs },
		severity: 0,
		lastUs,
		outcomeIn(run) {
			if (run === null) return { kind: "undecided" };
			const sharedUs = run.reasons
				.filter((other) => other.id === id)
				.map((other) => Math.max(0, Math.min(endUsOf(other, run), lastUs) - Math.max(other.fromUs, atUs)))
				.reduce((sum, us) => sum + us, 0);
			const isSame = isBrief ? sharedUs > 0 : 2 * sharedUs > lastUs - atUs;
			if (isSame) return { kind: "same", amount: "", severity: 0, isSooner: false };
			return sharedUs === 0 ? { kind: "cured" } : { kind: "milder", amount: formatAccountDuration(sharedUs) };
		},
	};
}

/** In order of time. */
export function trackOutages(run: ObservedRun, toleranceUs: number): readonly TrackedFailure[] {
	return listIncidents(run, toleranceUs).map((incident) => trackIncident(incident, run, toleranceUs));
}

/** The outage that a user sees, or else the reason that the status sentence names. */
function trackShownOutage(run: ObservedRun, toleranceUs: number, focus: Focus): readonly TrackedFailure[] {
	const { outageSinceUs: sinceUs, atUs } = focus;
	if (sinceUs === null) return [];
	// The experiments run further than the window has, which can move the beginning back.
	const incident = listIncidents(run, toleranceUs).findLast(({ fromUs }) => fromUs <= sinceUs);
	const group = joinReasons(run.reasons).find((reasons) => reasons.some((reason) => isActiveAt(reason, sinceUs)));
	const isOver = incident === undefined || (incident.endUs !== null && incident.endUs < sinceUs);
	if (isOver && group !== undefined) return [trackReason(group, run, atUs)];
	return incident === undefined ? [] : [trackIncident(incident, run, toleranceUs, atUs)];
}

/** The failed checks and then the first outages, each in order of time. With a focus, its outage comes first. */
export function trackFailures(
	run: ObservedRun,
	toleranceUs: number,
	focus?: Focus,
): { readonly tracked: readonly TrackedFailure[]; readonly omittedOutageCount: number } {
	const checks = run.checks
		.filter(({ result, isAdded }) => result === "failed" && !isAdded)
		.sort((a, b) => a.atUs - b.atUs)
		.map((check) => trackCheck(check, run, toleranceUs));
	if (focus !== undefined) {
		const shown = checks.filter(({ failure }) => focus.checks.some((id) => id === failure.check));
		return { tracked: [...trackShownOutage(run, toleranceUs, focus), ...shown], omittedOutageCount: 0 };
	}
	const incidents = listIncidents(run, toleranceUs);
	const outages = incidents.slice(0, outagesMax).map((incident) => trackIncident(incident, run, toleranceUs));
	const reasons = joinReasons(reasonsOutside(run.reasons, run.outages)).map((group) => trackReason(group, run));
	// Those with no fault or repair between them have one answer. Outages come first if there is not room for all.
	const phases = Map.groupBy(reasons, ({ failure }) => lastChangeUs(run, failure.atUs));
	const firstReasons = [...phases.values()].flatMap((phase) => phase.slice(0, 1));
	const periods = [...outages, ...firstReasons].slice(0, outagesMax);
	return {
		tracked: [...checks, ...periods.sort((a, b) => a.failure.atUs - b.failure.atUs)],
		omittedOutageCount: Math.max(0, incidents.length - outagesMax),
	};
}
