/** View model for the replicated log lesson drawing: the term and state of each entry on each server. Pure. */

import { explainLeadership } from "../../../os/raft/view/leadership.ts";
import {
	findLeader,
	hasQuorumInReach,
	raftFacts,
	readServerRows,
	type ServerRow,
} from "../../../os/raft/view/model.ts";
import { listMembers } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

export const logFacts = raftFacts;

export interface LogEntry {
	/** Undefined if a snapshot has replaced the entry. */
	readonly term: number | undefined;
	readonly isCommitted: boolean;
}

export interface LogRow extends Pick<ServerRow, "node" | "name" | "status" | "role" | "isOldLeader" | "votedFor"> {
	/** 0 before the server has started. */
	readonly term: number;
	/** One for each index in `LogModel.logIndexes`; null where this server has no entry. */
	readonly entries: readonly (LogEntry | null)[];
	readonly lastIndex: number;
	readonly lastTerm: number | undefined;
}

export interface LogModel {
	readonly rows: readonly LogRow[];
	readonly logIndexes: readonly number[];
	readonly runningCount: number;
	/** Whether more than half of the servers are running. */
	readonly hasMajority: boolean;
	/** Whether enough of them have a vote and reach each other. */
	readonly hasQuorum: boolean;
	/** Why the leader cannot commit, although other servers might elect one that can. Null without such a leader. */
	readonly leaderObstacle: "paused" | "noMajority" | null;
}

/** @param entriesMax number of entries shown per row */
export function buildLogModel(props: Omit<ViewProps, "command">, entriesMax: number): LogModel {
	const servers = readServerRows(props);
	const longest = Math.max(0, ...servers.map((server) => server.lastIndex));
	const firstIndex = Math.max(1, longest - entriesMax + 1);
	const logIndexes = Array.from({ length: entriesMax }, (_, offset) => firstIndex + offset);
	// A server that has not published anything yet has an empty log.
	const rows = listMembers(props, "store").map(({ node, name, status }): LogRow => {
		const server = servers.find((candidate) => candidate.node === node);
		const { lastIndex = 0, terms = [], lastCommitted = 0, ...state } = server ?? {};
		const entries = logIndexes.map((logIndex): LogEntry | null =>
			logIndex > lastIndex
				? null
				: { term: terms.at(logIndex - lastIndex - 1), isCommitted: logIndex <= lastCommitted },
		);
		const unstarted = { role: "", isOldLeader: false, term: 0, votedFor: "" };
		return { ...unstarted, ...state, node, name, status, entries, lastIndex, lastTerm: terms.at(-1) };
	});
	const runningCount = rows.filter(({ status }) => status === "up").length;
	return {
		rows,
		logIndexes,
		runningCount,
		hasMajority: runningCount > rows.length / 2,
		hasQuorum: hasQuorumInReach(servers),
		leaderObstacle: findLeaderObstacle(servers),
	};
}

function findLeaderObstacle(servers: readonly ServerRow[]): LogModel["leaderObstacle"] {
	if (explainLeadership(servers).kind !== "blocked") return null;
	return findLeader(servers)?.status === "paused" ? "paused" : "noMajority";
}
