/** Reads from the run's health whether it works at the displayed time. It counts nothing and finds no causes. Pure. */
import type { Symptoms } from "../../../../contract/cause-calls.ts";
import { outlineLab } from "../../../../drawing/lab-outline.ts";
import { captionsByName, serviceProfiles } from "../../../../os/profiles.ts";
import { checkDescription } from "../../../../shared/check/check.ts";
import { checkLabel, failureText } from "../../../../shared/failure-text/failure-text.ts";
import { tryParseCheck } from "../../../../shared/failure-text/finding-text.ts";
import { possessiveOf, summariseFaults, summariseQuorumFaults } from "../../../../shared/health/fault-summary.ts";
import {
	type Health,
	isActiveAt,
	type LostQuorum,
	type Noun,
	type Outage,
	type Reason,
} from "../../../../shared/health/health.ts";
import type { Experience } from "../../../../shared/narration/narration.ts";
import { who } from "../../../../shared/narration/turning-point.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { ServiceConclusion } from "../../../../shared/view/view.ts";
import type { StateSnapshot } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { isInClosingPause, withoutClosingPause } from "./closing-pause.ts";
import { activeFaultsOf, groupFaults, periodsOf, singleFaults, type TestedFault } from "./fault-groups.ts";
import { listFaultRows } from "./fault-rows.ts";

export interface SituationInput {
	readonly plan: Plan;
	readonly snapshot: Pick<StateSnapshot, "view" | "checks"> | null;
	readonly health: Health;
	/** `behind`: `health` has not been read yet, or is from before a seek. */
	readonly account: "current" | "behind" | "failed";
	readonly conclusion: ServiceConclusion | undefined;
	/** The faults that the experiments have found to be causes. */
	readonly blamed?: readonly TestedFault[];
}

export interface FailedCheck {
	readonly id: string;
	/** "an acknowledged write was lost" */
	readonly happened: string;
	/** Names the check, to follow what happened. */
	readonly label: string;
	/** No recovery makes up for its failure, unlike that of a check of errors or of speed. */
	readonly isSafety: boolean;
	/** Null if it is judged over a period. */
	readonly atUs: number | null;
}

/** `noun` names the lab's main kind of work. */
export type Verdict =
	| { readonly kind: "checking" | "unreadable" | "unmeasured" }
	/** `obstacle` is what the service still lacks. */
	| { readonly kind: "starting"; readonly obstacle: string | null }
	/** A quorum is lost, and no work has been served since. None need be late yet. */
	| { readonly kind: "blocked" }
	| { readonly kind: "outage"; readonly outage: Outage }
	/** Nothing known hinders the user's failed command any more. Only their next command can end the outage. */
	| { readonly kind: "repaired" }
	/** No work has been served: at all, since the latest fault or reason, or for a long time. */
	| { readonly kind: "unserved" | "untested" | "idle"; readonly noun: Noun }
	| { readonly kind: "working"; readonly noun: Noun };

export interface Situation {
	readonly verdict: Verdict;
	/** One clause for all active faults, in several wordings, the most detailed first. Empty if none covers them. */
	readonly faults: readonly string[];
	/** Like `faults`, for those that are known to cause `lostQuorum`. */
	readonly quorumFaults: readonly string[];
	/** How many of the active faults are known to be causes. */
	readonly blame: "none" | "some" | "all";
	/** As the side column lists them. */
	readonly faultCount: number;
	/** A clause: "a leader needs 3 of the 5 servers". */
	readonly lostQuorum: string | null;
	/** Clauses about what else is wrong with the service, the most telling first. */
	readonly concerns: readonly string[];
	/** What the service's view concludes, unless that is a concern. */
	readonly conclusion: string | null;
	/** Only in a lab whose user sits at a terminal. `reaction` is a clause that can follow `faults`. */
	readonly user: (Omit<Experience, "reaction"> & { readonly reaction: string | null }) | null;
	/** In order of time. */
	readonly failedChecks: readonly FailedCheck[];
	/** Null before the end of the run. `passed` needs at least one check, and none that failed or is undecided. */
	readonly ending: "passed" | "finished" | null;
	/** What there is to explain, also from the past; null if there is nothing. */
	readonly symptoms: Symptoms | null;
}

/** What is known of the displayed time, besides the work. */
interface Circumstances {
	readonly reason?: Reason | undefined;
	readonly lostQuorum?: LostQuorum | undefined;
	/** No work that began after one of the active faults has been served. */
	readonly hasUntestedFault?: boolean;
	readonly isRepaired?: boolean;
}

/** An invariant, or a limit such as "at most one server is active". */
function isSafetyCheck(expression: string, plan: Plan): boolean {
	const check = tryParseCheck(expression, plan);
	if (check?.subject.kind === "nodes") return check.operator === "<=" || check.operator === "<";
	return check?.subject.kind === "invariant";
}

function failedChecksOf({ plan, snapshot, health }: SituationInput): readonly FailedCheck[] {
	return (snapshot?.checks ?? [])
		.filter(({ result }) => result === "failed")
		.map(({ id, ...result }) => ({
			id,
			happened: failureText(result, plan, serviceProfiles),
			label: checkLabel({ shows: checkDescription(id, plan.checks), expression: result.expression }),
			isSafety: isSafetyCheck(result.expression, plan),
			atUs: health.checkFailures.find((failure) => failure.id === id)?.atUs ?? null,
		}))
		.sort((a, b) => (a.atUs ?? Number.MAX_SAFE_INTEGER) - (b.atUs ?? Number.MAX_SAFE_INTEGER));
}

/** Full disks still let the user read. */
const urgencyOf = ({ hasOwnCause, lacksSpace }: LostQuorum): number => (hasOwnCause ? 1 : lacksSpace ? -1 : 0);

/** Whether all faults have ended, or a lost quorum has returned, since the user typed the command of the outage. */
function isRepairedAt(health: Health, atUs: number, { hasFaults }: { readonly hasFaults: boolean }): boolean {
	const { aborted } = health.experience ?? {};
	const outage = health.outages.find((candidate) => isActiveAt(candidate, atUs));
	if (!aborted || outage === undefined || aborted.endUs < outage.fromUs) return false;
	if (health.work.rows.some(({ overdueCount }) => overdueCount > 0)) return false;
	const obstacles = hasFaults ? health.lostQuorums : [...health.lostQuorums, ...health.faults];
	return obstacles.some(({ endUs }) => endUs !== null && aborted.fromUs < endUs && endUs <= atUs);
}

function circumstancesOf({ plan, snapshot, health, account, conclusion }: SituationInput): Circumstances {
	if (snapshot === null || account !== "current") return {};
	const { virtualUs: atUs, events } = snapshot.view;
	// A node that is starting again has been repaired. A request, such as a crowd's new rate, never gets a period.
	const view = withoutClosingPause(snapshot.view, health.faults, plan);
	const faults = activeFaultsOf(view, plan).filter(({ kind }) => kind !== "restart" && kind !== "ask");
	const hasUnreadEvents = health.eventCount < events;
	const reason = health.reasons.find((each) => !each.isShortage && isActiveAt(each, atUs));
	const [lostQuorum] = health.lostQuorums
		.filter((period) => isActiveAt(period, atUs))
		.sort((a, b) => urgencyOf(b) - urgencyOf(a));
	const canRetry = reason === undefined && lostQuorum === undefined && !conclusion?.isProblem && atUs < plan.untilUs;
	return {
		reason,
		lostQuorum,
		isRepaired: canRetry && isRepairedAt(health, atUs, { hasFaults: faults.length > 0 }),
		hasUntestedFault: groupFaults(faults, health.faults, atUs).some(({ period, active }) =>
			period === null ? hasUnreadEvents && active[0]?.repair !== null : (period.servedUs ?? Infinity) > atUs,
		),
	};
}

/** "Working" needs served work that is recent, and newer than the active faults and reasons. */
function weighEvidence(health: Health, atUs: number, circumstances: Circumstances): Verdict {
	const { reason, lostQuorum, hasUntestedFault, isRepaired } = circumstances;
	const { start, lastServedUs, experience } = health;
	const isUntested =
		hasUntestedFault || lastServedUs === null || (reason !== undefined && reason.fromUs > lastServedUs);
	const isIdle = health.lulls.some((lull) => isActiveAt(lull, atUs));
	const outage = health.outages.find((candidate) => isActiveAt(candidate, atUs));
	// Processes can advance while their user is cut off, and what the user has noticed says more than a quorum.
	const isBlocked = experience === undefined ? isUntested || isIdle : outage === undefined || outage.noticedUs > atUs;
	if (lostQuorum?.isTotal && (isBlocked || lostQuorum.hasOwnCause)) return { kind: "blocked" };
	if (outage !== undefined) return isRepaired ? { kind: "repaired" } : { kind: "outage", outage };
	if (start !== null && isActiveAt({ fromUs: 0, ...start }, atUs)) return { kind: "starting", obstacle: start.text };
	const noun = health.work.rows.toSorted((a, b) => b.servedCount - a.servedCount)[0]?.noun;
	if (noun === undefined) return { kind: "unmeasured" };
	// A person may pause for any time between two commands, and one command may compute for any time.
	if (experience !== undefined)
		return { kind: hasUntestedFault || reason !== undefined ? "untested" : "working", noun };
	if (lastServedUs === null) return { kind: "unserved", noun };
	if (isIdle) return { kind: "idle", noun };
	return { kind: isUntested ? "untested" : "working", noun };
}

function verdictOf({ snapshot, health, account }: SituationInput, circumstances: Circumstances): Verdict {
	if (account === "failed") return { kind: "unreadable" };
	if (snapshot === null) return { kind: "checking" };
	if (snapshot.view.events === 0) return { kind: "starting", obstacle: null };
	if (account === "behind") return { kind: "checking" };
	return weighEvidence(health, snapshot.view.virtualUs, circumstances);
}

function endingOf({ snapshot, plan }: SituationInput): Situation["ending"] {
	if (snapshot === null || snapshot.view.virtualUs < plan.untilUs) return null;
	const { checks } = snapshot;
	return checks.length > 0 && checks.every(({ result }) => result === "passed") ? "passed" : "finished";
}

/** @param reason one that keeps the service from working now */
function symptomsOf(
	{ snapshot, health, account }: SituationInput,
	failedChecks: readonly FailedCheck[],
	reason: Reason | undefined,
): Symptoms | null {
	if (snapshot === null) return null;
	const atUs = snapshot.view.virtualUs;
	const checks = failedChecks.map(({ id }) => id);
	const latest = account === "current" ? health.outages.findLast(({ fromUs }) => fromUs <= atUs) : undefined;
	const present = latest !== undefined && isActiveAt(latest, atUs) ? latest : reason;
	if (present !== undefined || checks.length > 0)
		return { checks, outageSinceUs: present?.fromUs ?? null, isOutageOver: false };
	return latest === undefined ? null : { checks, outageSinceUs: latest.fromUs, isOutageOver: true };
}

function userOf(
	{ health, account }: SituationInput,
	ownerOf: (nodes: readonly number[]) => string | null,
): Situation["user"] {
	if (health.experience === undefined || account !== "current") return null;
	const { reaction } = health.experience;
	const owner = reaction?.text.includes(who) ? ownerOf(reaction.nodes) : "";
	return { ...health.experience, reaction: owner === null ? null : (reaction?.text.replace(who, () => owner) ?? null) };
}

function blameOf({ plan, health, blamed = [] }: SituationInput, view: StateSnapshot["view"]): Situation["blame"] {
	if (blamed.length === 0) return "none";
	const periods = new Set(blamed.flatMap((fault) => periodsOf(fault, health.faults, plan)));
	const faults = activeFaultsOf(withoutClosingPause(view, health.faults, plan), plan);
	const verdicts = groupFaults(faults, health.faults, view.virtualUs).map(
		({ period }) => !!period && periods.has(period),
	);
	return !verdicts.includes(true) ? "none" : verdicts.includes(false) ? "some" : "all";
}

export function assessSituation(input: SituationInput): Situation {
	const { snapshot, plan, health, conclusion } = input;
	// A hidden fault may show only in the work. A reason or a conclusion could give away its node or its time.
	const isSecret = plan.hiddenFaults !== undefined;
	const circumstances = isSecret ? {} : circumstancesOf(input);
	const { reason, lostQuorum } = circumstances;
	const verdict = verdictOf(input, circumstances);
	const failedChecks = failedChecksOf(input);
	const isHindered = verdict.kind !== "working" && verdict.kind !== "starting";
	const symptoms = symptomsOf(input, failedChecks, isHindered ? reason : undefined);
	const measured = { verdict, failedChecks, ending: endingOf(input), symptoms };
	if (isSecret || snapshot === null)
		return {
			...measured,
			faults: [],
			quorumFaults: [],
			blame: "none",
			faultCount: 0,
			lostQuorum: null,
			concerns: [],
			conclusion: null,
			user: null,
		};
	const problem = conclusion?.isProblem ? conclusion.text : undefined;
	const lab = { plan, groups: outlineLab(plan, captionsByName).groups };
	// A row can fold several like faults, which the drawing shows one by one.
	const rows = listFaultRows(snapshot.view, health.faults, plan);
	const isClosing = isInClosingPause(snapshot.view, health.faults, plan);
	const goodNews = conclusion?.isProblem ? null : (conclusion?.text ?? null);
	return {
		...measured,
		faults: summariseFaults(withoutClosingPause(snapshot.view, health.faults, plan), lab),
		quorumFaults: lostQuorum === undefined ? [] : summariseQuorumFaults(lostQuorum, snapshot.view, lab),
		blame: blameOf(input, snapshot.view),
		faultCount: singleFaults(rows).filter(({ kind }) => kind !== "restart").length,
		lostQuorum: lostQuorum?.text ?? null,
		concerns: [problem, reason?.text, health.unhandled].filter((clause) => clause !== undefined),
		conclusion: isClosing ? strings.runStatus.closingPause : goodNews,
		user: userOf(input, (nodes) => possessiveOf(nodes, snapshot.view, lab)),
	};
}
