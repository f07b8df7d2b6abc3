/**
 * The one model of a run's health: when users were not served, and which faults lasted how long. The status sentence,
 * the time bar, `quorate why`, the summary and the report all read it. The periods cover the whole log. Counts, also
 * those in texts, are as of the time that was asked for. Plain data.
 */

import type { CommandOwner } from "../command/command-owners.ts";
import type { Clause, Experience, QuorumNeed } from "../narration/narration.ts";

export interface Period {
	readonly fromUs: number;
	/** Exclusive. Null if it lasts to the end of the log. */
	readonly endUs: number | null;
}

export interface Noun {
	readonly one: string;
	readonly many: string;
}

/** A period in which some work failed or was late; see work-rule.ts. */
export interface Outage extends Period {
	/** When the log first showed it: the first failure, or the time at which a wait became overdue. */
	readonly noticedUs: number;
	readonly state: (typeof outageStates)[number];
	/** What users notice, as a clause without counts or nodes: "some visits are failing". */
	readonly symptom: string;
	/** The latest time at which a unit failed or was overdue. */
	readonly lastBadUs: number;
	/** The measurement, as a clause: "0 of 12 requests for cart-1 were served". */
	readonly counts: string;
	/** The measurement with its reasons: "there was no leader, and 6 of 40 requests failed". */
	readonly text: string;
}

export const outageStates = ["partlyWorking", "notWorking"] as const;

/** Why a service cannot serve. It is shown beside the measurement, and begins and ends no outage. */
export interface Reason extends Period, Clause {
	/** The same for the same reason in all runs of a lab. */
	readonly id: string;
}

/**
 * A period in which a service has too few nodes in reach to decide anything. It follows from the faults, so it is known
 * before any work is late. Unlike a reason, it is not explained by `quorate why`, and not listed in reports.
 */
export interface LostQuorum extends Period, QuorumNeed {}

/** The faults of one kind that one command gave, or a single one that no command gave. */
export interface FaultPeriod {
	readonly atUs: number;
	/** Log index of its first event. */
	readonly index: number;
	/** When the last of its targets was repaired; `atUs` if nothing lasts, as after a disk wipe. Null if it is active. */
	readonly endUs: number | null;
	readonly owner: CommandOwner | null;
	/** The logged command; empty if there is none. */
	readonly line: string;
	/** The kind of its events. */
	readonly kind: string;
	/** "web-3 crashed" */
	readonly text: string;
	/** For use within a sentence: "the crash of web-3", "the partition". */
	readonly name: string;
	/** See fault-slots.ts. */
	readonly slots: readonly string[];
	/** What it did by itself, as clauses. */
	readonly effects: readonly string[];
	/** When the first unit of work that began after it was served; null if none was. */
	readonly servedUs: number | null;
}

/** Units of work from the start of the run. */
export interface WorkCounts {
	readonly servedCount: number;
	/** Those of `servedCount` that were late. */
	readonly lateCount: number;
	readonly failedCount: number;
	readonly waitingCount: number;
	/** Those of `waitingCount` that are late. */
	readonly overdueCount: number;
	readonly voidCount: number;
	/** Those of `voidCount` that had been late, as when their user crashed while waiting. */
	readonly abandonedCount: number;
}

export interface WorkTotal extends WorkCounts {
	readonly noun: Noun;
	/** A clause: "118 of 120 requests were served". */
	readonly text: string;
	/** See `WorkKind`. Only in the totals of a whole run. */
	readonly isLasting?: true;
}

/** The length of the series of a `WorkRow`. */
export const stepsMax = 60;

/** All work of one kind, or the part of it that has a troubled key. */
export interface WorkRow extends WorkTotal {
	/** Null in the row of the whole kind. */
	readonly key: string | null;
	/** "requests", "requests for cart-1" */
	readonly label: string;
	/** By step from time 0: the units that ended in it, and those that waited at its end. */
	readonly served: readonly number[];
	readonly failed: readonly number[];
	readonly waiting: readonly number[];
}

/** A check whose failure has an exact time. */
export interface CheckFailure {
	readonly id: string;
	readonly atUs: number;
}

export interface Health {
	/** The number of events that were read. */
	readonly eventCount: number;
	/** Disjoint, and in order of their beginning, like all these lists. */
	readonly outages: readonly Outage[];
	/** These can overlap. */
	readonly reasons: readonly Reason[];
	readonly lostQuorums: readonly LostQuorum[];
	/** The time before the services first served, with a clause about what they lacked; null if they served at once. */
	readonly start: { readonly text: string; readonly endUs: number | null } | null;
	/** The periods in which the latest success is too old to show that the cluster works. */
	readonly lulls: readonly Period[];
	readonly faults: readonly FaultPeriod[];
	/** Only the kinds of work that have begun, each followed by its troubled keys. */
	readonly work: { readonly stepUs: number; readonly rows: readonly WorkRow[] };
	/** When work was last served; null if none was. */
	readonly lastServedUs: number | null;
	readonly checkFailures: readonly CheckFailure[];
	/** A clause about the first message that its node had no handler for: "no service on db-1 answers http.request". */
	readonly unhandled?: string | undefined;
	/** As of the time that was asked for. Only a lab whose work comes from a person at a terminal has one. */
	readonly experience?: Experience | undefined;
}

export const unknownHealth: Health = {
	eventCount: 0,
	outages: [],
	reasons: [],
	lostQuorums: [],
	start: null,
	lulls: [],
	faults: [],
	work: { stepUs: 1, rows: [] },
	lastServedUs: null,
	checkFailures: [],
};

export function isActiveAt({ fromUs, endUs }: Period, atUs: number): boolean {
	return fromUs <= atUs && (endUs === null || atUs < endUs);
}
