/** Reads from the run's health whether it works at the displayed time. It counts nothing and knows no causes. Pure. */
import type { Symptoms } from "../../../../application/contract/cause-calls.ts";
import { serviceProfiles } from "../../../../os/profiles.ts";
import { checkDescription, isInvariantCheck } from "../../../../shared/check/check.ts";
import { type FaultSentence, summariseActiveFaults } from "../../../../shared/overview/active-faults.ts";
import { checkLabel, failureText } from "../../../../shared/overview/failure-text.ts";
import {
	type Health,
	isActiveAt,
	type Lull,
	type Outage,
	type Reason,
	type WorkTotal,
} from "../../../../shared/overview/health.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { ServiceConclusion } from "../../../../shared/view/view.ts";
import type { StateSnapshot } from "../../../state/contract-types.ts";
import { activeFaultsOf, type FaultGroup, groupFaults, singleFaults } from "./fault-groups.ts";

export interface SituationInput {
	readonly plan: Plan;
	readonly snapshot: Pick<StateSnapshot, "view" | "checks"> | null;
	readonly health: Health;
	/** `behind`: much may have happened that `health` lacks. */
	readonly account: "current" | "behind" | "failed";
	readonly conclusion: ServiceConclusion | undefined;
}

export interface FailedCheck {
	readonly id: string;
	/** "12 pings failed" */
	readonly happened: string;
	/** Names the check, to follow what happened. */
	readonly label: string;
	readonly isInvariant: boolean;
	/** Null if it is judged over a period. */
	readonly atUs: number | null;
}

export type Verdict =
	| { readonly kind: "checking" | "unreadable" | "newFault" }
	/** No work has been served. `total` is null if none has begun. */
	| { readonly kind: "running"; readonly total: WorkTotal | null }
	/** `obstacle` is what the service still lacks. */
	| { readonly kind: "starting"; readonly obstacle: string | null }
	| {
			readonly kind: "outage";
			readonly outage: Outage;
			readonly lastServedUs: number | null;
			/** No work has been served since the latest fault. */
			readonly isUntested: boolean;
	  }
	/**
	 * `hasRecovered`: the outage or the fault in which it failed is over, and `isServing`, which says that
	 * work is served and that the service reports no problem.
	 */
	| {
			readonly kind: "checkFailed";
			readonly check: FailedCheck;
			readonly hasRecovered?: boolean;
			readonly isServing?: boolean;
	  }
	/** No work has been served since the latest fault, or since the service has had a reason not to serve. */
	| { readonly kind: "untested"; readonly total: WorkTotal }
	/** With a `lull`, nothing is wrong, but there is no recent evidence either. */
	| { readonly kind: "recovered"; readonly outage: Outage; readonly lull: Lull | null }
	| { readonly kind: "working"; readonly total: WorkTotal; readonly lull: Lull | null };

export interface Situation {
	/** The displayed time. */
	readonly atUs: number;
	/** Only the work and the checks decide it. */
	readonly verdict: Verdict;
	/** Why the service cannot serve at the displayed time; null if it has no reason. */
	readonly reason: Reason | null;
	/** Clauses about what is wrong with the service, to stand beside the measurement. */
	readonly concerns: readonly string[];
	/** What the service's view concludes, unless that is a concern. */
	readonly conclusion: string | null;
	/** In order of time. */
	readonly failedChecks: readonly FailedCheck[];
	/** Null before the end of the run. `passed` needs at least one check, and none that failed or is undecided. */
	readonly ending: "passed" | "finished" | null;
	readonly faultCount: number;
	readonly faultSentences: readonly FaultSentence[];
}

function failedChecksOf({ plan, snapshot, health }: SituationInput): readonly FailedCheck[] {
	return (snapshot?.checks ?? [])
		.filter(({ result }) => result === "failed")
		.map(({ id, ...result }) => ({
			id,
			happened: failureText(result, plan, serviceProfiles),
			label: checkLabel({ shows: checkDescription(id, plan.checks), expression: result.expression }),
			isInvariant: isInvariantCheck(id, plan.checks),
			atUs: health.checkFailures.find((failure) => failure.id === id)?.atUs ?? null,
		}))
		.sort((a, b) => (a.atUs ?? Number.MAX_SAFE_INTEGER) - (b.atUs ?? Number.MAX_SAFE_INTEGER));
}

const isUntestedAt = (groups: readonly FaultGroup[], atUs: number): boolean =>
	groups.some(({ period }) => period !== null && (period.servedUs ?? Infinity) > atUs);

/** Null if nothing is known to be wrong. */
function findProblem(
	{ health }: SituationInput,
	atUs: number,
	groups: readonly FaultGroup[],
	check?: FailedCheck,
): Verdict | null {
	const outage = health.outages.find((candidate) => isActiveAt(candidate, atUs));
	if (outage !== undefined)
		return { kind: "outage", outage, lastServedUs: health.lastServedUs, isUntested: isUntestedAt(groups, atUs) };
	if (check !== undefined) return { kind: "checkFailed", check };
	const { start } = health;
	return start !== null && isActiveAt({ fromUs: 0, ...start }, atUs)
		? { kind: "starting", obstacle: start.text }
		: null;
}

/** A shortage comes last, because it explains another reason. */
function reasonsAt({ reasons }: Health, atUs: number): readonly Reason[] {
	const active = reasons.filter((reason) => isActiveAt(reason, atUs));
	const own = active.find(({ isShortage }) => !isShortage);
	return own === undefined ? [] : [own, ...active.filter(({ isShortage }) => isShortage).slice(0, 1)];
}

/** In free play, the user waits for the outcome of a repair. Whether they made one within a period. */
function isRepairedWithin({ plan, health }: SituationInput, fromUs: number, toUs: number): boolean {
	if (plan.freePlay === undefined) return false;
	return health.faults.some(({ atUs, endUs }) => endUs !== null && endUs > atUs && fromUs <= endUs && endUs <= toUs);
}

/** "Working" needs served work that is recent, and newer than the active faults and reasons. */
function weighEvidence({ health }: SituationInput, atUs: number, groups: readonly FaultGroup[]): Verdict {
	const [total = null] = health.work.rows.toSorted((a, b) => b.servedCount - a.servedCount);
	const { lastServedUs } = health;
	if (total === null || lastServedUs === null) return { kind: "running", total };
	if (isUntestedAt(groups, atUs) || reasonsAt(health, atUs).some(({ fromUs }) => fromUs > lastServedUs))
		return { kind: "untested", total };
	const lull = health.lulls.find((candidate) => isActiveAt(candidate, atUs)) ?? null;
	const outage = health.outages.findLast(({ fromUs }) => fromUs <= atUs);
	return outage === undefined ? { kind: "working", total, lull } : { kind: "recovered", outage, lull };
}

function verdictOf(input: SituationInput, groups: readonly FaultGroup[], check?: FailedCheck): Verdict {
	const { snapshot, health, account } = input;
	if (account !== "current" && check !== undefined) return { kind: "checkFailed", check };
	if (account === "failed") return { kind: "unreadable" };
	if (snapshot === null) return { kind: "checking" };
	if (snapshot.view.events === 0) return { kind: "starting", obstacle: null };
	if (account === "behind") return { kind: "checking" };
	const { virtualUs, events } = snapshot.view;
	const problem = findProblem(input, virtualUs, groups, check);
	if (problem?.kind === "checkFailed") {
		const apart = verdictOf(input, groups);
		const failedUs = problem.check.atUs ?? virtualUs;
		const wasInOutage = health.outages.some(
			({ fromUs, endUs }) => fromUs <= failedUs && failedUs <= (endUs ?? failedUs),
		);
		const isOver = wasInOutage || (groups.length === 0 && isRepairedWithin(input, failedUs, virtualUs));
		const isServing = "lull" in apart && apart.lull === null && input.conclusion?.isProblem !== true;
		return { ...problem, isServing, hasRecovered: isOver && isServing };
	}
	if (problem !== null) return problem;
	const isUnread = ({ period, active }: FaultGroup): boolean => period === null && active[0]?.repair !== null;
	if (health.eventCount < events && groups.some(isUnread)) return { kind: "newFault" };
	return weighEvidence(input, virtualUs, groups);
}

function endingOf({ snapshot, plan }: SituationInput): Situation["ending"] {
	if (snapshot === null || snapshot.view.virtualUs < plan.untilUs) return null;
	const { checks } = snapshot;
	return checks.length > 0 && checks.every(({ result }) => result === "passed") ? "passed" : "finished";
}

export function assessSituation(input: SituationInput): Situation {
	const { snapshot, plan, health } = input;
	// A node that is starting again has been repaired.
	const faults = snapshot === null ? [] : activeFaultsOf(snapshot.view, plan).filter(({ kind }) => kind !== "restart");
	const atUs = snapshot?.view.virtualUs ?? 0;
	const groups = groupFaults(faults, health.faults, atUs);
	const failedChecks = failedChecksOf(input);
	const { conclusion } = input;
	const reasons = snapshot === null || input.account !== "current" ? [] : reasonsAt(health, atUs);
	// The view mostly words the same reason in another way.
	const other = conclusion?.isProblem === true ? conclusion.text : health.unhandled;
	return {
		atUs,
		verdict: verdictOf(input, groups, failedChecks[0]),
		reason: reasons[0] ?? null,
		concerns: reasons.length > 0 || other === undefined ? reasons.map(({ text }) => text) : [other],
		conclusion: conclusion?.isProblem === true ? null : (conclusion?.text ?? null),
		failedChecks,
		ending: endingOf(input),
		faultCount: singleFaults(faults).length,
		faultSentences: snapshot === null || faults.length === 0 ? [] : summariseActiveFaults(snapshot.view, plan),
	};
}

/** What there is to explain; null if there is nothing. */
export function symptomsOf({ verdict, failedChecks, reason }: Situation): Symptoms | null {
	const shownReason = verdict.kind === "untested" || verdict.kind === "running" ? reason : null;
	const outage = "outage" in verdict ? verdict.outage : shownReason;
	if (outage === null && failedChecks.length === 0) return null;
	return {
		checks: failedChecks.map(({ id }) => id),
		outageSinceUs: outage?.fromUs ?? null,
		isOutageOver: verdict.kind === "recovered",
	};
}
