/**
 * Enforces one writer per file, across processes, with an exclusive lock on an empty sidecar database, `NAME-lock`. The
 * operating system releases the lock however the process ends, so a killed writer blocks nobody. Readers never touch
 * it; SQLite's exclusive mode on the file itself would lock them out.
 *
 * The writer removes the lock file on close. A stale one is harmless and is reused.
 */
import { rmSync } from "node:fs";
import { QuorateError } from "../../shared/errors.ts";
import { fileSizeOf, readFileIdentity } from "../files/identity.ts";
import { Database, isBusy } from "./database.ts";

export interface FileLock {
	release(): void;
}

const attemptsMax = 8;

/** For a user's file that has the name of a database's lock file or journal. */
export function sidecarTakenError(path: string): QuorateError {
	return new QuorateError("usage", `${path} already exists, and Quorate needs that name for a temporary file`, {
		kept: "No file was changed.",
		advice: "Rename that file, or use another name.",
	});
}

/**
 * @returns the connection that holds the lock; "busy" if another writer holds it; "retry" if the lock file was created,
 * deleted or replaced during the attempt
 */
function tryLock(path: string): Database | "busy" | "retry" {
	const identityBefore = readFileIdentity(path);
	const database = Database.open(path, "create");
	try {
		database.execute("PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE");
	} catch (error) {
		database.close();
		if (isBusy(error)) return "busy";
		throw error;
	}
	// The previous holder may have deleted the file between our open and our lock.
	if (identityBefore !== "" && readFileIdentity(path) === identityBefore) return database;
	database.close();
	return "retry";
}

function release(path: string, database: Database): void {
	try {
		rmSync(path, { force: true }); // delete while still locked, so that no other writer can own it
	} catch {
		// Windows cannot delete an open file; retried below
	}
	database.close();
	if (process.platform !== "win32") return;
	try {
		rmSync(path, { force: true });
	} catch {
		// another writer has already opened it
	}
}

/** @throws QuorateError `session-locked` when another writer holds the lock, `usage` if its name is taken */
export function acquireFileLock(lockedPath: string): FileLock {
	const path = `${lockedPath}-lock`;
	// A lock file is always empty. Anything else belongs to the user, and releasing the lock would delete it.
	if (fileSizeOf(path) > 0) throw sidecarTakenError(path);
	for (let attempt = 0; attempt < attemptsMax; attempt++) {
		const outcome = tryLock(path);
		if (outcome === "busy") break;
		if (outcome === "retry") continue;
		let isHeld = true;
		return {
			release: () => {
				if (isHeld) release(path, outcome);
				isHeld = false;
			},
		};
	}
	throw new QuorateError("session-locked", `${lockedPath} is being written by another program`, {
		kept: "The file was not changed.",
		advice: "Wait until that program has finished, or use another name. You can read the file now.",
	});
}
