/**
 * Helpers for opening a file for writing: lock it, open it, limit its size and clean up on failure. Independent of the
 * session schema.
 *
 * Thread: the writer's.
 */
import { accessSync, constants, existsSync } from "node:fs";
import { dirname } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { Database, pageBytes } from "../database/database.ts";
import { acquireFileLock, type FileLock } from "../database/file-lock.ts";
import { removeSync } from "../files/held-file.ts";
import { fileSizeOf } from "../files/identity.ts";
import { translateError } from "./session-errors.ts";
import { requireWritableName } from "./session-path.ts";
import { requireOwnSidecars } from "./sidecar-files.ts";

/**
 * Also removes the stale sidecar files of a deleted session, unless they contain events.
 * @throws QuorateError `session-exists` if the file or a non-empty `-wal` file exists, `usage` if a user's file has
 * the name of a sidecar
 */
export function requireAbsent(path: string): void {
	if (existsSync(path))
		throw new QuorateError("session-exists", `${path} already exists`, {
			kept: "The file was not changed.",
			advice: "Use another name, or move the existing file.",
		});
	if (fileSizeOf(`${path}-wal`) > 0)
		throw new QuorateError(
			"session-exists",
			`${path}-wal already exists. It has the latest part of a session with that name`,
			{
				kept: "The file was not changed.",
				advice: "Use another name, or move this file to the folder of its session.",
			},
		);
	requireOwnSidecars(path);
	for (const suffix of ["-wal", "-shm", "-journal"]) removeSync(path + suffix);
}

/**
 * Checked up front, because SQLite reports a read-only location only as "cannot open".
 * @throws the file system error
 */
export function requireWritable(path: string): void {
	accessSync(path, constants.W_OK);
}

/** On success `action` owns the lock. If it throws, the lock is released. */
export function withLock<Result>(path: string, action: (lock: FileLock) => Result): Result {
	let lock: FileLock | undefined;
	try {
		requireWritableName(path);
		requireWritable(dirname(path));
		lock = acquireFileLock(path);
		return action(lock);
	} catch (error) {
		lock?.release();
		throw translateError(error, path);
	}
}

/**
 * Creates a database and removes the file if `action` fails.
 * @throws QuorateError `disk-full`, or else the raw error
 */
export function withNewDatabase<Result>(path: string, action: (database: Database) => Result): Result {
	try {
		return withDatabase(path, "create", action);
	} catch (error) {
		for (const suffix of ["", "-wal", "-shm", "-journal"]) removeSync(path + suffix);
		const { code, message, advice } = translateError(error, path) as QuorateError;
		throw code === "disk-full" ? new QuorateError(code, message, { kept: "Nothing was saved there.", advice }) : error;
	}
}

/** On success `action` owns the database. If it throws, the database is closed. */
export function withDatabase<Result>(
	path: string,
	mode: "create" | "write",
	action: (database: Database) => Result,
): Result {
	const database = Database.open(path, mode);
	try {
		return action(database);
	} catch (error) {
		database.close();
		throw error;
	}
}

/** @param bytesMax maximum file size; undefined for no limit */
export function limitSize(database: Database, bytesMax: number | undefined): void {
	if (bytesMax !== undefined) database.pragma(`max_page_count = ${Math.max(1, Math.floor(bytesMax / pageBytes))}`);
}
