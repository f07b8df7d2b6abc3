/**
 * The atomic writer. It writes a partial file next to the target, syncs it, renames it and syncs the folder, so that
 * after a crash or a power loss the target has either its old or its new content. An error removes the partial file.
 */
import { writeFileSync } from "node:fs";
import { type FileHandle, open, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeFolderSync, renameDurably, renameDurablySync } from "./durable-folder.ts";
import { nullIfMissing, translateFileSystemError } from "./file-errors.ts";
import { moveSync, remove, removeSync } from "./held-file.ts";
import { fileMode } from "./permissions.ts";
import { uniqueNameFor } from "./random-suffix.ts";

/** A hidden name that no concurrent writer uses. */
function uniquePartialPath(path: string): string {
	return join(dirname(path), `.${uniqueNameFor(path)}.partial`);
}

export interface AtomicWrite {
	/** Fills the partial file. */
	write(file: FileHandle): Promise<void>;
	/** Truncated if it exists, so it must not be a name that a user could have chosen. */
	readonly partialPath: string;
	/** Permissions of a new partial file, subject to the umask. */
	readonly mode?: number | undefined;
	/** Called directly before the rename. False leaves the target unchanged. */
	mayReplace?(): Promise<boolean>;
}

/** @returns false if `mayReplace` declined @throws the file system error, or any error of the callbacks */
export async function writeAtomically(path: string, options: AtomicWrite): Promise<boolean> {
	const { write, partialPath, mode, mayReplace } = options;
	const file = await open(partialPath, "w", mode);
	try {
		try {
			await write(file);
			await file.sync();
		} finally {
			await file.close();
		}
		const isAllowed = (await mayReplace?.()) ?? true;
		if (isAllowed) await renameDurably(partialPath, path);
		else await remove(partialPath);
		return isAllowed;
	} catch (error) {
		await remove(partialPath);
		throw error;
	}
}

/**
 * Replaces or creates a file, and keeps its permissions. Safe against concurrent writers: the last one wins.
 * @param mayReplace the last check for changes by other programs, which take no lock
 * @returns false if it declined
 * @throws the file system error
 */
export function replaceFile(
	path: string,
	content: string | Uint8Array,
	mayReplace: () => Promise<boolean> = async () => true,
): Promise<boolean> {
	const write = async (file: FileHandle): Promise<void> => {
		await file.writeFile(content);
		const previous = await stat(path).catch(nullIfMissing);
		// Some file systems have no permissions.
		if (previous !== null) await file.chmod(previous.mode).catch(() => {});
	};
	return writeAtomically(path, { write, partialPath: uniquePartialPath(path), mayReplace });
}

/**
 * The same steps for callers that cannot wait, such as a database transaction. Creates missing folders. By default,
 * other users can read neither those nor the file.
 * @param isDurable false skips the syncs, for many files that can be generated again
 * @throws QuorateError if the path or the disk is the cause
 */
export function replaceFileSync(
	path: string,
	content: string | Uint8Array,
	{ isDurable = true, isPrivate = true } = {},
): void {
	const partialPath = uniquePartialPath(path);
	makeFolderSync(dirname(path), { isDurable, isPrivate });
	try {
		writeFileSync(partialPath, content, { flush: isDurable, mode: fileMode(isPrivate) });
		if (isDurable) renameDurablySync(partialPath, path);
		else moveSync(partialPath, path);
	} catch (error) {
		removeSync(partialPath);
		throw translateFileSystemError(error, path) ?? error;
	}
}
