/**
 * What nodes and clients of the file system publish. The invariants, the view and lessons read it; the file system
 * itself does not.
 */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A block server stores a copy, or no longer does. `key` is the part. */
export const copyHeld = factName(
	"files.held",
	is.union(
		{ key: is.string, copy: is.number, drive: is.number, bytes: is.number, isSynced: is.boolean },
		/** `wasHarmed`: the copy was lost because of a simulated fault, not removed by the system. */
		{ key: is.string, gone: is.literal(true), copy: is.number, why: is.string, wasHarmed: is.boolean },
	),
);

/** All copies that a block server found when it started. */
export const copiesFound = factName("files.inventory", {
	/** For each drive: whether it was emptied. */
	wiped: is.list(is.boolean),
	/** Part, copy number and drive. */
	copies: is.list(is.tuple(is.string, is.number, is.number)),
});

/**
 * A simulated fault: a bit of this copy was changed, or its drive was replaced. No program knows it. `key` is the part.
 */
export const copyHarmed = factName("files.harmed", { key: is.string, copy: is.number });

/** The drives of a block server. */
export const drivesStated = factName("files.machine", {
	rack: is.string,
	drives: is.list({ used: is.number, capacity: is.number, isDead: is.optional(is.boolean) }),
});

/** A copy is being made at this block server, or no longer is. `key` is the part. */
export const copyMoving = factName(
	"files.moving",
	is.union({ key: is.string, from: is.list(is.string), bytes: is.number }, { key: is.string, gone: is.literal(true) }),
);

export type BlockHealth = SchemaType<typeof blockHealth>;
const blockHealth = {
	/** The block. */
	key: is.string,
	path: is.string,
	needed: is.number,
	/** Number of copies of all shards together. */
	wanted: is.number,
	standing: is.number,
	/** Number of different shards with at least one copy in the record. */
	shards: is.number,
	state: is.literal("whole", "thin", "lost"),
	why: is.list(is.string),
};

/** The state of a block according to a steward, published when it changes. */
export const blockStated = factName("files.health", is.union(blockHealth, { key: is.string, gone: is.literal(true) }));

/** A client starts to save or remove a file. */
export const changeBegun = factName("files.changing", {
	call: is.string,
	path: is.string,
	/** The id of the new file; null: a removal. */
	id: is.nullable(is.string),
	checksum: is.number,
});

/** The end of a save or a removal. */
export const changeEnded = factName("files.changed", {
	call: is.string,
	/** `unknown`: it may or may not have been done. */
	outcome: is.literal("done", "not", "unknown"),
	/** Only for a save that is done. */
	blocks: is.list({
		block: is.string,
		needed: is.number,
		/** Number of copies of all shards together without faults. */
		wanted: is.number,
		/** Machine, part and copy number. */
		copies: is.list(is.tuple(is.string, is.string, is.number)),
	}),
	/** Number of copies beyond those needed that the system guarantees before the acknowledgement. */
	spare: is.number,
});

/** A client starts to open a file. */
export const openingBegun = factName("files.opening", { call: is.string, path: is.string });

/** What a client received when it opened a file. */
export const openingEnded = factName("files.opened", {
	call: is.string,
	outcome: is.literal("content", "notFound", "lost", "unavailable"),
	id: is.nullable(is.string),
	/** Checksum of the bytes that the client received. */
	checksum: is.number,
	lost: is.list(is.string),
});

/** For the `names` of services. */
export const allFilesFacts: readonly string[] = [
	copyHeld,
	copiesFound,
	copyHarmed,
	drivesStated,
	copyMoving,
	blockStated,
	changeBegun,
	changeEnded,
	openingBegun,
	openingEnded,
];

/** Where the job service keeps its checkpoints. */
export const checkpointFolder = "jobs/";
