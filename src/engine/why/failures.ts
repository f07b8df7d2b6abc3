/** The failures of a run, and whether another run has the same one. Pure. */
import type { Failure, Outcome } from "../../application/batch/explanation.ts";
import { worstTroubleAt } from "../../shared/overview/health.ts";
import {
	describeLosses,
	describeOutage,
	lossesOf,
	type RecordedOutage,
	type RecordedTrouble,
} from "../../shared/overview/outage-list.ts";
import { isFaultOrRepair } from "../../shared/overview/phases.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import type { CheckQuestion, Excess, ObservedCheck } from "./check-watch.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { Focus } from "./saved-run.ts";

export interface TrackedFailure {
	readonly failure: Failure;
	readonly severity: number;
	/** The last loss of an outage, its end if it has none, or the time at which a check failed. */
	readonly lastUs: number;
	/** A later fault cannot be part of its cause. */
	readonly causedByUs: number;
	/** What had happened when it began. */
	readonly onset: string;
	/** Empty for a check. */
	readonly troubles: readonly RecordedTrouble[];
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

interface Period {
	readonly fromUs: number;
	readonly endUs: number;
}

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
		troubles: [],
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
interface Incident extends RecordedOutage {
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
			const troubles = last.troubles.concat(outage.troubles);
			incidents[incidents.length - 1] = { ...last, endUs: outage.endUs, troubles, count: last.count + 1 };
		} else incidents.push({ ...outage, count: 1 });
	}
	return incidents;
}

function describeIncident(
	{ fromUs, endUs, count, troubles }: Incident,
	atUs: number,
	amount: string,
): Pick<TrackedFailure, "failure" | "onset" | "troubles" | "isAnchored"> {
	const title = describeOutage(troubles);
	const outage = { fromUs, endUs, count };
	const failure = { check: null, outage, title, atUs, isTimeExact: true, happened: title, observed: "", amount };
	return { failure, onset: title, troubles, isAnchored: false };
}

const troublesOf = ({ outages }: ObservedRun): readonly RecordedTrouble[] =>
	outages.flatMap(({ troubles }) => troubles);

/** Ascending. */
const timesOf = (losses: ReturnType<typeof lossesOf>): readonly number[] =>
	losses.flatMap(({ lossesUs }) => lossesUs).sort((a, b) => a - b);

/** Another run has the same outage if its users lose about as much of the same, at about that time or sooner. */
function trackLosses(incident: Incident, original: ObservedRun, toleranceUs: number): TrackedFailure {
	const own = lossesOf(incident.troubles);
	const ids = new Set(own.map(({ loss }) => loss.id));
	const lossesIn = (run: ObservedRun): ReturnType<typeof lossesOf> =>
		lossesOf(troublesOf(run)).filter(({ loss }) => ids.has(loss.id));
	const timesUs = timesOf(own);
	const atUs = timesUs[0] as number;
	const lastUs = timesUs.at(-1) as number;
	// The losses of the neighbouring outages must not pass for this one.
	const allUs = timesOf(lossesIn(original));
	const previousUs = allUs.findLast((us) => us < atUs) ?? Number.NEGATIVE_INFINITY;
	const nextUs = allUs.find((us) => us > lastUs) ?? Number.POSITIVE_INFINITY;
	const fromUs = (previousUs + atUs) / 2;
	const toUs = Math.min(lastUs + toleranceUs, (lastUs + nextUs) / 2);
	return {
		...describeIncident(incident, atUs, describeLosses(own)),
		causedByUs: lastUs,
		question: { untilUs: toUs },
		severity: timesUs.length,
		lastUs,
		outcomeIn(run) {
			if (run === null) return { kind: "undecided" };
			const losses = lossesIn(run).map((group) => ({
				...group,
				lossesUs: group.lossesUs.filter((us) => us >= fromUs && us <= toUs),
			}));
			const lossesUs = timesOf(losses);
			const latestUs = lossesUs.at(-1);
			if (latestUs === undefined) return { kind: "cured" };
			const amount = describeLosses(losses);
			if (lossesUs.length < timesUs.length * sizeRatioMin) return { kind: "milder", amount };
			return { kind: "same", amount, severity: lossesUs.length, isSooner: latestUs < atUs - toleranceUs };
		},
	};
}

const outagesMax = 12;
/** The length of a shorter outage, such as an election, is mostly chance. */
const briefUs = usPerSecond;

/** The periods of one trouble, with adjacent ones joined. One that has no end lasts until `untilUs`. */
function periodsOf(run: ObservedRun, id: string): readonly Period[] {
	const periods: Period[] = [];
	for (const { fromUs, endUs } of troublesOf(run).filter((trouble) => trouble.id === id)) {
		const adjacent = periods.at(-1)?.endUs === fromUs ? periods.pop() : undefined;
		periods.push({ fromUs: adjacent?.fromUs ?? fromUs, endUs: endUs ?? run.untilUs });
	}
	return periods;
}

/**
 * A trouble without losses: a service is unavailable, or requests only wait. Another run has the same one if it has
 * this trouble for most of its time. So an ordinary election does not pass for a lost majority.
 * @param shownUs the displayed time; the trouble then counts from the last fault or repair before it
 */
function trackStall(incident: Incident, trouble: RecordedTrouble, original: ObservedRun, shownUs = 0): TrackedFailure {
	const { id, fromUs, noticedUs } = trouble;
	const period = periodsOf(original, id).findLast((other) => other.fromUs <= fromUs) ?? { fromUs, endUs: fromUs };
	const { endUs } = period;
	const changes = original.occurrences.filter(isFaultOrRepair);
	const changeUs = changes.findLast(({ atUs }) => atUs <= shownUs && atUs < endUs)?.atUs ?? 0;
	const atUs = Math.max(noticedUs, changeUs);
	const isBrief = endUs < original.untilUs && endUs - period.fromUs < briefUs;
	return {
		...describeIncident(incident, atUs, ""),
		causedByUs: atUs,
		// A wait shows only some time after it has begun.
		question: { untilUs: endUs + (noticedUs - fromUs) },
		severity: 0,
		lastUs: endUs,
		outcomeIn(run) {
			if (run === null) return { kind: "undecided" };
			const sharedUs = periodsOf(run, id)
				.map((other) => Math.max(0, Math.min(other.endUs, endUs) - Math.max(other.fromUs, atUs)))
				.reduce((sum, us) => sum + us, 0);
			const isSame = isBrief ? sharedUs > 0 : 2 * sharedUs > endUs - atUs;
			if (isSame) return { kind: "same", amount: "", severity: 0, isSooner: false };
			return sharedUs === 0 ? { kind: "cured" } : { kind: "milder", amount: formatAccountDuration(sharedUs) };
		},
	};
}

/**
 * An outage is compared by its losses, or else by its first trouble. A shortage comes before that: otherwise an ordinary
 * election would pass for a lost majority that was soon repaired, and a crash that cost the majority would be excused.
 */
function trackIncident(incident: Incident, run: ObservedRun, toleranceUs: number): TrackedFailure {
	if (lossesOf(incident.troubles).length > 0) return trackLosses(incident, run, toleranceUs);
	const first = incident.troubles.reduce((a, b) => (b.noticedUs < a.noticedUs ? b : a));
	return trackStall(incident, incident.troubles.find(({ isShortage }) => isShortage) ?? first, run);
}

/** In order of time. */
export function trackOutages(run: ObservedRun, toleranceUs: number): readonly TrackedFailure[] {
	return listIncidents(run, toleranceUs).map((incident) => trackIncident(incident, run, toleranceUs));
}

/** The outage that a user sees, compared by the trouble that the status sentence names. */
function trackShownOutage(run: ObservedRun, toleranceUs: number, focus: Focus): readonly TrackedFailure[] {
	const { outageSinceUs } = focus;
	if (outageSinceUs === null) return [];
	// The experiments run further than the window has, which can move the beginning back.
	const incident = listIncidents(run, toleranceUs).findLast(({ fromUs }) => fromUs <= outageSinceUs);
	if (incident === undefined) return [];
	const shown = worstTroubleAt(incident.troubles, focus.atUs);
	if (shown === undefined || shown.kind === "losses") return [trackIncident(incident, run, toleranceUs)];
	return [trackStall(incident, shown, run, focus.atUs)];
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
	return {
		tracked: [
			...checks,
			...incidents.slice(0, outagesMax).map((incident) => trackIncident(incident, run, toleranceUs)),
		],
		omittedOutageCount: Math.max(0, incidents.length - outagesMax),
	};
}
