/** View model for the replicated log lesson drawing: the state of each entry on each server. Pure. */
import { listMembers } from "../parts/members.ts";
import type { ViewProps } from "../view.ts";
import { hasQuorumInReach, raftFacts, readServerRows } from "./model.ts";

export const logFacts = raftFacts;

/**
 * `confirmed`: committed. `open`: stored but not committed. `missing`: only other servers have it. `none`: no server
 * has it.
 */
export type EntryState = "confirmed" | "open" | "missing" | "none";

export interface LogRow {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** Whether the server considers itself the leader. */
	readonly isLeader: boolean;
	/** It does, but a later term has had a leader. */
	readonly isOldLeader: boolean;
	/** 0 before the server has started. */
	readonly term: number;
	/** One state per index in `LogModel.logIndexes`. */
	readonly entries: readonly EntryState[];
	readonly missingCount: number;
}

export interface LogModel {
	readonly rows: readonly LogRow[];
	readonly logIndexes: readonly number[];
	readonly runningCount: number;
	/** Whether more than half of the servers are running. */
	readonly hasMajority: boolean;
	/** Whether enough of them have a vote and reach each other. */
	readonly hasQuorum: boolean;
}

/** @param entriesMax number of entries shown per row */
export function buildLogModel(props: Omit<ViewProps, "command">, entriesMax: number): LogModel {
	const servers = readServerRows(props);
	const lastIndex = Math.max(0, ...servers.map((server) => server.lastIndex));
	const firstIndex = Math.max(1, lastIndex - entriesMax + 1);
	const logIndexes = Array.from({ length: entriesMax }, (_, offset) => firstIndex + offset);
	// A server that has not published anything yet has an empty log.
	const rows = listMembers(props, "store").map(({ node, name, status }): LogRow => {
		const server = servers.find((candidate) => candidate.node === node);
		const ownLastIndex = server?.lastIndex ?? 0;
		const entries = logIndexes.map((logIndex): EntryState => {
			if (logIndex > lastIndex) return "none";
			if (logIndex > ownLastIndex) return "missing";
			return logIndex <= (server?.lastCommitted ?? 0) ? "confirmed" : "open";
		});
		return {
			node,
			name,
			status,
			isLeader: server?.role === "leader",
			isOldLeader: server?.isOldLeader ?? false,
			term: server?.term ?? 0,
			entries,
			missingCount: lastIndex - ownLastIndex,
		};
	});
	const runningCount = rows.filter(({ status }) => status === "up").length;
	return {
		rows,
		logIndexes,
		runningCount,
		hasMajority: runningCount > rows.length / 2,
		hasQuorum: hasQuorumInReach(servers),
	};
}
