/**
 * Renames and deletes for files that another program may hold. Windows refuses both while a file is open in Excel, and
 * for a moment while a virus scanner or an indexer reads a new one. So they are tried again for about a second there.
 * @source graceful-fs, polyfills.js
 */
import { existsSync, type RmOptions, renameSync, rmSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { heldFileError } from "./file-errors.ts";

const retryDelaysMs = [10, 20, 40, 80, 160, 320, 640];

export interface RemoveOptions {
	/** Also removes a folder with its contents. */
	readonly recursive?: boolean;
}

/** Other systems use these codes only for lasting causes, such as missing permissions. */
function isHeld(error: unknown): boolean {
	const { code = "" } = error as NodeJS.ErrnoException;
	return process.platform === "win32" && ["EPERM", "EACCES", "EBUSY"].includes(code);
}

/** @throws `error` if waiting cannot help, or QuorateError `session-locked` after the last attempt */
function delayAfter(error: unknown, attempt: number, path: string): number {
	if (!isHeld(error)) throw error;
	const delayMs = retryDelaysMs[attempt];
	if (delayMs === undefined) throw heldFileError(path, error);
	return delayMs;
}

/** @throws QuorateError `session-locked` if `path` stays held, or any other error of `change` */
async function changeWhenFree(path: string, change: () => Promise<void>): Promise<void> {
	for (let attempt = 0; ; attempt++) {
		try {
			return await change();
		} catch (error) {
			const delayMs = delayAfter(error, attempt, path);
			await new Promise((resolve) => setTimeout(resolve, delayMs));
		}
	}
}

function changeWhenFreeSync(path: string, change: () => void): void {
	for (let attempt = 0; ; attempt++) {
		try {
			change();
			return;
		} catch (error) {
			Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayAfter(error, attempt, path));
		}
	}
}

/** Windows does not tell which of the two is held. A file that is replaced is the one that users open. */
const likelyHeld = (source: string, target: string): string => (existsSync(target) ? target : source);

export function move(source: string, target: string): Promise<void> {
	return changeWhenFree(likelyHeld(source, target), () => rename(source, target));
}

export function moveSync(source: string, target: string): void {
	changeWhenFreeSync(likelyHeld(source, target), () => renameSync(source, target));
}

/** Node's own retries also cover a folder whose last file Windows has yet to delete. */
const removeFlags = ({ recursive = false }: RemoveOptions): RmOptions => ({
	force: true,
	recursive,
	maxRetries: recursive ? 3 : 0,
});

/** Does nothing if the path does not exist. */
export function remove(path: string, options: RemoveOptions = {}): Promise<void> {
	return changeWhenFree(path, () => rm(path, removeFlags(options)));
}

export function removeSync(path: string, options: RemoveOptions = {}): void {
	changeWhenFreeSync(path, () => rmSync(path, removeFlags(options)));
}
