/**
 * What nodes and clients of the file system publish. The invariants, the view and lessons read it; the file system
 * itself does not.
 */
import { factName, type Gone } from "../../shared/fact.ts";

/** A block server stores a copy, or no longer does. `key` is the part. */
export const copyHeld = factName<
	| {
			readonly key: string;
			readonly copy: number;
			readonly drive: number;
			readonly bytes: number;
			readonly isSynced: boolean;
	  }
	/** `wasHarmed`: the copy was lost because of a simulated fault, not removed by the system. */
	| {
			readonly key: string;
			readonly gone: true;
			readonly copy: number;
			readonly why: string;
			readonly wasHarmed: boolean;
	  }
>("files.held");

/** All copies that a block server found when it started. */
export const copiesFound = factName<{
	/** For each drive: whether it was emptied. */
	readonly wiped: readonly boolean[];
	readonly copies: readonly (readonly [part: string, copy: number, drive: number])[];
}>("files.inventory");

/**
 * A simulated fault: a bit of this copy was changed, or its drive was replaced. No program knows it. `key` is the part.
 */
export const copyHarmed = factName<{ readonly key: string; readonly copy: number }>("files.harmed");

/** The drives of a block server. */
export const drivesStated = factName<{
	readonly rack: string;
	readonly drives: readonly { readonly used: number; readonly capacity: number; readonly isDead?: boolean }[];
}>("files.machine");

/** A copy is being made at this block server, or no longer is. `key` is the part. */
export const copyMoving = factName<
	{ readonly key: string; readonly from: readonly string[]; readonly bytes: number } | ({ readonly key: string } & Gone)
>("files.moving");

export type BlockHealth = {
	/** The block. */
	readonly key: string;
	readonly path: string;
	readonly needed: number;
	/** Number of copies of all shards together. */
	readonly wanted: number;
	readonly standing: number;
	/** Number of different shards with at least one copy in the record. */
	readonly shards: number;
	readonly state: "whole" | "thin" | "lost";
	readonly why: readonly string[];
};

/** The state of a block according to a steward, published when it changes. */
export const blockStated = factName<BlockHealth | ({ readonly key: string } & Gone)>("files.health");

/** A client starts to save or remove a file. */
export const changeBegun = factName<{
	readonly call: string;
	readonly path: string;
	/** The id of the new file; null: a removal. */
	readonly id: string | null;
	readonly checksum: number;
}>("files.changing");

/** The end of a save or a removal. */
export const changeEnded = factName<{
	readonly call: string;
	/** `unknown`: it may or may not have been done. */
	readonly outcome: "done" | "not" | "unknown";
	/** Only for a save that is done. */
	readonly blocks: readonly {
		readonly block: string;
		readonly needed: number;
		/** Number of copies of all shards together without faults. */
		readonly wanted: number;
		readonly copies: readonly (readonly [machine: string, part: string, copy: number])[];
	}[];
	/** Number of copies beyond those needed that the system guarantees before the acknowledgement. */
	readonly spare: number;
}>("files.changed");

/** A client starts to open a file. */
export const openingBegun = factName<{ readonly call: string; readonly path: string }>("files.opening");

/** What a client received when it opened a file. */
export const openingEnded = factName<{
	readonly call: string;
	readonly outcome: "content" | "notFound" | "lost" | "unavailable";
	readonly id: string | null;
	/** Checksum of the bytes that the client received. */
	readonly checksum: number;
	readonly lost: readonly string[];
}>("files.opened");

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
