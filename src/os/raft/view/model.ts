/** View model for Raft: each server's role, vote, log tail, commit index and replication progress. Pure. */

import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import {
	isInMemory,
	isWipedSince,
	latestByNode,
	listMembers,
	selectFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { countVotesInReach, type Electorate } from "../electorate.ts";
import {
	entriesAppended,
	entriesCommitted,
	followersProgress,
	leaderElected,
	leaderSilent,
	logRecovered,
	serverState,
	snapshotInstalled,
} from "../fact-names.ts";
import { findNoVoteReason, isDegraded, type NoVoteReason, readPublishedVotes } from "./voters.ts";

export const raftFacts = [
	serverState,
	followersProgress,
	leaderElected,
	leaderSilent,
	logRecovered,
	entriesAppended,
	snapshotInstalled,
	entriesCommitted,
] as const;

/** The leader's matchIndex and nextIndex for a follower; null if the published value is out of date. */
export interface FollowerProgress {
	readonly match: number | null;
	readonly next: number | null;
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
	/** Names of the servers that voted for this one, if it is a candidate or leader. */
	readonly voters: readonly string[];
	/** It considers itself the leader, but another server knows of a leader in a later term. */
	readonly isOldLeader: boolean;
	/** It is not running, and led the latest term that has had a leader. */
	readonly wasLeader: boolean;
	readonly quorum: number;
	/** Null if it has a vote. */
	readonly noVoteReason: NoVoteReason | null;
	/** Otherwise an operator may have changed the members, which no fact shows. */
	readonly isVoteCertain: boolean;
	/** The servers that are up and can exchange messages with it, itself included. */
	readonly reachedNodes: readonly number[];
	/** Number of voters among `reachedNodes`; 0 unless it is up. */
	readonly votesInReach: number;
	/** A fault slows it or one of its links, or makes the link lossy. */
	readonly isDegraded: boolean;
	/** Index of the last entry on disk. */
	readonly lastIndex: number;
	/** Number of entries behind the longest log. */
	readonly entriesBehind: number;
	/** Terms of the log tail, ending at `lastIndex`. Older entries are not published. */
	readonly terms: readonly number[];
	/** 0 if nothing is committed or after a crash. */
	readonly commitIndex: number;
	/** Index of the last entry in this log that is committed, whether or not this server knows it. */
	readonly lastCommitted: number;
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

interface ModelInput extends Pick<ViewProps, "plan" | "atUs" | "facts" | "statusOf" | "nameOf" | "cluster"> {}

/** One row per server, in plan order. */
export function readServerRows(props: ModelInput): readonly ServerRow[] {
	const serverFacts = factsByNode(props);
	const nodes = [...serverFacts.keys()];
	const upNodes = nodes.filter((node) => props.statusOf(node) === "up");
	const isSeparated = findSeparations(props);
	// Servers that are down count too: the crash of its successor does not make an old leader current again.
	const latestLedTerm = Math.max(
		0,
		...[...serverFacts.values()].map(({ state }) => (state?.value.leader == null ? 0 : state.value.term)),
	);
	// No server's state names a later leader once that one has stepped down, and its followers are candidates.
	const latestLeader = selectFacts(props, leaderElected).at(-1)?.node;
	const publishedVotes = readPublishedVotes(props);
	const built = [...serverFacts].map(([node, facts]) => buildRow(props, node, facts));
	const provenVoters = findProvenVoters(props, built, serverFacts);
	const rows = built.map((row): ServerRow => {
		const { node } = row;
		const derived = provenVoters.includes(row) ? null : row.noVoteReason;
		const published = publishedVotes.get(node);
		return {
			...row,
			noVoteReason: published === undefined ? derived : published,
			isVoteCertain: published !== undefined,
			isOldLeader: row.role === "leader" && row.term < latestLedTerm,
			wasLeader: row.role === "" && serverFacts.get(node)?.state?.value.role === "leader" && node === latestLeader,
			reachedNodes: upNodes.filter((other) => !isSeparated(node, other)),
			isDegraded: isDegraded(props, node, nodes),
		};
	});
	const electorate: Electorate<ServerRow> = {
		voters: rows.filter(({ noVoteReason }) => noVoteReason === null),
		canAnswer: ({ from, to }) => from.reachedNodes.includes(to.node),
	};
	const leader = findLeader(rows);
	const longest = Math.max(0, ...rows.map(({ lastIndex }) => lastIndex));
	return rows.map(
		(row): ServerRow => ({
			...row,
			votesInReach: row.status === "up" ? countVotesInReach(electorate, row) : 0,
			entriesBehind: longest - row.lastIndex,
			lastCommitted: findLastCommitted(row, rows, serverFacts),
			progress: leader === undefined ? null : progressOf(row, leader, serverFacts.get(leader.node)?.progress),
		}),
	);
}

/** The servers that seem to have no vote, although a leader could not have made its latest commit without them. */
function findProvenVoters(
	props: ModelInput,
	rows: readonly ServerRow[],
	serverFacts: ReadonlyMap<number, ServerFacts>,
): readonly ServerRow[] {
	const leader = rows.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
	const commit = leader && serverFacts.get(leader.node)?.committed;
	// A later wipe may have destroyed a copy that had counted.
	if (!leader || !commit || rows.some(({ node }) => isWipedSince(props, { node, atUs: commit.atUs }))) return [];
	const holders = rows.filter(({ lastIndex }) => lastIndex >= commit.value.index);
	return holders.length === leader.quorum ? holders : [];
}

function factsByNode(props: ModelInput): ReadonlyMap<number, ServerFacts> {
	const state = latestByNode(selectFacts(props, serverState));
	const progress = latestByNode(selectFacts(props, followersProgress));
	const silence = latestByNode(selectFacts(props, leaderSilent));
	const recovered = latestByNode(selectFacts(props, logRecovered));
	const appended = latestByNode(selectFacts(props, entriesAppended));
	const installed = latestByNode(selectFacts(props, snapshotInstalled));
	const committed = latestByNode(selectFacts(props, entriesCommitted));
	const publishers = [state, progress, silence, recovered, appended, installed, committed].flatMap((facts) => [
		...facts.keys(),
	]);
	// A server that crashed before it published anything still counts.
	const members = publishers.length === 0 ? [] : listMembers(props, "store").map(({ node }) => node);
	const nodes = [...new Set([...publishers, ...members])].sort((a, b) => a - b);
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

function buildRow(props: ModelInput, node: number, facts: ServerFacts): ServerRow {
	const { plan, atUs } = props;
	const { state, installed } = facts;
	const status = props.statusOf(node);
	const isUp = status === "up" || status === "paused";
	const isLogWiped =
		!isUp && [facts.recovered, facts.appended, installed].every((fact) => !fact || isWipedSince(props, fact));
	const { lastIndex, terms, eventIndex } = isLogWiped ? emptyLog : readLogTail(facts);
	// A server is up before it has recovered its log, and by then has lost its role, its timer and its commit index.
	const ifCurrent = <Entry extends FactEntry>(entry: Entry | undefined): Entry | undefined =>
		entry !== undefined && entry.index > (facts.recovered?.index ?? -1) && isInMemory(props, entry) ? entry : undefined;
	const currentState = ifCurrent(state)?.value;
	const silence = ifCurrent(facts.silence);
	const committed = ifCurrent(facts.committed);
	const committedIndex = committed?.value.index ?? 0;
	const hasVoted = currentState !== undefined && (currentState.role !== "follower" || currentState.vote !== null);
	return {
		node,
		name: plan.nodes[node]?.name ?? "",
		status,
		role: currentState?.role ?? "",
		term: state?.value.term ?? 0,
		votedFor: state?.value.vote ?? "",
		leader: state?.value.leader ?? "",
		voters: state?.value.votes ?? [],
		isOldLeader: false,
		wasLeader: false,
		quorum: state?.value.quorum ?? 0,
		noVoteReason: findNoVoteReason(props, node, hasVoted || silence !== undefined),
		isVoteCertain: false,
		reachedNodes: [],
		votesInReach: 0,
		isDegraded: false,
		lastIndex,
		entriesBehind: 0,
		terms,
		commitIndex: isUp ? Math.max(committedIndex, installed?.value.index ?? 0) : 0,
		lastCommitted: 0,
		electionInUs: status === "up" && silence ? Math.max(0, silence.atUs + silence.value.inUs - atUs) : null,
		electionTimeoutUs: silence?.value.inUs ?? 0,
		progress: null,
		eventIndexes: {
			role: state?.index ?? -1,
			log: eventIndex,
			commit: !isUp ? -1 : Math.max(committedIndex > 0 ? (committed?.index ?? -1) : -1, installed?.index ?? -1),
			silence: silence?.index ?? -1,
		},
	};
}

interface LogTail extends Pick<ServerRow, "lastIndex" | "terms"> {
	readonly eventIndex: number;
}

const emptyLog: LogTail = { lastIndex: 0, terms: [], eventIndex: -1 };

/** The log tail from the latest recovery, append or snapshot installation. */
function readLogTail({ recovered, appended, installed }: ServerFacts): LogTail {
	const eventIndex = Math.max(...[recovered, appended, installed].map((entry) => entry?.index ?? -1));
	if (appended?.index === eventIndex) {
		const { after, links, tail } = appended.value;
		return { lastIndex: after + links.length, terms: tail, eventIndex };
	}
	if (recovered?.index === eventIndex) {
		const { index, links } = recovered.value;
		return { lastIndex: index + links.length, terms: links.map(([term]) => term), eventIndex };
	}
	return { lastIndex: installed?.value.index ?? 0, terms: [], eventIndex };
}

/**
 * The current leader's progress for a follower. The leader publishes it at most once per heartbeat, so an index that
 * later events have overtaken is left out.
 */
function progressOf(
	follower: ServerRow,
	leader: ServerRow,
	progress: ServerFacts["progress"],
): FollowerProgress | null {
	const published = progress?.value.followers.find(([name]) => name === follower.name);
	if (progress === undefined || published === undefined) return null;
	const [, match, next] = published;
	const isMatchStale =
		leader.eventIndexes.commit > progress.index && match < Math.min(leader.commitIndex, follower.lastIndex);
	const isNextStale = follower.eventIndexes.log > progress.index && next <= follower.lastIndex;
	return { match: isMatchStale ? null : match, next: isNextStale ? null : next, eventIndex: progress.index };
}

/** Undefined outside the published tail. */
export function termAt({ terms, lastIndex }: ServerRow, logIndex: number): number | undefined {
	return terms[terms.length - 1 - (lastIndex - logIndex)];
}

/**
 * The last entry of a log that some server has committed. A commit outlasts the crash of the server that knew of it.
 * Two logs with an entry of the same index and term are equal up to it, and the entries of one term are a single
 * leader's, so a committed entry also proves the earlier ones of its term.
 * @source thesis 3.5 (Log Matching)
 */
function findLastCommitted(
	row: ServerRow,
	rows: readonly ServerRow[],
	serverFacts: ReadonlyMap<number, ServerFacts>,
): number {
	const lastCommitOf = ({ node, lastIndex }: ServerRow): number => {
		const { committed, installed } = serverFacts.get(node) ?? {};
		return Math.min(lastIndex, Math.max(committed?.value.index ?? 0, installed?.value.index ?? 0));
	};
	const ownCommit = lastCommitOf(row);
	for (let logIndex = row.lastIndex; logIndex > ownCommit; logIndex--) {
		const term = termAt(row, logIndex);
		if (term === undefined) break;
		const isProvedBy = (other: ServerRow): boolean => {
			const comparedIndex = Math.max(logIndex, other.lastIndex - other.terms.length + 1);
			return comparedIndex <= lastCommitOf(other) && termAt(other, comparedIndex) === term;
		};
		if (rows.some(isProvedBy)) return logIndex;
	}
	return ownCommit;
}

/** The leader of the latest term that has had one; undefined if it is down or has stepped down. */
export function findLeader(rows: readonly ServerRow[]): ServerRow | undefined {
	return rows.find(({ role, isOldLeader }) => role === "leader" && !isOldLeader);
}

/** Whether some server that is up reaches enough voters to be elected and to commit. True before any has started. */
export function hasQuorumInReach(rows: readonly ServerRow[]): boolean {
	const quorum = Math.max(0, ...rows.map((row) => row.quorum));
	return quorum === 0 || rows.some(({ votesInReach }) => votesInReach >= quorum);
}
