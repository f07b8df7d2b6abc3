/**
 * The session folder: maps session names to paths, and moves, copies and deletes their files without reading them.
 * Names are validated again here, although the contract has checked them, because they become paths.
 */

import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { copyFile, lstat, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { describeLackOfSpace, QuorateError } from "../../../shared/errors.ts";
import { acquireFileLock, type FileLock } from "../../database/file-lock.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { heldFileError, nullIfMissing } from "../../files/file-errors.ts";
import { moveSync, remove, removeSync } from "../../files/held-file.ts";
import { fileSizeOf, readFileIdentity } from "../../files/identity.ts";
import { statIfExists } from "../../files/stat.ts";
import { requireWritableName } from "../../session-store/session-path.ts";
import { isUnclosed, sidecarSuffixes } from "../../session-store/sidecar-files.ts";
import type { Owner } from "../connection/connection.ts";
import { isVisibleTo, newRecord, type OwnerRecord, OwnerRecords } from "./owner-records.ts";
import { ScratchFiles } from "./scratch-files.ts";
import { extension, isSessionName, sessionOfFileName, toPortableName, truncateName } from "./session-names.ts";

/**
 * How a session was last viewed, which file it was opened from, and the name of its last exported copy. Kept in
 * `.layouts`, `.positions`, `.origins` and `.exports`, so that viewing never changes a session.
 */
export const viewFileKinds = ["layout", "position", "origin", "export"] as const;
type ViewFileKind = (typeof viewFileKinds)[number];

const nameAttemptsMax = 1_000;
const listedSessionsMax = 10_000;
const statBatchSize = 64;
const viewFileBytesMax = 4_194_304;
const incomingAgeMsMax = 86_400_000;

export interface LibraryEntry {
	readonly session: string;
	readonly bytes: number;
	readonly changedMs: number;
}

/** Wraps a file system error in a user-facing one; a QuorateError passes through. */
function toUserError(error: unknown, operation: string, kept: string): QuorateError {
	if (error instanceof QuorateError) return error;
	const { code = "unknown", path = "The session" } = error as NodeJS.ErrnoException;
	if (code === "EBUSY") return heldFileError(path, error);
	const lackOfSpace = describeLackOfSpace(error);
	if (lackOfSpace !== undefined)
		return new QuorateError("disk-full", `${lackOfSpace}: the session could not be ${operation}`, {
			kept,
			advice: "Free some space, then try again.",
		});
	return new QuorateError("not-here", `The session could not be ${operation} (${code})`, {
		kept,
		advice: "Check the disk and your permissions for the session folder.",
	});
}

/** Plain copy of a session file and its WAL. */
async function copyWithWal(path: string, targetPath: string): Promise<void> {
	for (const suffix of ["-wal", ""]) if (existsSync(path + suffix)) await copyFile(path + suffix, targetPath + suffix);
}

/**
 * Takes the write lock of a session.
 * @returns null when there is no lock file and none can be created: a full disk must not prevent deleting sessions
 * @throws QuorateError `session-locked`, or `usage` if a user's file has the name of the lock file
 */
export function lockForMove(path: string): FileLock | null {
	const hadLockFile = existsSync(`${path}-lock`);
	try {
		return acquireFileLock(path);
	} catch (error) {
		if (error instanceof QuorateError && error.code === "usage") throw error;
		if (!hadLockFile && !(error instanceof QuorateError && error.code === "session-locked")) return null;
		throw new QuorateError("session-locked", "This session is in use by another Quorate", {
			kept: "It was not changed.",
			advice: "End its run there first.",
			cause: error,
		});
	}
}

export class Library {
	readonly folder: string;
	readonly trashFolder: string;
	readonly scratch: ScratchFiles;
	readonly owners: OwnerRecords;
	readonly trashOwners: OwnerRecords;
	readonly #copy: (path: string, copy: string) => Promise<void>;

	/**
	 * @param folder created on first use
	 * @param copy must be safe against concurrent writers if the source can be open elsewhere
	 */
	constructor(folder: string, copy: (path: string, copy: string) => Promise<void> = copyWithWal) {
		this.folder = folder;
		this.trashFolder = join(folder, ".trash");
		this.scratch = new ScratchFiles(folder);
		this.owners = new OwnerRecords(folder, "sessions");
		this.trashOwners = new OwnerRecords(folder, "trash");
		this.#copy = copy;
	}

	/** @throws QuorateError `disk-full`, `not-here` */
	makeFolder(): void {
		try {
			makeFolderSync(this.folder);
		} catch (error) {
			const { code = "" } = error as NodeJS.ErrnoException;
			const lackOfSpace = describeLackOfSpace(error);
			throw new QuorateError(
				lackOfSpace === undefined ? "not-here" : "disk-full",
				lackOfSpace === undefined
					? `The session folder could not be created (${code})`
					: `${lackOfSpace}: the session folder could not be created`,
				{
					kept: "Quorate was not started.",
					advice: "Set another folder with --library or QUORATE_LIBRARY.",
				},
			);
		}
	}

	pathOf(session: string): string {
		if (!isSessionName(session)) throw new QuorateError("request-invalid", "This is not a valid session name");
		return join(this.scratch.has(session) ? this.scratch.folder : this.folder, `${session}${extension}`);
	}

	/** @throws QuorateError `session-not-found` */
	requirePath(session: string): string {
		const path = this.pathOf(session);
		if (statIfExists(path)?.isFile() === true) return path;
		throw new QuorateError("session-not-found", `Session not found: "${session}"`, {
			advice: "It may have been moved or renamed.",
		});
	}

	has(session: string): boolean {
		return existsSync(this.pathOf(session));
	}

	ownerOf(session: string): Owner {
		this.pathOf(session); // validates the name
		return this.scratch.has(session) ? null : (this.owners.read(session)?.owner ?? null);
	}

	/** Includes the names of sessions that another program has deleted. */
	async listOwned(owner: string): Promise<readonly string[]> {
		return [...(await this.owners.ownedBy(owner)).keys()].filter(isSessionName);
	}

	isVisible(session: string, viewer: Owner): boolean {
		return [null, viewer].includes(this.ownerOf(session));
	}

	/** @throws QuorateError `session-not-found`, without the session's name */
	requireVisible(session: string, viewer: Owner): void {
		if (this.isVisible(session, viewer)) return;
		throw new QuorateError("session-not-found", "This session was saved under another name than yours", {
			advice: "If it is your session, select your name on the start page first.",
		});
	}

	/** True if the session's writer was killed before it closed the file. */
	isUnclosed(session: string): boolean {
		return isUnclosed(this.pathOf(session));
	}

	/** Sessions with journal or lock files: left by a killed process, or being written by another. */
	async listUnclosed(): Promise<readonly string[]> {
		const names = await readdir(this.folder).catch(() => []); // `list` reports this error
		const sessions = names.flatMap((name) =>
			sidecarSuffixes.flatMap((suffix) =>
				name.endsWith(extension + suffix) ? [name.slice(0, -(extension + suffix).length)] : [],
			),
		);
		return [...new Set(sessions)].filter((session) => isSessionName(session) && this.has(session));
	}

	/** The viewer's own and the shared sessions, newest first. Stats files in batches, so that other calls need not wait. */
	async list(viewer: Owner = null): Promise<readonly (LibraryEntry & { readonly isOwn?: true })[]> {
		const names = await readdir(this.folder).catch((error: NodeJS.ErrnoException) => {
			if (error.code === "ENOENT") return []; // not created yet
			throw new QuorateError("not-here", `The session folder could not be read (${error.code ?? "unknown"})`, {
				kept: "Nothing was changed.",
			});
		});
		// Read after the names, because a record is written before its session.
		const records = await this.owners.readAll();
		// The type of an entry is not enough: Windows reports the files of OneDrive as links here.
		const sessions = [...new Set(names.flatMap((name) => sessionOfFileName(name) ?? []))].filter((session) =>
			isVisibleTo(records.get(session), viewer),
		);
		const entries: LibraryEntry[] = [];
		for (let offset = 0; offset < sessions.length; offset += statBatchSize) {
			const batch = await Promise.all(
				sessions.slice(offset, offset + statBatchSize).map((session) => this.entry(session)),
			);
			for (const entry of batch) if (entry !== null) entries.push(entry);
		}
		return entries
			.sort((a, b) => b.changedMs - a.changedMs || (a.session < b.session ? -1 : 1))
			.slice(0, listedSessionsMax)
			.map((entry) => (records.has(entry.session) ? { ...entry, isOwn: true } : entry));
	}

	/** Null if there is no regular file with that name. */
	async entry(session: string): Promise<LibraryEntry | null> {
		try {
			const stats = await lstat(this.pathOf(session));
			return stats.isFile() ? { session, bytes: stats.size, changedMs: stats.mtimeMs } : null;
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
			throw error;
		}
	}

	/** The session name for a path; null if the path is not a session of this library. */
	nameOf(path: string): string | null {
		const session = sessionOfFileName(basename(path));
		if (session === null || !this.has(session)) return null;
		// The library's folder may have several paths, through links.
		return readFileIdentity(this.pathOf(session)) === readFileIdentity(path) ? session : null;
	}

	/**
	 * Sanitises `preferredName` and makes it unique by appending 2, 3 and so on.
	 * @param record is stored under that name, before the caller creates the file
	 */
	uniqueName(preferredName: string, record: OwnerRecord | null = null, isReserved = (_name: string) => false): string {
		const stem = toPortableName(preferredName);
		this.makeFolder();
		for (let suffix = 1; suffix <= nameAttemptsMax; suffix++) {
			const name = suffix === 1 ? stem : `${stem} ${suffix}`;
			if (isReserved(name) || this.has(name) || fileSizeOf(`${this.pathOf(name)}-wal`) > 0) continue;
			if (record === null ? !this.owners.has(name) : this.owners.create(name, record)) return name;
		}
		throw new QuorateError("session-exists", `There are already ${nameAttemptsMax} sessions with the name "${stem}"`, {
			advice: "Rename some of them.",
		});
	}

	/** Whether the names differ only in case and refer to one file, as on the default disks of Windows and macOS. */
	isCaseAlias(session: string, otherName: string): boolean {
		if (session === otherName || session.toLowerCase() !== otherName.toLowerCase()) return false;
		return readFileIdentity(this.requirePath(session)) === readFileIdentity(this.pathOf(otherName));
	}

	/** @throws QuorateError `session-not-found`, `session-exists`; QuorateError `usage` when the name is too long */
	requireRenamable(session: string, newName: string): void {
		this.requirePath(session);
		if (this.scratch.has(session)) throw new QuorateError("usage", "The run of a lesson cannot be renamed");
		requireWritableName(this.pathOf(newName));
		if (!existsSync(this.pathOf(newName))) return;
		throw new QuorateError("session-exists", `A session with the name "${newName}" already exists`, {
			kept: "Nothing was changed.",
			advice: "Use another name.",
		});
	}

	/** Renames the session's view files. */
	moveLayout(session: string, newName: string): void {
		for (const kind of viewFileKinds) {
			const path = this.viewFilePath(kind, session);
			if (existsSync(path)) moveSync(path, this.viewFilePath(kind, newName));
		}
	}

	/** Keeps other processes from recording into the session during `work`. @throws QuorateError `session-locked` */
	async whileLocked<Result>(session: string, work: () => Promise<Result> | Result): Promise<Result> {
		const lock = lockForMove(this.pathOf(session));
		try {
			return await work();
		} finally {
			lock?.release();
		}
	}

	rename(session: string, newName: string): void {
		this.requireRenamable(session, newName);
		try {
			const sourcePath = this.pathOf(session);
			for (const file of this.filesOf(session)) moveSync(file, this.pathOf(newName) + file.slice(sourcePath.length));
			this.moveLayout(session, newName);
		} catch (error) {
			throw toUserError(error, "renamed", "It was not changed.");
		}
	}

	async duplicate(session: string, owner: Owner = null): Promise<string> {
		const copyName = await this.importFile(this.requirePath(session), `${session} copy`, owner);
		// A file has only one working copy.
		for (const kind of ["layout", "position"] as const) {
			const text = this.readViewFile(kind, session);
			if (text !== null) this.writeViewFile(kind, copyName, text);
		}
		return copyName;
	}

	/** A session's file and the journals of a killed writer. The lock file is left to its holder. */
	filesOf(session: string): readonly string[] {
		const path = this.requirePath(session);
		return ["", ...sidecarSuffixes]
			.filter((suffix) => suffix !== "-lock")
			.map((suffix) => path + suffix)
			.filter((file) => existsSync(file));
	}

	/** Moves a session and its journals to the library's trash folder. */
	trash(session: string, nowMs: number): void {
		const sourcePath = this.requirePath(session);
		const folder = this.trashFolder;
		try {
			makeFolderSync(folder);
			const name = this.#unusedTrashName(session, nowMs);
			const target = join(folder, name + extension);
			for (const file of this.filesOf(session)) moveSync(file, target + file.slice(sourcePath.length));
			this.owners.move(session, { records: this.trashOwners, name });
			this.deleteLayout(session);
		} catch (error) {
			throw toUserError(error, "moved to the trash", "It was not changed.");
		}
	}

	#unusedTrashName(session: string, nowMs: number): string {
		for (let stamp = nowMs; ; stamp++) {
			const name = `${truncateName(session)} ${stamp}`;
			if (!existsSync(join(this.trashFolder, name + extension))) return name;
		}
	}

	/** Deletes a session without the trash, or what is left of one. Its record goes last, so that it never becomes shared. */
	erase(session: string): void {
		for (const file of this.has(session) ? this.filesOf(session).toReversed() : []) removeSync(file);
		this.deleteLayout(session);
		this.owners.write(session, null);
	}

	/** Deletes the view files, so that a later session with this name does not inherit them. */
	deleteLayout(session: string): void {
		for (const kind of viewFileKinds) this.deleteViewFile(kind, session);
	}

	/** Moves a complete file on the same file system into the library. @returns the session name */
	adopt(path: string, preferredName: string, record: OwnerRecord | null): string {
		const name = this.uniqueName(preferredName.replace(/\.quorate$/i, ""), record);
		moveSync(path, this.pathOf(name));
		return name;
	}

	/**
	 * Copies an external file into the library; it appears only once complete.
	 * @returns the session name
	 * @throws QuorateError `disk-full`, `not-here`
	 */
	async importFile(path: string, preferredName: string, owner: Owner): Promise<string> {
		const suffixes = ["-wal", ""];
		let stagedPath = "";
		try {
			stagedPath = join(this.incomingFolder(), `${process.pid}-copy-${randomBytes(6).toString("hex")}`);
			await this.#copy(path, stagedPath);
			const name = this.uniqueName(preferredName.replace(/\.quorate$/i, ""), newRecord(owner));
			for (const suffix of suffixes)
				if (existsSync(stagedPath + suffix)) moveSync(stagedPath + suffix, this.pathOf(name) + suffix);
			return name;
		} catch (error) {
			if (stagedPath !== "") for (const suffix of suffixes) removeSync(stagedPath + suffix);
			throw toUserError(error, "copied", "It was not changed, and no incomplete copy is left.");
		}
	}

	/** Staging folder for uploads and copies that are incomplete or not yet validated. */
	incomingFolder(): string {
		const folder = join(this.folder, ".incoming");
		makeFolderSync(folder);
		return folder;
	}

	/** Deletes old staged files, which a killed process left behind. */
	async sweepIncoming(nowMs: number, ageMsMax = incomingAgeMsMax): Promise<void> {
		const folder = join(this.folder, ".incoming");
		for (const name of await readdir(folder).catch(() => [])) {
			const path = join(folder, name);
			const stats = await stat(path).catch(() => null);
			// retried at the next start
			if (stats !== null && nowMs - stats.mtimeMs > ageMsMax) await remove(path, { recursive: true }).catch(() => {});
		}
	}

	/** The sessions that have a file of this kind. Some may have been deleted by another program. */
	async listViewFiles(kind: ViewFileKind): Promise<readonly string[]> {
		const names = await readdir(join(this.folder, `.${kind}s`)).catch(nullIfMissing);
		return (names ?? []).flatMap((name) => /^(.+)\.json$/s.exec(name)?.[1] ?? []).filter(isSessionName);
	}

	deleteViewFile(kind: ViewFileKind, session: string): void {
		removeSync(this.viewFilePath(kind, session));
	}

	readViewFile(kind: ViewFileKind, session: string): string | null {
		const path = this.viewFilePath(kind, session);
		try {
			return statSync(path).size <= viewFileBytesMax ? readFileSync(path, "utf8") : null;
		} catch (error) {
			// Another window can delete the session at any moment.
			return nullIfMissing(error as NodeJS.ErrnoException);
		}
	}

	writeViewFile(kind: ViewFileKind, session: string, text: string): void {
		this.requirePath(session);
		if (this.scratch.has(session)) return; // scratch sessions are never reopened
		replaceFileSync(this.viewFilePath(kind, session), text, { isDurable: kind === "origin" });
	}

	viewFilePath(kind: ViewFileKind, session: string): string {
		this.pathOf(session); // validates the name
		return join(this.folder, `.${kind}s`, `${session}.json`);
	}
}
