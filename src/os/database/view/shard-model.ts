/**
 * View model for a database with several shards. Keys are where the servers say that they are; the placement rule only
 * tells where they are going. Pure.
 */
import type { FactValue } from "../../../shared/fact.ts";
import type { RingPoint } from "../../../shared/hashing/hash-ring.ts";
import { KeyPlacement, keyHash, type PlacementRule } from "../../../shared/hashing/key-placement.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { isInMemory, listMembers, type Member, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import {
	keyArrived,
	keysHeld,
	layoutDefaults,
	mapStored,
	monitorService,
	pointsMax,
	roleChanged,
	type ShardMap,
	serverService,
} from "../fact-names.ts";

export interface ShardServer extends Member {
	/** It is the primary of the newest epoch that a server of the shard knows, or was when it stopped. */
	readonly isPrimary: boolean;
	/** Null if it has published nothing since it lost its disk. */
	readonly held: TypedEntry<typeof keysHeld> | null;
}

export interface Shard {
	readonly name: string;
	readonly servers: readonly ShardServer[];
	/** `down`: none of its servers is running. */
	readonly state: "up" | "noPrimary" | "down";
	/** Those of the primary, or else of the server that has the most. The list can be shorter than the count. */
	readonly keys: readonly string[];
	readonly count: number;
	readonly mapVersion: number | undefined;
	/** The event that published them, if any. */
	readonly events: readonly number[];
	/** The contents of each log whose last copy was wiped. */
	readonly wiped: readonly FactValue<typeof keysHeld>[];
}

export interface PlacedKey {
	readonly key: string;
	readonly hash: number;
	readonly shard: string;
	/** `lost`: it was wiped, and has not been written since. */
	readonly state: "stays" | "leaving" | "arrived" | "lost";
	/** The shard to which it is leaving, or from which it arrived in the last change of the shards. */
	readonly other: string | null;
}

export interface KeyMap {
	readonly shards: readonly Shard[];
	/** With modulo, in the order of their remainders. */
	readonly inUse: readonly string[];
	/** Clockwise; empty with modulo. */
	readonly points: readonly RingPoint[];
	/** By hash. Null if a server has more keys than it lists. */
	readonly keys: readonly PlacedKey[] | null;
	/** Those of the shards that are down, and the listed ones that their old shard has given up for such a shard. */
	readonly unavailableCount: number;
	readonly isMoving: boolean;
	/** In the last change of the shards. */
	readonly movedCount: number;
}

export const shardFactNames = [keysHeld, keyArrived, roleChanged, mapStored];

const configsOf = ({ nodes }: Plan, name: string) =>
	nodes.flatMap(({ services }) => services.filter(({ service }) => service === name).map(({ config }) => config));

/** In the order of `listMembers`. */
const shardOfEachServer = (plan: Plan): readonly string[] =>
	configsOf(plan, serverService).map((config) => readString(config, "shard", layoutDefaults.shard));

export const hasSeveralShards = (plan: Plan): boolean => new Set(shardOfEachServer(plan)).size > 1;

function readRule(plan: Plan): PlacementRule {
	const [config] = configsOf(plan, monitorService);
	return {
		placement: readString(config, "placement", layoutDefaults.placement) === "modulo" ? "modulo" : "consistent",
		points: Math.min(pointsMax, Math.max(1, readNumber(config, "points", layoutDefaults.points))),
	};
}

/** A wipe leaves the memory of a running server, but voids what that server writes until its next start. */
function isErased(props: CaptionProps, entry: { readonly node: number; readonly atUs: number }): boolean {
	const { hardware, restartedUs = 0 } = props.cluster?.nodes[entry.node] ?? {};
	return !isInMemory(props, entry) && (hardware?.wiped?.lastUs ?? -1) >= Math.min(entry.atUs, restartedUs);
}

function readShard(props: CaptionProps, name: string, members: readonly Member[]): Shard {
	const latestOf = <Name extends string>(fact: Name, { node }: Member): TypedEntry<Name> | undefined => {
		const entry = selectFacts(props, fact).findLast((each) => each.node === node);
		return entry === undefined || isErased(props, entry) ? undefined : entry;
	};
	const roles = members.map((member) => latestOf(roleChanged, member)?.value);
	const epoch = Math.max(...roles.map((role) => role?.epoch ?? 0));
	const servers = members.map((member, index): ShardServer => {
		const isPrimary = roles[index]?.role === "primary" && roles[index].epoch === epoch;
		return { ...member, isPrimary, held: latestOf(keysHeld, member) ?? null };
	});
	const [fullest] = servers.toSorted((a, b) => (b.held?.value.count ?? 0) - (a.held?.value.count ?? 0));
	const source = (servers.find(({ isPrimary }) => isPrimary) ?? fullest)?.held;
	const { keys = [], count = 0, map } = source?.value ?? {};
	const wasWiped = (node: number): boolean => props.cluster?.nodes[node]?.hardware?.wiped !== undefined;
	const ofWipedServers = selectFacts(props, keysHeld).filter(
		({ node }) => wasWiped(node) && members.some((member) => member.node === node),
	);
	const logs = new Map(ofWipedServers.map(({ value }) => [value.key, value]));
	const wiped = [...logs.values()].filter(
		({ key, count }) => count > 0 && servers.every(({ held }) => held?.value.key !== key),
	);
	const isRunning = ({ status }: Member): boolean => status === "up";
	// A server whose role is unknown may be the primary.
	const mayLead = servers.some((server, index) => isRunning(server) && (server.isPrimary || !roles[index]));
	const failure = servers.some(isRunning) ? "noPrimary" : "down";
	const events = source ? [source.index] : [];
	return { name, servers, keys, count, mapVersion: map?.version, events, wiped, state: mayLead ? "up" : failure };
}

export function readShards(props: CaptionProps): readonly Shard[] {
	const names = shardOfEachServer(props.plan);
	const groups = Map.groupBy(listMembers(props, serverService), (_, index) => names[index] as string);
	return [...groups].map(([name, members]) => readShard(props, name, members));
}

/** A wiped monitor knows less than the servers. @returns null until one of them has started */
export function readNewestMap(props: CaptionProps): ShardMap | null {
	const maps = [
		...selectFacts(props, mapStored).map(({ value }) => value),
		...selectFacts(props, keysHeld).map(({ value }) => value.map),
	];
	const names = new Set(shardOfEachServer(props.plan));
	const isValid = (shards: readonly string[]): boolean =>
		shards.length > 0 && shards.length <= names.size && shards.every((name) => names.has(name));
	return (
		maps.filter((map) => isValid(map.shards) && isValid(map.before)).sort((a, b) => b.version - a.version)[0] ?? null
	);
}

export function readKeyMap(props: CaptionProps): KeyMap | null {
	const map = readNewestMap(props);
	if (map === null) return null;
	const shards = readShards(props);
	const now = new KeyPlacement(map.shards, readRule(props.plan));
	const before = new KeyPlacement(map.before, readRule(props.plan));
	const arrivals = new Map(selectFacts(props, keyArrived).map(({ value }) => [value.key, value]));
	const moves = [...arrivals.values()].filter(
		({ key, from, to }) => before.shardOf(key) === from && now.shardOf(key) === to,
	);
	const keys = shards.flatMap(({ name: shard, keys: held, wiped }) =>
		held.map((key): PlacedKey => {
			const placed = { key, hash: keyHash(key), shard };
			if (now.shardOf(key) !== shard) return { ...placed, state: "leaving", other: now.shardOf(key) };
			const isRewritten = wiped.some((log) => log.keys.includes(key));
			const other = isRewritten ? null : (moves.find((move) => move.key === key)?.from ?? null);
			return { ...placed, state: other === null ? "stays" : "arrived", other };
		}),
	);
	for (const { name: shard, wiped } of shards)
		for (const key of wiped.flatMap((log) => log.keys))
			if (!keys.some((other) => other.key === key))
				keys.push({ key, hash: keyHash(key), shard, state: "lost", other: null });
	const isListed = shards.flatMap((shard) => [shard, ...shard.wiped]).every((list) => list.keys.length === list.count);
	const down = shards.filter(({ state }) => state === "down");
	const stranded = shards
		.filter(({ state, mapVersion }) => state !== "down" && mapVersion === map.version)
		.flatMap((shard) => shard.keys)
		.filter((key) => down.some((shard) => shard.name === now.shardOf(key) && !shard.keys.includes(key)));
	return {
		shards,
		unavailableCount: down.reduce((total, { count }) => total + count, stranded.length),
		inUse: map.shards,
		points: now.ring?.points ?? [],
		keys: isListed ? keys.sort((a, b) => a.hash - b.hash) : null,
		isMoving: isListed
			? keys.some(({ state }) => state === "leaving")
			: selectFacts(props, mapStored).some(({ value }) => value.isMoving),
		movedCount: moves.length,
	};
}
