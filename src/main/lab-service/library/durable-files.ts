/**
 * File operations for the editor's labs and drafts: atomic, synced to disk, and serialised between windows and
 * processes.
 */
import { randomBytes } from "node:crypto";
import { chmod, mkdir, open, readFile, rename, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "../../../shared/errors.ts";
import { checkFileSize, type TextFileOptions } from "../../../shared/text/text-decoding.ts";
import { lockSession, type SessionLock } from "../../database/lock.ts";
import { isDiskFull, translateFileSystemError } from "../../files/file-errors.ts";

const lockRetryMs = 20;
const lockAttemptsMax = 250;

export const randomSuffix = (): string => randomBytes(6).toString("hex");

export function nullIfMissing(error: NodeJS.ErrnoException): null {
	if (error.code === "ENOENT" || error.code === "ENOTDIR") return null;
	throw error;
}

/** Null if there is no regular file at the path. @throws QuorateError `lab-invalid` if it is too large */
export async function readBytes(path: string, options: TextFileOptions): Promise<Uint8Array | null> {
	const stats = await stat(path).catch(nullIfMissing);
	if (stats?.isFile() !== true) return null;
	checkFileSize(stats.size, options);
	return readFile(path).catch(nullIfMissing);
}

/**
 * Makes the folder's entries durable. Windows and some network drives cannot sync a folder, so failures are ignored.
 */
export async function syncFolder(path: string): Promise<void> {
	const folder = await open(path, "r").catch(() => null);
	await folder?.sync().catch(() => {});
	await folder?.close();
}

export async function makeFolder(path: string): Promise<void> {
	if ((await mkdir(path, { recursive: true })) !== undefined) await syncFolder(dirname(path));
}

export async function writeNewFile(path: string, bytes: Uint8Array): Promise<void> {
	const file = await open(path, "wx");
	try {
		await file.writeFile(bytes);
		await file.sync();
	} finally {
		await file.close();
	}
}

/**
 * Replaces or creates a file, and keeps its permissions.
 * @param mayReplace asked directly before the rename, because other editors take no lock
 * @returns false if it declined
 */
export async function replaceFile(
	path: string,
	bytes: Uint8Array,
	mayReplace: () => Promise<boolean> = async () => true,
): Promise<boolean> {
	const stagedPath = join(dirname(path), `.${basename(path).slice(0, 100)}.${randomSuffix()}.partial`);
	try {
		await writeNewFile(stagedPath, bytes);
		const previous = await stat(path).catch(nullIfMissing);
		// some file systems have no permissions
		if (previous !== null) await chmod(stagedPath, previous.mode).catch(() => {});
		if (!(await mayReplace())) return false;
		await rename(stagedPath, path);
		await syncFolder(dirname(path));
		return true;
	} finally {
		await rm(stagedPath, { force: true });
	}
}

/** Gives errors of the file system and of the lock file a message for users. Returns other errors unchanged. */
function toUserError(error: unknown, folder: string): unknown {
	const { code, path = folder } = error as NodeJS.ErrnoException;
	if (error instanceof QuorateError || typeof code !== "string" || !/^(E[A-Z]+$|SQLITE_)/.test(code)) return error;
	const kept = "The saved labs and drafts were not changed.";
	const translated = translateFileSystemError(error, path);
	if (translated?.code === "disk-full" || isDiskFull(join(folder, "file")))
		return new QuorateError("disk-full", "Disk full", { kept, advice: "Free some space, or download the lab." });
	const advice = "Check the disk and your permissions for the folder, or download the lab.";
	return new QuorateError("not-here", translated?.message ?? `${path} cannot be used (${code})`, { kept, advice });
}

/** Runs the writes to one library one after the other, also across processes. */
export class WriteLock {
	readonly #libraryFolder: string;
	#lastWrite: Promise<unknown> = Promise.resolve();

	constructor(libraryFolder: string) {
		this.#libraryFolder = libraryFolder;
	}

	/** Resolves when the queued writes have ended. */
	get idle(): Promise<unknown> {
		return this.#lastWrite;
	}

	/** @throws QuorateError `too-busy`, `disk-full`, `not-here`, or that of `write` */
	run<Result>(write: () => Promise<Result>): Promise<Result> {
		const result = this.#lastWrite
			.then(async () => {
				const lock = await this.#acquire();
				return write().finally(() => lock.release());
			})
			.catch((error: unknown) => Promise.reject(toUserError(error, this.#libraryFolder)));
		this.#lastWrite = result.catch(() => {});
		return result;
	}

	async #acquire(): Promise<SessionLock> {
		await makeFolder(this.#libraryFolder);
		for (let attempt = 0; attempt < lockAttemptsMax; attempt++) {
			try {
				return lockSession(join(this.#libraryFolder, ".editor"));
			} catch (error) {
				if (!(error instanceof QuorateError && error.code === "session-locked")) throw error;
				await delay(lockRetryMs);
			}
		}
		throw new QuorateError("too-busy", "Another Quorate is saving in this library", {
			kept: "Nothing was changed.",
			advice: "Try again in a moment.",
		});
	}
}
