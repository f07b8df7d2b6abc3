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
	type RequestTotal,
	type Trouble,
	worstTroubleAt,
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
	| { readonly kind: "checking" | "unreadable" | "newFault" | "running" }
	/** `obstacle` is what the service still lacks. */
	| { readonly kind: "starting"; readonly obstacle: string | null }
	| {
			readonly kind: "outage";
			readonly outage: Outage;
			/** The worst one at `atUs`, the displayed time. The contract's limit can have dropped it. */
			readonly trouble: Trouble | undefined;
			readonly atUs: number;
			readonly shortage: Trouble | undefined;
			/** When a service that was unavailable in this outage last became available. */
			readonly availableUs: number | undefined;
	  }
	/** Only the service's view knows it, so there is no time. */
	| { readonly kind: "problem"; readonly text: string }
	/** `hasRecovered`: the outage or the fault in which it failed is over, and requests succeed. */
	| { readonly kind: "checkFailed"; readonly check: FailedCheck; readonly hasRecovered?: boolean }
	| { readonly kind: "untested"; readonly noun: string }
	/** With a `lull`, nothing is wrong, but there is no recent evidence either. */
	| { readonly kind: "recovered"; readonly outage: Outage; readonly lull: Lull | null }
	| {
			readonly kind: "working";
			readonly conclusion: string | null;
			readonly total: RequestTotal | null;
			readonly lull: Lull | null;
	  };

export interface Situation {
	readonly verdict: Verdict;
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

function outageVerdict(outage: Outage, { troubles }: Health, atUs: number): Verdict {
	const shortage = troubles.find((trouble) => trouble.isShortage && isActiveAt(trouble, atUs));
	const endsUs = troubles
		.flatMap(({ kind, endUs }) => (kind === "unavailable" ? (endUs ?? []) : []))
		.filter((endUs) => outage.fromUs < endUs && endUs <= atUs);
	const availableUs = endsUs.length === 0 ? undefined : Math.max(...endsUs);
	return { kind: "outage", outage, trouble: worstTroubleAt(troubles, atUs), atUs, shortage, availableUs };
}

/** Null if nothing is known to be wrong. */
function findProblem({ health, conclusion }: SituationInput, atUs: number, check?: FailedCheck): Verdict | null {
	const outage = health.outages.find((candidate) => isActiveAt(candidate, atUs));
	if (outage !== undefined) return outageVerdict(outage, health, atUs);
	if (check !== undefined) return { kind: "checkFailed", check };
	const { start } = health;
	if (start !== null && isActiveAt({ fromUs: 0, ...start }, atUs)) return { kind: "starting", obstacle: start.text };
	const text = conclusion?.isProblem === true ? conclusion.text : health.unhandled;
	return text === undefined ? null : { kind: "problem", text };
}

/** In free play, the user waits for the outcome of a repair. Whether they made one within a period. */
function isRepairedWithin({ plan, health }: SituationInput, fromUs: number, toUs: number): boolean {
	if (plan.freePlay === undefined) return false;
	return health.faults.some(({ atUs, endUs }) => endUs !== null && endUs > atUs && fromUs <= endUs && endUs <= toUs);
}

/** "Working" needs evidence that is recent, and newer than the active faults. */
function weighEvidence(input: SituationInput, atUs: number, groups: readonly FaultGroup[]): Verdict {
	const { health, conclusion } = input;
	const total = health.requests.find(({ firstSuccessUs }) => firstSuccessUs !== null && firstSuccessUs <= atUs) ?? null;
	const isUntested = groups.some(({ period }) => period !== null && (period.servedUs ?? Infinity) > atUs);
	if (total !== null && isUntested) return { kind: "untested", noun: total.noun.one };
	const lull = health.lulls.find((candidate) => isActiveAt(candidate, atUs)) ?? null;
	const outage = health.outages.findLast(({ fromUs }) => fromUs <= atUs);
	const hasEvidence = total !== null || conclusion !== undefined;
	if (outage !== undefined) {
		const hasLaterFault = groups.some(({ period }) => period !== null && period.atUs >= (outage.endUs ?? atUs));
		// After an ordinary election, the new leader is the news.
		const isNews = conclusion === undefined && (hasEvidence || !hasLaterFault);
		const wasRepaired = !hasLaterFault && isRepairedWithin(input, outage.fromUs, outage.endUs ?? atUs);
		if (outage.losses !== null || isNews || wasRepaired) return { kind: "recovered", outage, lull };
	}
	if (!hasEvidence) return { kind: "running" };
	return { kind: "working", conclusion: conclusion?.text ?? null, total, lull };
}

function verdictOf(input: SituationInput, groups: readonly FaultGroup[], check?: FailedCheck): Verdict {
	const { snapshot, health, account } = input;
	if (account !== "current" && check !== undefined) return { kind: "checkFailed", check };
	if (account === "failed") return { kind: "unreadable" };
	if (snapshot === null) return { kind: "checking" };
	if (snapshot.view.events === 0) return { kind: "starting", obstacle: null };
	if (account === "behind") return { kind: "checking" };
	const { virtualUs, events } = snapshot.view;
	const problem = findProblem(input, virtualUs, check);
	if (problem?.kind === "checkFailed") {
		const { kind } = verdictOf(input, groups);
		const failedUs = problem.check.atUs ?? virtualUs;
		const wasInOutage = health.outages.some(
			({ fromUs, endUs }) => fromUs <= failedUs && failedUs <= (endUs ?? failedUs),
		);
		const isOver = wasInOutage || (groups.length === 0 && isRepairedWithin(input, failedUs, virtualUs));
		return { ...problem, hasRecovered: isOver && (kind === "recovered" || kind === "working") };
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
	const groups = groupFaults(faults, health.faults, snapshot?.view.virtualUs ?? 0);
	const failedChecks = failedChecksOf(input);
	return {
		verdict: verdictOf(input, groups, failedChecks[0]),
		failedChecks,
		ending: endingOf(input),
		faultCount: singleFaults(faults).length,
		faultSentences: snapshot === null || faults.length === 0 ? [] : summariseActiveFaults(snapshot.view, plan),
	};
}

/** What there is to explain; null if there is nothing. */
export function symptomsOf({ verdict, failedChecks }: Situation): Symptoms | null {
	const outage = "outage" in verdict ? verdict.outage : null;
	if (outage === null && failedChecks.length === 0) return null;
	return {
		checks: failedChecks.map(({ id }) => id),
		outageSinceUs: outage?.fromUs ?? null,
		isOutageOver: verdict.kind === "recovered",
	};
}
