/** The messages of the database, and the entries of its logs. Plain data. */
import type { PlainValue } from "../../shared/codec.ts";
import type { BodyShape, MessageShapes } from "../../shared/plan/body-shape.ts";
import type { Redirect } from "../store/connection.ts";
import type { ReadOperation, StoreReply, Transaction, TransactionResult, Versioned } from "../store/contract.ts";
import type { History, Position, ShardMap, View } from "./fact-names.ts";

/** Client to server: a `WriteRequest`, answered with a `WriteReply`. */
export const writeMessage = "db.write";
/** Client to server: a `ReadRequest`, answered with a `ReadReply`. */
export const readMessage = "db.read";
/** Client to any server, after a timeout: answered with the server's `ShardMap`. */
export const mapMessage = "db.shardMap";
/** Primary to replica: an `Append`. Without entries it is a heartbeat. */
export const appendMessage = "db.append";
/** Replica to primary: an `Ack`. */
export const ackMessage = "db.ack";
/** Primary to replica: a `CopyPart`, answered with whether the replica took it. */
export const copyMessage = "db.copy";
/** Monitor to server: a `Probe`, answered with a `Status`. */
export const probeMessage = "db.probe";
/** Primary to monitor: a `Proposal`, answered with the monitor's `View`. */
export const inSyncMessage = "db.inSync";
/** From the primary of a key's new shard to that of its old one: a `Pull`, answered with a `PullReply`. */
export const pullMessage = "db.pull";

export const clientMessages: readonly string[] = [writeMessage, readMessage];

export const messageNames = [
	...clientMessages,
	mapMessage,
	appendMessage,
	ackMessage,
	copyMessage,
	probeMessage,
	inSyncMessage,
	pullMessage,
] as const;

/** A request, and a batch of entries or keys beyond its first item. Two of these must fit in a message. */
export const batchBytesMax = 262_144;

/** `sequence` and `answered` are those of `Sequences`. */
export type Write = {
	readonly client: string;
	readonly sequence: number;
	readonly answered: number;
	readonly transaction: Transaction;
};
export type WriteRequest = Write & { readonly mapVersion: number };

/** The result of a write, which the servers keep for its retries, and the entry that it became. */
export type Answer = {
	readonly client: string;
	readonly sequence: number;
	readonly key: string;
	readonly result: TransactionResult;
	readonly shard: string;
	readonly entry: Position;
};

export type ReadRequest = {
	readonly operations: readonly ReadOperation[];
	readonly mapVersion: number;
	/** A replica may answer. */
	readonly isForReplica: boolean;
	/** The server must have applied its log at least up to here. */
	readonly after: Position;
};

/** The request was not executed. */
export type Refusal =
	| Redirect
	| Extract<StoreReply, { kind: "refused" }>
	/**
	 * `behind`: the server lacks what the client has already seen. `busy`: too many requests wait for replicas.
	 * `oldMap`: the primary has lacked the client's shard map for so long that it may have been replaced.
	 */
	| { readonly kind: "unavailable"; readonly why: "tooFewReplicas" | "behind" | "busy" | "oldMap" }
	/** The client has another shard map than the server, or the key is still on its way to this shard. */
	| { readonly kind: "moved"; readonly map: ShardMap };

/** `at` is the end of the log whose state the reply shows. */
export type WriteReply = Refusal | { readonly kind: "written"; readonly answer: Answer; readonly at: Position };
export type ReadReply = Refusal | (Extract<StoreReply, { kind: "read" }> & { readonly at: Position });

/** Asks for the keys after `after` that now belong to `to`, and confirms that `to` has committed those before. */
export type Pull = { readonly mapVersion: number; readonly to: string; readonly cursor: Cursor };

/** The last key that a shard has got from another, and what `db.arrived` says about it. At first `after` is empty. */
export type Cursor = { readonly after: string; readonly sourceLog: History; readonly arrival: Position };

/** The last batch has no keys. `version` is that of the source's store. */
export type Batch = {
	readonly kind: "batch";
	readonly keys: readonly Versioned[];
	/** The encoded list of the `Answer`s for these keys. */
	readonly answers: Uint8Array;
	readonly version: number;
	readonly sourceLog: History;
};
export type PullReply = Refusal | Batch;

export type Command =
	| ({ readonly kind: "write"; readonly isRemembered: boolean } & Write)
	/** The first entry of a promoted primary. It makes the replicas drop what the primary does not have. */
	| { readonly kind: "epoch" }
	/** `sources` are the shards that had keys which now belong to this one. */
	| { readonly kind: "map"; readonly map: ShardMap; readonly sources: readonly string[] }
	| { readonly kind: "arrive"; readonly from: string; readonly batch: Batch }
	| { readonly kind: "release"; readonly keys: readonly string[] };

export type Entry = { readonly epoch: number; readonly command: Command };

/** The state after the entries of `history`. */
export type Snapshot = { readonly history: History; readonly state: PlainValue };

/** Identifies an `Append`. `round` grows with each one, and `sentUs` is on the primary's monotonic clock. */
export type Stamp = { readonly incarnation: number; readonly round: number; readonly sentUs: number };

export type Append = {
	readonly view: View;
	readonly stamp: Stamp;
	/** The entry before `entries`. */
	readonly after: Position;
	readonly entries: readonly Entry[];
	/** The length of the primary's log. */
	readonly length: number;
	/** Reads may see the entries up to this one. */
	readonly visible: number;
};

export type Ack = { readonly view: View; readonly stamp: Stamp } & (
	| { readonly kind: "stored"; readonly index: number; readonly isCurrent: boolean }
	/** The replica's log does not have `after`, or the sender has been replaced. */
	| { readonly kind: "rejected"; readonly history: History; readonly start: number }
);

/** A slice of an encoded `Snapshot`. `keys` is its share of the keys, for the CPU time. */
export type CopyPart = {
	readonly view: View;
	readonly id: string;
	readonly index: number;
	readonly count: number;
	readonly keys: number;
	readonly bytes: Uint8Array;
	/** The primary's whole log. */
	readonly history: History;
};

export type Probe = { readonly view: View; readonly map: ShardMap };

/** `isSettled`: the primary has committed all keys that `map` gives to its shard. */
export type Status = Probe & {
	readonly isPrimary: boolean;
	readonly isBlank: boolean;
	readonly isSettled: boolean;
	readonly last: Position;
};

/** A primary asks to replace the in-sync set of `view`. */
export type Proposal = { readonly shard: string; readonly view: View; readonly inSync: readonly string[] };

export const isNewerView = (view: View, known: View): boolean =>
	(view.epoch - known.epoch || view.version - known.version) > 0;

/** For each operation a list of the keys found. */
const withResults: BodyShape = { within: { results: { each: "found" } } };

export const databaseBodies: MessageShapes = {
	[writeMessage]: { answer: { within: { answer: { within: { result: withResults } } } } },
	[readMessage]: { answer: withResults },
	[copyMessage]: { answer: "taken" },
};
