/** What the nodes and clients of the quorum store publish. The store's invariants and its view read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** N, R and W if a lab does not set them. The view needs them, too. */
export const quorumDefaults = { replicas: 3, read: 2, write: 2 } as const;
/** Likewise, the positions of a node on the ring, and the carts of a client. */
export const placesDefault = 32;
export const cartsDefault = 2;

/** Number of included writes for each writer. */
export type Vector = SchemaType<typeof vector>;
const vector = is.record(is.number);

export type Version = SchemaType<typeof version>;
const version = {
	vector,
	items: is.list(is.string),
	/** The value of a register, which has no items. */
	value: is.optional(is.string),
	/** Wall clock of the node that accepted it. */
	stampUs: is.number,
	/** The client that wrote it. */
	by: is.string,
};

/** A node has these versions of a key on its drive. */
export const versionsStored = factName("quorum.holds", { key: is.string, versions: is.list(version) });

/** A node has started, with so many keys on its drive. It stores no other keys. */
export const keysLoaded = factName("quorum.loaded", is.number);

/**
 * A node stores items for another one, the owner, or no longer. `key` has the owner and the key of the items, which is
 * `of`.
 */
export const hintStored = factName(
	"quorum.hint",
	is.union(
		{ key: is.string, owner: is.string, of: is.string, items: is.list(is.string) },
		{ key: is.string, gone: is.literal(true) },
	),
);

/**
 * Items of the key `of` were removed, and the writer of the remaining version, `winner`, had not seen them. `key` has
 * the key and the writer of the items.
 */
export const itemsDropped = factName("quorum.dropped", {
	key: is.string,
	of: is.string,
	items: is.list(is.string),
	winner: is.string,
});

/** A client's write was acknowledged: the item, which is the key, is in the cart `to`; or it is being replaced. */
export const itemAdded = factName(
	"quorum.added",
	is.union({ key: is.string, to: is.string }, { key: is.string, gone: is.literal(true) }),
);

/** A client sends a read of a key. */
export const readSent = factName("quorum.asked", { id: is.string, about: is.string });

/** The client has received the answer. */
export const readAnswered = factName("quorum.saw", { id: is.string, items: is.list(is.string) });

/** The fields of `inspect()` that stories read. */
export const replicaInspection = { isRecovering: is.boolean };
