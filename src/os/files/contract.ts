/**
 * The interface for callers of the file system: files, the location of their blocks, and all possible errors. Plain
 * data. Pure.
 */

/** How a file is stored: as whole copies, or as six data shards and three parity shards (any six restore it). */
export type FileLayout = { readonly kind: "copies"; readonly copies: number } | { readonly kind: "code" };

/** At most one of the two; neither: the default of the file system. */
export interface SaveOptions {
	/** Number of whole copies of every block, 1 to 9. */
	readonly replication?: number;
	/** Reed-Solomon (6,3) instead of copies. */
	readonly code?: boolean;
}

/** Follows a save or a read while it runs. */
export interface TransferObserver {
	/** A block was written to these nodes, or read from them. */
	onBlock(machines: readonly string[], bytes: number): void;
	/** A save that is cancelled before its last transaction changes nothing. */
	isCancelled(): boolean;
}

export interface FileInfo {
	/** The path. */
	readonly name: string;
	/** Identifies this content. If a file is saved again under the same name, it gets a new id. */
	readonly id: string;
	readonly bytes: number;
	/** When it was saved, on the clock of the client's node. */
	readonly savedUs: number;
	/** `contentSum` of the content. */
	readonly checksum: number;
	readonly blockCount: number;
	readonly layout: FileLayout;
}

export interface SavedFile extends FileInfo {
	/** The smallest number of copies (or shards) that a block had on synced drives when the save was acknowledged. */
	readonly standing: number;
	/** The number of copies that it should have; missing ones are made later. */
	readonly wanted: number;
}

export interface OpenedFile extends FileInfo {
	readonly content: Uint8Array;
}

/** One copy of a block, or one of its shards, on one drive of one node. */
export interface PlacedCopy {
	readonly machine: string;
	/** Index of the drive on the node. */
	readonly drive: number;
	readonly region: string;
	readonly rack: string;
	/** 0 to 8 for a coded block; 0 for a copied one. */
	readonly shard: number;
	/** State of the node according to the file system. */
	readonly state: "live" | "silent" | "draining";
}

export interface PlacedBlock {
	readonly block: string;
	readonly bytes: number;
	/** Number of different copies or shards that are needed to read it: 1 or 6. */
	readonly needed: number;
	readonly wanted: number;
	readonly places: readonly PlacedCopy[];
	/** Removed copies, the latest last, such as "shard 3 at tokyo-1, drive 0: the drive failed". */
	readonly gone: readonly string[];
}

export interface Whereabouts extends FileInfo {
	readonly blocks: readonly PlacedBlock[];
}

/** A block that can no longer be read. */
export interface LostBlock {
	readonly block: string;
	/** Its position in the file: bytes `from` to `to`, without `to`. */
	readonly from: number;
	readonly to: number;
	readonly why: string;
}

/**
 * `unavailable`: no answer in time. A change may or may not have been made; for `open`, the nodes with the file are
 * unavailable now. After all other errors nothing was changed.
 * `busy`: another client is writing this file. `lost`: some blocks are lost (`blocks` says which ones and why). `full`:
 * the drives have no space. `quota`: the folder has reached its limit. `badName`, `tooLarge`: see `detail`.
 */
export type FilesError = "unavailable" | "notFound" | "busy" | "full" | "quota" | "tooLarge" | "badName" | "lost";

export type FilesResult<Value> =
	| { readonly ok: true; readonly value: Value }
	/** `detail` is a sentence for users. */
	| { readonly ok: false; readonly error: FilesError; readonly detail: string; readonly blocks?: readonly LostBlock[] };

export interface ListOptions {
	/** Continues a list after this path. */
	readonly after?: string | undefined;
	/** At most 200, which is the default. */
	readonly limit?: number | undefined;
}

export interface FileList {
	readonly files: readonly FileInfo[];
	/** There are more files. */
	readonly more: boolean;
}
