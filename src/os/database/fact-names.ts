/** What the database's servers, monitor and clients publish. Its invariants, narrator and view read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

export const serverService = "db-server";
export const monitorService = "db-monitor";
export const clientService = "db-client";

export const journalFolder = "db";

/** What applies if a lab does not set it. The view needs these, too. */
export const layoutDefaults = { shard: "main", placement: "consistent", points: 128 } as const;
export const pointsMax = 256;

/** An entry of a shard's log: the epoch of the primary that created it, and its number, from 1. */
export type Position = SchemaType<typeof position>;
const position = { epoch: is.number, index: is.number };

/** Describes a whole log by the last entry of each epoch in it, oldest first. */
export type History = readonly Position[];
const history = is.list(position);

export const origin: Position = { epoch: 0, index: 0 };

/** Whether a log has this entry, and so all entries that preceded it in its primary's log. */
export function includes(log: History, { epoch, index }: Position): boolean {
	return index === 0 || log.some((last) => last.epoch === epoch && last.index >= index);
}

/** The number of entries at the start of two logs that are the same. */
export function commonLength(first: History, second: History): number {
	const lengths = first.map(({ epoch, index }) =>
		Math.min(index, second.find((last) => last.epoch === epoch)?.index ?? 0),
	);
	return Math.max(0, ...lengths);
}

/** Negative if the first is older. */
export const comparePositions = (first: Position, second: Position): number =>
	first.epoch - second.epoch || first.index - second.index;

/**
 * Who leads a shard. `primary` is null while the monitor chooses one. `inSync` has the servers that keep up with the
 * primary, and the primary itself. `version` grows with every change.
 */
export type View = SchemaType<typeof view>;
const view = { epoch: is.number, version: is.number, primary: is.nullable(is.string), inSync: is.list(is.string) };

/** The shards that own keys, and those that did before the last change. `version` starts at 1. */
export type ShardMap = SchemaType<typeof shardMap>;
const shardMap = { version: is.number, shards: is.list(is.string), before: is.list(is.string) };

/**
 * What a server believes. `isRefusing`: it has refused a write, and still too few replicas answer. `isBlank`: its disk
 * was wiped, and it has not caught up yet.
 */
export const roleChanged = factName("db.role", {
	...view,
	shard: is.string,
	role: is.literal("primary", "replica"),
	isRefusing: is.boolean,
	isBlank: is.boolean,
});

/**
 * A server's log on its disk. The entries up to `start` exist only as a snapshot. Reads see those up to `applied`. A
 * primary may acknowledge those up to `committed`, which is 0 on a replica.
 */
export const logChanged = factName("db.log", { history, start: is.number, applied: is.number, committed: is.number });

/** Number of a primary's latest entries that the fact table keeps. */
export const entrySlots = 32;
/** Number of characters of a written value that the fact of its entry shows. */
export const shownValueLength = 20;

/**
 * A primary has appended an entry. `key` is its index modulo `entrySlots`. For a write, `about` is the key and `value`
 * the beginning of a text or number. The other kinds begin an epoch, or move keys.
 */
export const entryAppended = factName("db.entry", {
	...position,
	key: is.string,
	kind: is.literal("write", "epoch", "map", "arrive", "release"),
	about: is.nullable(is.string),
	value: is.nullable(is.string),
});

/** A server has dropped the `count` entries after the first `kept` ones, because the primary does not have them. */
export const entriesDropped = factName("db.dropped", { count: is.number, kept: is.number, primary: is.string });

/** A primary sends a full copy to the replica `key`, whose log it cannot continue. */
export const fullCopy = factName("db.fullCopy", {
	key: is.string,
	state: is.literal("started", "finished", "failed"),
	keys: is.number,
});

export const listedKeysMax = 64;

/**
 * Only in a lab with several shards: the first keys on a server, the number of all, its shard map, and the shards from
 * which it still expects keys. `key` is the epoch of the log's first entry, or 0. A shard that has lost all its copies
 * begins a new log, so the fact table then keeps the keys of the old one.
 */
export const keysHeld = factName("db.keys", {
	key: is.string,
	keys: is.list(is.string),
	count: is.number,
	map: shardMap,
	awaited: is.list(is.string),
});

/** `sourceLog` is the log of `from` when it handed the key over, and `arrival` the entry with which `to` stored it. */
const move = { key: is.string, from: is.string, to: is.string, sourceLog: history, arrival: position };

/** The primary of `to` has stored a key of another shard. */
export const keyArrived = factName("db.arrived", move);

/** The primary of `from` has deleted a key that `to` has confirmed, with the entry `release`. */
export const keyReleased = factName("db.released", { ...move, release: position });

/** The monitor has stored a view of the shard `key`. */
export const viewStored = factName("db.view", { ...view, key: is.string });

/** The monitor has stored a shard map. `isMoving`: not all shards have confirmed that they have their keys. */
export const mapStored = factName("db.map", { ...shardMap, isMoving: is.boolean });

/**
 * A client has received the acknowledgement of a write to the key `about`, which is this entry of the shard's log. `key`
 * names the shard and the epoch, so that the fact table keeps the last write that a former primary acknowledged.
 */
export const writeAcknowledged = factName("db.acknowledged", {
	...position,
	key: is.string,
	shard: is.string,
	about: is.string,
});

/** The latest read or write of a `db-client`. `value` is null if the key has none, or a read failed. */
export const requestEnded = factName("db.outcome", {
	key: is.literal("read", "write"),
	about: is.string,
	value: is.nullable(is.string),
	isOk: is.boolean,
});

/** A client has read back the keys that it had written. `missing` have no value, and `unreadable` gave no answer. */
export const keysAudited = factName("db.audited", { written: is.number, missing: is.number, unreadable: is.number });

/** One for each key that an audit found missing. */
export const keyMissing = factName("db.missing", { about: is.string });

/** The defaults of the settings that the drawing needs too. */
export const serverDefaults = { work: "200us" } as const;
