/** The servers of each shard, with their roles and logs, and how these differ from the newest log. Pure. */
import {
	isInMemory,
	isWipedSince,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import { findSeparations, type IsSeparated } from "../../../shared/view/reachability.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import {
	commonLength,
	comparePositions,
	entriesDropped,
	fullCopy,
	type History,
	includes,
	layoutDefaults,
	logChanged,
	origin,
	type Position,
	requestEnded,
	roleChanged,
	serverService,
	type View,
	viewStored,
	writeAcknowledged,
} from "../fact-names.ts";

export const logFacts = [
	roleChanged,
	logChanged,
	viewStored,
	fullCopy,
	entriesDropped,
	writeAcknowledged,
	requestEnded,
];

/** What a server has published. A crash keeps it, because it is on disk, and a wipe does not. */
interface Published extends Member {
	readonly acknowledge: string;
	readonly standing: TypedEntry<typeof roleChanged> | undefined;
	/** Null while it is down or has not read its disk yet. */
	readonly role: "primary" | "replica" | null;
	/** Its disk was wiped, and it has not caught up since. */
	readonly isWiped: boolean;
	readonly history: History;
	/** The event that published the log, or -1. */
	readonly logEventIndex: number;
	readonly length: number;
	readonly committed: number;
}

export interface ServerRow extends Published {
	/** A primary that does not know yet of a later epoch. */
	readonly isOutdated: boolean;
	readonly isInSync: boolean;
	/** The running primary of the latest epoch, if the network separates the two. */
	readonly cutOffFrom: string | null;
	/** The unavailable replicas for which a primary's last entry waits. */
	readonly awaited: readonly string[];
	readonly isReceivingCopy: boolean;
	/** The entries of the newest log that it lacks, and its own that the newest log lacks. */
	readonly behindCount: number;
	readonly divergedCount: number;
	/** Number of entries at the start of its log that are known to be acknowledged. */
	readonly acknowledgedLength: number;
}

export interface ShardLogs {
	readonly name: string;
	readonly rows: readonly ServerRow[];
	/** The server with the newest log. A new primary begins its epoch with an entry, so that is usually the primary. */
	readonly newest: Member;
}

export function readShardLogs(props: CaptionProps): readonly ShardLogs[] {
	const standings = latestOnDisk(props, roleChanged);
	const logs = latestOnDisk(props, logChanged);
	const shards = new Map<string, readonly Published[]>();
	for (const member of listMembers(props, serverService)) {
		const config = props.plan.nodes[member.node]?.services.find(({ service }) => service === serverService)?.config;
		const shard = readString(config, "shard", layoutDefaults.shard);
		const standing = standings.find(({ node }) => node === member.node);
		const log = logs.find(({ node }) => node === member.node);
		const { history = [], committed = 0 } = log?.value ?? {};
		const server: Published = {
			...member,
			acknowledge: readString(config, "acknowledge", "primary"),
			standing,
			role: standing !== undefined && isInMemory(props, standing) ? standing.value.role : null,
			isWiped: standing?.value.isBlank ?? isWipedSince(props, { node: member.node, atUs: 0 }),
			history,
			logEventIndex: log?.index ?? -1,
			length: lastOf(history).index,
			committed,
		};
		shards.set(shard, [...(shards.get(shard) ?? []), server]);
	}
	return [...shards].map(([name, servers]) => compareServers(props, name, servers));
}

export function latestOnDisk<Name extends string>(props: CaptionProps, fact: Name): readonly TypedEntry<Name>[] {
	return selectFacts(props, fact).filter((entry) => isInMemory(props, entry) || !isWipedSince(props, entry));
}

const lastOf = (history: History): Position => history.at(-1) ?? origin;

/** Undefined if the log ends before this index. */
export const epochAt = (history: History, index: number): number | undefined =>
	history.find((last) => last.index >= index)?.epoch;

function compareServers(props: CaptionProps, name: string, servers: readonly Published[]): ShardLogs {
	const isSeparated = findSeparations(props);
	const known: readonly View[] = [
		...latestOnDisk(props, viewStored).flatMap(({ value }) => (value.key === name ? [value] : [])),
		...servers.flatMap(({ standing }) => standing?.value ?? []),
	];
	const view = known.toSorted((a, b) => a.epoch - b.epoch || a.version - b.version).at(-1);
	const primary = servers.find(
		(server) =>
			server.role === "primary" && server.name === view?.primary && server.standing?.value.epoch === view.epoch,
	);
	const newest = servers.reduce(
		(best, server) => (comparePositions(lastOf(server.history), lastOf(best.history)) > 0 ? server : best),
		primary ?? (servers[0] as Published),
	);
	const acknowledged = [
		...selectFacts(props, writeAcknowledged).flatMap(({ value }) => (value.shard === name ? [value] : [])),
		...servers.map(({ history, committed }) => ({ epoch: epochAt(history, committed) ?? 0, index: committed })),
	].map((last) => historyUpTo(last, servers));
	const copies = selectMemoryFacts(props, fullCopy);
	const rows = servers.map((server): ServerRow => {
		const common = commonLength(server.history, newest.history);
		const copy = copies.find(({ node, value }) => node === primary?.node && value.key === server.name);
		return {
			...server,
			isOutdated: server.role === "primary" && server !== primary,
			isInSync: view?.inSync.includes(server.name) ?? true,
			cutOffFrom: primary !== undefined && isSeparated(primary.node, server.node) ? primary.name : null,
			awaited: findAwaited(server, servers, isSeparated),
			isReceivingCopy: server.role === "replica" && copy?.value.state === "started",
			behindCount: newest.length - common,
			divergedCount: server.length - common,
			acknowledgedLength: Math.max(...acknowledged.map((history) => commonLength(history, server.history))),
		};
	});
	return { name, rows, newest };
}

/** The log that ends with this entry, as far as a server still has it. */
function historyUpTo(last: Position, servers: readonly Published[]): History {
	const holder = servers.find(({ history }) => history.some(({ epoch }) => epoch === last.epoch));
	return [...(holder?.history ?? []).filter(({ epoch }) => epoch < last.epoch), last];
}

function findAwaited(server: Published, servers: readonly Published[], isSeparated: IsSeparated): readonly string[] {
	if (server.role !== "primary" || server.committed === server.length) return [];
	const replicas = servers.filter((other) => other !== server);
	const missing = replicas
		.filter(({ status, node }) => status !== "up" || isSeparated(server.node, node))
		.filter(({ history }) => !includes(history, lastOf(server.history)))
		.map(({ name }) => name);
	if (server.acknowledge === "in-sync") return missing.filter((name) => server.standing?.value.inSync.includes(name));
	return missing.length === replicas.length ? missing : [];
}

/** The indexes to draw, ascending: the end of every log, where it parts from the newest, and those before these. */
export function selectIndexes({ rows, newest }: ShardLogs, countMax: number): readonly number[] {
	const partings = rows.flatMap(({ length, divergedCount }) => (divergedCount > 0 ? length - divergedCount + 1 : []));
	const ends = rows.toSorted((a, b) => Number(b.node === newest.node) - Number(a.node === newest.node));
	const anchors = [...ends.map(({ length }) => length), ...partings];
	const steps = Array.from({ length: countMax }, (_, step) => step);
	const wanted = steps.flatMap((step) => anchors.map((anchor) => anchor - step)).filter((index) => index > 0);
	// A short log is followed by empty places, so that its entries keep their size.
	const indexes = new Set([...wanted, ...steps.map((step) => step + 1)]);
	return [...indexes].slice(0, countMax).sort((a, b) => a - b);
}
