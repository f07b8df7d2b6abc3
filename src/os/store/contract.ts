/**
 * The interface between the store and its clients: keys and values, transactions, and the possible results. Plain data.
 * The server checks each body, because it can contain anything.
 */

import type { PlainValue } from "../../shared/codec.ts";
import type { BodyShape, MessageShapes } from "../../shared/plan/body-shape.ts";

/** `store.open`: opens a session. The StoreReply contains its number. */
export const openMessage = "store.open";
/** `store.run`: runs a transaction, exactly once in its session. */
export const runMessage = "store.run";
/** `store.read`: runs read operations. */
export const readMessage = "store.read";

/** `version`: the number of the transaction that wrote the key. The store counts its transactions. */
export type Versioned = { readonly key: string; readonly value: PlainValue; readonly version: number };

export type Condition =
	| { readonly key: string; readonly is: "absent" }
	| { readonly key: string; readonly is: "version"; readonly version: number }
	| { readonly key: string; readonly is: "value"; readonly value: PlainValue };

/** The condition that a key is still as it was read. */
export function unchangedKey(key: string, found: Versioned | undefined): Condition {
	return found === undefined ? { key, is: "absent" } : { key, is: "version", version: found.version };
}

export type ReadOperation =
	| { readonly do: "get"; readonly key: string }
	/** Keys from `from` to `to`, without `to`; in order; at most `limit`. */
	| { readonly do: "range"; readonly from: string; readonly to: string; readonly limit: number };
export type Operation =
	| ReadOperation
	| { readonly do: "put"; readonly key: string; readonly value: PlainValue }
	| { readonly do: "delete"; readonly key: string };

/** Runs all of `run` if every condition is true, otherwise all of `otherwise`. No other transaction runs in between. */
export type Transaction = {
	readonly when: readonly Condition[];
	readonly run: readonly Operation[];
	readonly otherwise: readonly Operation[];
};

/** Of a get and a range: the present values. Of a put and a delete: the previous value. */
export type OperationResult = readonly Versioned[];
export type TransactionResult =
	| {
			readonly kind: "ran";
			/** Whether all conditions were true. */
			readonly held: boolean;
			readonly version: number;
			readonly results: readonly OperationResult[];
	  }
	/** Nothing was changed: the store is full. */
	| { readonly kind: "full" };

/** `forward`: a server that is not the leader sends the request to the leader instead of returning its name. */
type Forwardable = { readonly forward?: boolean };
export type RunRequest = Forwardable & {
	readonly session: number;
	readonly sequence: number;
	readonly answered: number;
	readonly transaction: Transaction;
};
export type ReadRequest = Forwardable & { readonly operations: readonly ReadOperation[] };

export type StoreReply =
	| { readonly kind: "opened"; readonly session: number }
	/** Without a result, the request was ignored: its session has already confirmed the answer to this sequence. */
	| { readonly kind: "ran"; readonly result: TransactionResult | null }
	| { readonly kind: "read"; readonly results: readonly OperationResult[] }
	/** The request was not executed. */
	| { readonly kind: "notLeader"; readonly leader: string | null }
	/** It may have been executed. Repeating it with the same sequence is safe. */
	| { readonly kind: "unknown" }
	/** The session has expired. */
	| { readonly kind: "expired" }
	| { readonly kind: "refused"; readonly why: string };

/** For each operation a list of the keys found. */
const results: BodyShape = { each: "found" };
export const storeBodies: MessageShapes = {
	[runMessage]: { answer: { within: { result: { within: { results } } } } },
	[readMessage]: { answer: { within: { results } } },
};

export const keyLengthMax = 512;
export const valueBytesMax = 524_288;
export const operationsMax = 128;
export const rangeLimitMax = 1_000;
