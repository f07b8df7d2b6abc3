/**
 * What the shell needs of a file system. There are two: store-files.ts stores a small file as one value in the shared
 * database, and block-files.ts uses the distributed file system.
 */
import type { Task } from "../../../core/node-api.ts";
import type { SaveOptions } from "../../files/contract.ts";

export interface FileInfo {
	readonly name: string;
	readonly bytes: number;
	/** When it was saved, on the clock of the client's node. */
	readonly savedUs: number;
	/** Checksum of the content, to check that it is unchanged. */
	readonly checksum: number;
}

export interface FileContent extends FileInfo {
	readonly content: Uint8Array;
}

export interface SavedInfo extends FileInfo {
	/** The stored copies, such as `3 of 3 copies`; empty if users cannot choose them. */
	readonly kept: string;
}

export type FileResult<Value> =
	| { readonly ok: true; readonly value: Value }
	/**
	 * `unavailable`: no answer in time; a change may or may not have been made, unless `detail` says otherwise. After all
	 * other errors nothing was changed. `damaged`: the content is corrupted. `refused`: see `detail`.
	 */
	| {
			readonly ok: false;
			readonly error: "unavailable" | "notFound" | "full" | "tooLarge" | "damaged" | "refused";
			readonly detail?: string;
	  };

export interface FileService {
	/** Size of the largest possible file. */
	readonly bytesMax: number;
	/** Whether names have folders. */
	readonly folders: boolean;
	/** Whether users can choose copies or Reed-Solomon. */
	readonly layouts: boolean;
	/** Saves a file, or replaces the one with the same name. */
	save(name: string, content: Uint8Array, layout: SaveOptions): Task<FileResult<SavedInfo>>;
	open(name: string): Task<FileResult<FileContent>>;
	/** Files whose names have this prefix, in order; `more`: there are others. */
	list(prefix: string): Task<FileResult<{ readonly files: readonly FileInfo[]; readonly more: boolean }>>;
	remove(name: string): Task<FileResult<void>>;
	/** The nodes and drives that store it now, as sentences. */
	whereis(name: string): Task<FileResult<readonly string[]>>;
}
