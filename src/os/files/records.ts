/**
 * The records of the file system in the replicated store: names, blocks and their locations, writers, files to remove,
 * and nodes. Clients read and change them directly; there is no server in between. So names are available while the
 * store is. Pure.
 *
 * While a file is being saved, it has only an `open` record. One transaction creates its name and blocks. After that
 * only the steward changes the record of a block, until it removes it.
 */
import type { PlainValue } from "../../shared/codec.ts";
import type { FileLayout } from "./contract.ts";

const root = "files/";

/** Keys of the store; a prefix ends with a slash. */
export const keys = {
	settings: `${root}settings`,
	leader: `${root}chair`,
	leaderHeartbeat: `${root}chair-beat`,
	rebalance: `${root}rebalance`,
	client: `${root}client`,
	names: `${root}name/`,
	opens: `${root}open/`,
	blocks: `${root}block/`,
	trash: `${root}trash/`,
	machines: `${root}machine/`,
	drains: `${root}drain/`,
	quotas: `${root}quota/`,
	usages: `${root}usage/`,
} as const;

/** The first key after all keys with this prefix, which ends with a slash. */
export function afterPrefix(prefix: string): string {
	return `${prefix.slice(0, -1)}0`;
}

export const blocksMax = 100;

/** The prefix of a file's blocks, which are sorted by position. */
export function blockPrefix(fileId: string): string {
	return `${keys.blocks}${fileId}/`;
}

export function blockName(fileId: string, index: number): string {
	return `${fileId}/${String(index).padStart(2, "0")}`;
}

/** The name of a part: a block, or one of its shards. */
export function partName(block: string, shard: number): string {
	return `${block}/${shard}`;
}

export interface PartAddress {
	readonly fileId: string;
	readonly block: string;
	readonly shard: number;
}

/** @returns null if the text is not the name of a part */
export function parsePart(part: string): PartAddress | null {
	const match = /^(([0-9]+-[0-9]+)\/[0-9]{2})\/([0-8])$/.exec(part);
	return match === null ? null : { block: match[1] as string, fileId: match[2] as string, shard: Number(match[3]) };
}

/** The active steward and its term. All writes of a steward require that the version of this record has not changed. */
export type LeaderRecord = { readonly holder: string; readonly term: number };

export type FileRecord = {
	readonly id: string;
	readonly bytes: number;
	readonly savedUs: number;
	readonly checksum: number;
	/** 0: coded. */
	readonly copies: number;
	readonly blocks: number;
};

export function layoutOf({ copies }: FileRecord): FileLayout {
	return copies === 0 ? { kind: "code" } : { kind: "copies", copies };
}

/** Node, drive, and copy number, which the node never uses again. */
export type Place = readonly [machine: string, drive: number, copy: number];

export type ShardRecord = {
	readonly bytes: number;
	/** CRC-32C of the whole part. */
	readonly sum: number;
	readonly at: readonly Place[];
};

export type BlockRecord = {
	readonly path: string;
	readonly bytes: number;
	/** Number of shards that restore it. */
	readonly needed: number;
	/** Number of copies that each shard should have. */
	readonly wanted: number;
	readonly chunkBytes: number;
	readonly shards: readonly ShardRecord[];
	/** Why copies were removed from the record; the latest last. */
	readonly gone: readonly string[];
};
export const goneMax = 12;

/** A file that is being written; its path is reserved. Each renewal changes the version. */
export type OpenRecord = { readonly id: string; readonly writer: string; readonly beats: number };

/** A file without a name, by its id. Its blocks are kept for some time for clients that are reading. */
export type TrashRecord = { readonly path: string; readonly blocks: number };

export type MachineState = "live" | "silent" | "draining";
export type MachineRecord = {
	readonly region: string;
	readonly rack: string;
	readonly state: MachineState;
	/** Only if the node offers its cores for jobs. */
	readonly cores?: number;
	readonly drives: readonly { readonly free: number; readonly capacity: number }[];
};

export type UsageRecord = { readonly bytes: number };
export type QuotaRecord = { readonly bytes: number };

/** Settings for all users of the file system. The steward writes them from its configuration. */
export type Settings = {
	readonly blockBytes: number;
	/** Size of the data with one checksum. */
	readonly chunkBytes: number;
	/** Size of the data in one message. */
	readonly packetBytes: number;
	/** For files without their own setting; 0: coded. */
	readonly copies: number;
	/**
	 * Number of copies (or shards) beyond those needed that must exist before a save is acknowledged, if the layout has
	 * them.
	 */
	readonly spare: number;
	readonly spread: Spread;
	readonly checksums: boolean;
	/** How long a node of a pipeline waits for the next one. */
	readonly hopUs: number;
	/** A writer renews its open record three times in this time. */
	readonly writeLeaseUs: number;
};

/**
 * Where copies are placed: in different regions and racks, or on the nearest nodes. `even` is like `regions`, but within
 * a rack it prefers the node with the fewest blocks of the file, so that all nodes can work on the file together.
 */
export const spreads = ["regions", "nearest", "even"] as const;
export type Spread = (typeof spreads)[number];

/** For values of this module's types: they are plain data, but the compiler cannot see it. */
export function plain(record: object): PlainValue {
	return record as PlainValue;
}
