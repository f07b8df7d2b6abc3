/** What the nodes and clients of the quorum store publish. The store's invariants and its view read it. */
import { factName } from "../../shared/fact.ts";

/** Number of included writes for each writer. */
export type Vector = { readonly [writer: string]: number };

export type Version = {
	readonly vector: Vector;
	readonly items: readonly string[];
	/** Wall clock of the node that accepted it. */
	readonly stampUs: number;
	/** The client that wrote it. */
	readonly by: string;
};

/** A node has these versions of a key on its drive. */
export const versionsStored = factName<{ readonly key: string; readonly versions: readonly Version[] }>("quorum.holds");

/** A node has started, with so many keys on its drive. It stores no other keys. */
export const keysLoaded = factName<number>("quorum.loaded");

/**
 * A node stores items for another one, the owner, or no longer. `key` has the owner and the key of the items, which is
 * `of`.
 */
export const hintStored = factName<
	| { readonly key: string; readonly owner: string; readonly of: string; readonly items: readonly string[] }
	| { readonly key: string; readonly gone: true }
>("quorum.hint");

/**
 * Items of the key `of` were removed, and the writer of the remaining version, `winner`, had not seen them. `key` has
 * the key and the writer of the items.
 */
export const itemsDropped = factName<{
	readonly key: string;
	readonly of: string;
	readonly items: readonly string[];
	readonly winner: string;
}>("quorum.dropped");

/** A client's write was acknowledged: the item, which is the key, is in the cart `to`. */
export const itemAdded = factName<{ readonly key: string; readonly to: string }>("quorum.added");

/** A client sends a read of a key. */
export const readSent = factName<{ readonly id: string; readonly about: string }>("quorum.asked");

/** The client has received the answer. */
export const readAnswered = factName<{ readonly id: string; readonly items: readonly string[] }>("quorum.saw");
