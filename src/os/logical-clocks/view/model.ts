/**
 * View model for clocks: each clock's actual error against simulation time (which nodes cannot read), its claimed error
 * bound, and the timestamps of each write. Pure.
 */

import { isConfigMap } from "../../../shared/lab/settings.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";
import {
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { clockSet, comparisonDefaults, timeServed } from "../../time-sync/fact-names.ts";
import { noteKept, noteWritten } from "../fact-names.ts";

export const clockFacts = [clockSet, timeServed, noteWritten, noteKept];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster" | "skewsUs">;

/** A clock synchronised with a time server. Errors are relative to simulation time; positive means ahead. */
export interface SyncedClock extends Member {
	readonly isServer: boolean;
	/** Present error of the uncorrected wall clock; null if unknown. */
	readonly wallErrorUs: number | null;
	/** Present error of the corrected clock, as in the node's label. */
	readonly errorUs: number | null;
	readonly isSet: boolean;
	/** By how much the lab lets two clocks differ; null until that applies to this clock. */
	readonly limitUs: number | null;
	/** Offset from the server's clock at the last synchronisation. */
	readonly serverOffsetUs: number | null;
	/** Claimed bound on that offset; null if unknown. */
	readonly boundUs: number | null;
	readonly roundTripUs: number;
	readonly minDelayUs: number;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

type SyncInput = ModelInput & Pick<ViewProps, "atUs">;

/** Mirrors the invariant `time.skewLimited`: a clock counts once its node has run for the settling time, set or not. */
function currentLimitUs({ plan, cluster, atUs }: SyncInput, { node, isAlive }: Member): number | null {
	const config = plan.nodes[node]?.services.find(({ service }) => service === "time-sync")?.config ?? null;
	const settings = { ...comparisonDefaults, ...(isConfigMap(config) && config) };
	const settleUs = tryParseDurationUs(String(settings.settle));
	const uptimeUs = atUs - (cluster?.nodes[node]?.restartedUs ?? 0);
	if (!isAlive || settleUs === undefined || uptimeUs < settleUs) return null;
	return tryParseDurationUs(String(settings.limit)) ?? null;
}

export function readSyncedClocks(props: SyncInput): readonly SyncedClock[] {
	const synced = latestByNode(selectMemoryFacts(props, clockSet));
	const served = latestByNode(selectFacts(props, timeServed));
	const members = listMembers(props, "time-sync");
	const reference = members[0] === undefined ? undefined : (served.get(members[0].node) ?? synced.get(members[0].node));
	const serverErrorUs = reference === undefined ? null : clockErrorUs(reference);
	return members.map((member, position): SyncedClock => {
		const isServer = position === 0;
		const entry = synced.get(member.node) ?? (isServer ? reference : undefined);
		const errorThenUs = entry === undefined ? null : clockErrorUs(entry);
		const adjustment = synced.get(member.node)?.value;
		const correctionUs = adjustment?.correctionUs ?? 0;
		const skewUs = props.skewsUs?.[member.node];
		const errorUs = skewUs === undefined ? errorThenUs : skewUs + correctionUs;
		return {
			...member,
			isServer,
			errorUs,
			wallErrorUs: errorUs === null ? null : errorUs - correctionUs,
			isSet: adjustment !== undefined,
			limitUs: currentLimitUs(props, member),
			serverOffsetUs: errorThenUs === null || serverErrorUs === null || isServer ? null : errorThenUs - serverErrorUs,
			boundUs: adjustment === undefined || adjustment.boundUs < 0 ? null : adjustment.boundUs,
			roundTripUs: adjustment?.roundTripUs ?? 0,
			minDelayUs: adjustment?.minDelayUs ?? 0,
			eventIndex: entry?.index ?? -1,
		};
	});
}

function clockErrorUs({ value, atUs }: TypedEntry<typeof clockSet> | TypedEntry<typeof timeServed>): number {
	return (typeof value === "number" ? value : value.timeUs) - atUs;
}

/**
 * Mirrors the invariant `time.boundKept`: allows for rounding to microseconds and 500 ppm of drift during the round
 * trip.
 */
export function isWithinBound({
	serverOffsetUs,
	boundUs,
	roundTripUs,
}: Pick<SyncedClock, "serverOffsetUs" | "boundUs" | "roundTripUs">): boolean {
	return (
		serverOffsetUs === null ||
		boundUs === null ||
		Math.abs(serverOffsetUs) <= boundUs + 2 + Math.ceil(roundTripUs / 2_000)
	);
}

export interface ClockGap {
	readonly ahead: string;
	readonly behind: string;
	readonly gapUs: number;
	readonly limitUs: number;
}

/** The two settled clocks that are furthest apart now; null unless that is more than the lab allows. */
export function findExcessiveGap(clocks: readonly SyncedClock[]): ClockGap | null {
	const settled = clocks
		.flatMap(({ name, limitUs, errorUs }) => (limitUs !== null && errorUs !== null ? { name, errorUs, limitUs } : []))
		.sort((a, b) => a.errorUs - b.errorUs);
	const slowest = settled[0];
	const fastest = settled.at(-1);
	if (slowest === undefined || fastest === undefined) return null;
	const gapUs = fastest.errorUs - slowest.errorUs;
	const limitUs = Math.max(slowest.limitUs, fastest.limitUs);
	return gapUs > limitUs ? { ahead: fastest.name, behind: slowest.name, gapUs, limitUs } : null;
}

/** How many clocks other than the server's there are, have been set, and have an error bound that can be checked. */
export function countClocks(clocks: readonly SyncedClock[]): {
	readonly total: number;
	readonly set: number;
	readonly bounded: number;
} {
	const clients = clocks.filter(({ isServer }) => !isServer);
	return {
		total: clients.length,
		set: clients.filter(({ isSet }) => isSet).length,
		bounded: clients.filter(({ boundUs, serverOffsetUs }) => boundUs !== null && serverOffsetUs !== null).length,
	};
}

/** A write to the shared note. */
export interface NoteWrite {
	readonly id: string;
	readonly writer: string;
	readonly text: string;
	readonly atUs: number;
	readonly wallUs: number;
	readonly lamport: number;
	readonly hybridUs: number;
	readonly hybridCount: number;
	readonly vector: readonly number[];
	/** Texts of causally earlier writes that wrongly won over this one. */
	readonly lostTo: readonly string[];
	readonly eventIndex: number;
	/** Indexes of the events that discarded this write. */
	readonly discardEventIndexes: readonly number[];
}

/** Oldest first, by simulation time. */
export function readNoteWrites(props: ModelInput): readonly NoteWrite[] {
	const writes = new Map(selectFacts(props, noteWritten).map((entry) => [String(entry.value.id), entry]));
	const winnersByLoser = new Map<string, Map<string, number>>();
	for (const resolution of selectFacts(props, noteKept)) {
		const winner = writes.get(String(resolution.value.winner));
		const loser = writes.get(String(resolution.value.loser));
		if (winner === undefined || loser === undefined || !happenedBefore(winner, loser)) continue;
		const id = String(loser.value.id);
		winnersByLoser.set(id, (winnersByLoser.get(id) ?? new Map()).set(winner.value.text, resolution.index));
	}
	return [...writes].map(([id, { node, value, atUs, index: eventIndex }]): NoteWrite => {
		const [hybridUs, hybridCount] = value.hybrid;
		return {
			id,
			writer: props.plan.nodes[node]?.name ?? "",
			text: value.text,
			atUs,
			wallUs: value.wallUs,
			lamport: value.lamport,
			hybridUs,
			hybridCount,
			vector: value.vector,
			lostTo: [...(winnersByLoser.get(id)?.keys() ?? [])],
			eventIndex,
			discardEventIndexes: [...(winnersByLoser.get(id)?.values() ?? [])],
		};
	});
}

type NoteEntry = TypedEntry<typeof noteWritten>;

/** Whether `a` happened before `b`, by vector clock. */
function happenedBefore(a: NoteEntry, b: NoteEntry): boolean {
	const [writer, sequence] = a.value.id;
	return a !== b && (b.value.vector[writer] ?? 0) >= sequence;
}

/** A writer's wall clock, and its logical clocks as of its last write. */
export interface LogicalClock extends Member {
	/** Null before its first write. */
	readonly lastWrite: NoteWrite | null;
	/** Present error of its wall clock; null if unknown. */
	readonly wallErrorUs: number | null;
}

export function readLogicalClocks(props: ModelInput, notes: readonly NoteWrite[]): readonly LogicalClock[] {
	return listMembers(props, "logical-clocks").map((member): LogicalClock => {
		const lastWrite = notes.findLast(({ writer }) => writer === member.name) ?? null;
		const errorThenUs = lastWrite === null ? null : lastWrite.wallUs - lastWrite.atUs;
		return { ...member, lastWrite, wallErrorUs: props.skewsUs?.[member.node] ?? errorThenUs };
	});
}

const dialPeriodsUs = [10_000, 100_000, 1_000_000, 10_000_000, 60_000_000, 3_600_000_000] as const;

/** Dial period: the shortest one that keeps the largest error within a third of a turn. */
export function chooseDialPeriodUs(errorsUs: readonly number[]): number {
	const largest = errorsUs.reduce((max, errorUs) => Math.max(max, Math.abs(errorUs)), 0);
	return dialPeriodsUs.find((periodUs) => largest <= periodUs / 3) ?? 43_200_000_000;
}

/** Degrees clockwise from the top. */
export function handDegrees(timeUs: number, periodUs: number): number {
	const degrees = ((timeUs % periodUs) / periodUs) * 360;
	return Math.round((degrees < 0 ? degrees + 360 : degrees) * 10) / 10;
}
