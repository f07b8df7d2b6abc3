/** View model for Raft: each server's role, vote, log tail, commit index and replication progress. Pure. */
import {
	entriesAppended,
	entriesCommitted,
	followersProgress,
	leaderSilent,
	logRecovered,
	serverState,
	snapshotInstalled,
} from "../../../os/raft/fact-names.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { latestByNode, selectFacts } from "../parts/members.ts";
import { readList, readNumber, readNumbers, readString, readStrings, type TypedEntry } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const raftFacts = [
	serverState,
	followersProgress,
	leaderSilent,
	logRecovered,
	entriesAppended,
	snapshotInstalled,
	entriesCommitted,
] as const;

/** The leader's matchIndex and nextIndex for a follower. */
export interface FollowerProgress {
	readonly match: number;
	readonly next: number;
	/** Index of the source event. */
	readonly eventIndex: number;
}

export interface ServerRow {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** Empty while the server is starting or down. */
	readonly role: string;
	readonly term: number;
	readonly votedFor: string;
	readonly leader: string;
	readonly voteCount: number;
	readonly quorum: number;
	/** Index of the last entry on disk. */
	readonly lastIndex: number;
	/** Number of entries behind the longest log. */
	readonly entriesBehind: number;
	/** Terms of the log tail, ending at `lastIndex`. Older entries are not published. */
	readonly terms: readonly number[];
	/** 0 if nothing is committed or after a crash. */
	readonly commitIndex: number;
	/** Time until the election timeout; null for a leader or while heartbeats arrive. */
	readonly electionInUs: number | null;
	/** Full length of the election timeout. */
	readonly electionTimeoutUs: number;
	/** The leader's progress for this server; null if no leader tracks it. */
	readonly progress: FollowerProgress | null;
	/** Indexes of the source events, or -1. `silence` is the event that reported missing heartbeats. */
	readonly eventIndexes: {
		readonly role: number;
		readonly log: number;
		readonly commit: number;
		readonly silence: number;
	};
}

/** One server's latest fact of each kind. */
interface ServerFacts {
	readonly state: TypedEntry<typeof serverState> | undefined;
	readonly progress: TypedEntry<typeof followersProgress> | undefined;
	readonly silence: TypedEntry<typeof leaderSilent> | undefined;
	readonly recovered: TypedEntry<typeof logRecovered> | undefined;
	readonly appended: TypedEntry<typeof entriesAppended> | undefined;
	readonly installed: TypedEntry<typeof snapshotInstalled> | undefined;
	readonly committed: TypedEntry<typeof entriesCommitted> | undefined;
}

interface ModelInput extends Pick<ViewProps, "plan" | "atUs" | "facts" | "statusOf" | "nameOf"> {}

/** One row per server, in plan order. */
export function readServerRows(props: ModelInput): readonly ServerRow[] {
	const { plan, atUs, statusOf } = props;
	const serverFacts = factsByNode(props);
	const rows = [...serverFacts].map(([node, facts]) => buildRow(plan, node, facts, { atUs, status: statusOf(node) }));
	const progress = progressByFollower(rows, serverFacts);
	const longest = Math.max(0, ...rows.map(({ lastIndex }) => lastIndex));
	return rows.map(
		(row): ServerRow => ({ ...row, entriesBehind: longest - row.lastIndex, progress: progress.get(row.name) ?? null }),
	);
}

function factsByNode(props: ModelInput): ReadonlyMap<number, ServerFacts> {
	const state = latestByNode(selectFacts(props, serverState));
	const progress = latestByNode(selectFacts(props, followersProgress));
	const silence = latestByNode(selectFacts(props, leaderSilent));
	const recovered = latestByNode(selectFacts(props, logRecovered));
	const appended = latestByNode(selectFacts(props, entriesAppended));
	const installed = latestByNode(selectFacts(props, snapshotInstalled));
	const committed = latestByNode(selectFacts(props, entriesCommitted));
	const nodes = [...new Set(props.facts.map(({ node }) => node))].sort((a, b) => a - b);
	return new Map(
		nodes.map((node) => [
			node,
			{
				state: state.get(node),
				progress: progress.get(node),
				silence: silence.get(node),
				recovered: recovered.get(node),
				appended: appended.get(node),
				installed: installed.get(node),
				committed: committed.get(node),
			},
		]),
	);
}

function buildRow(
	plan: Plan,
	node: number,
	facts: ServerFacts,
	{ atUs, status }: { readonly atUs: number; readonly status: ServerRow["status"] },
): ServerRow {
	const { state, silence, committed, installed } = facts;
	const { lastIndex, terms, eventIndex } = readLogTail(facts);
	const recoveredIndex = facts.recovered?.index ?? -1;
	const isUp = status === "up" || status === "paused";
	const committedIndex =
		committed !== undefined && committed.index > recoveredIndex ? readNumber(committed.value, "index") : 0;
	return {
		node,
		name: plan.nodes[node]?.name ?? "",
		status,
		role: state === undefined || state.index < recoveredIndex || !isUp ? "" : readString(state.value, "role"),
		term: readNumber(state?.value, "term"),
		votedFor: readString(state?.value, "vote"),
		leader: readString(state?.value, "leader"),
		voteCount: readStrings(state?.value, "votes").length,
		quorum: readNumber(state?.value, "quorum"),
		lastIndex,
		entriesBehind: 0,
		terms,
		commitIndex: isUp
			? Math.max(committedIndex, installed === undefined ? 0 : readNumber(installed.value, "index"))
			: 0,
		electionInUs: status === "up" ? timeUntilElectionUs(silence, recoveredIndex, atUs) : null,
		electionTimeoutUs: readNumber(silence?.value, "inUs"),
		progress: null,
		eventIndexes: {
			role: state?.index ?? -1,
			log: eventIndex,
			commit: !isUp ? -1 : Math.max(committedIndex > 0 ? (committed?.index ?? -1) : -1, installed?.index ?? -1),
			silence: silence?.index ?? -1,
		},
	};
}

function timeUntilElectionUs(silence: ServerFacts["silence"], recoveredIndex: number, atUs: number): number | null {
	if (silence === undefined || silence.index < recoveredIndex) return null;
	return Math.max(0, silence.atUs + readNumber(silence.value, "inUs") - atUs);
}

/** The log tail from the latest recovery, append or snapshot installation. */
function readLogTail({ recovered, appended, installed }: ServerFacts): {
	readonly lastIndex: number;
	readonly terms: readonly number[];
	readonly eventIndex: number;
} {
	const [latest] = [recovered, appended, installed]
		.filter((entry) => entry !== undefined)
		.sort((a, b) => b.index - a.index);
	if (latest === undefined) return { lastIndex: 0, terms: [], eventIndex: -1 };
	const entryTerms = readList(latest.value, "links").map((link) =>
		Array.isArray(link) && typeof link[0] === "number" ? link[0] : 0,
	);
	if (latest === appended)
		return {
			lastIndex: readNumber(appended.value, "after") + entryTerms.length,
			terms: readNumbers(appended.value, "tail"),
			eventIndex: appended.index,
		};
	return {
		lastIndex: readNumber(latest.value, "index") + entryTerms.length,
		terms: entryTerms,
		eventIndex: latest.index,
	};
}

/** The current leader's progress per follower name. */
function progressByFollower(
	rows: readonly ServerRow[],
	serverFacts: ReadonlyMap<number, ServerFacts>,
): ReadonlyMap<string, FollowerProgress> {
	const leader = findLeader(rows);
	const progress = leader === undefined ? undefined : serverFacts.get(leader.node)?.progress;
	const followers = readList(progress?.value, "followers");
	return new Map(
		followers.flatMap((follower): [string, FollowerProgress][] => {
			if (!Array.isArray(follower)) return [];
			const [name, match, next] = follower;
			return typeof name === "string" && typeof match === "number" && typeof next === "number"
				? [[name, { match, next, eventIndex: progress?.index ?? -1 }]]
				: [];
		}),
	);
}

/** The leader with the highest term. */
export function findLeader(rows: readonly ServerRow[]): ServerRow | undefined {
	return rows.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
}
