/**
 * Recovers a session that was not closed into a single file: applies its WAL or rolls back an interrupted commit, then
 * removes the journal. Does not read the session's content.
 *
 * Thread: any that may block on disk I/O.
 */
import { existsSync } from "node:fs";
import type { Database } from "../database/database.ts";
import { leaveWal } from "./leave-wal.ts";
import { withDatabase, withLock } from "./open-for-writing.ts";
import { applicationId } from "./schema.ts";
import { checkedPath } from "./session-path.ts";
import { isUnclosed, requireOwnSidecars } from "./sidecar-files.ts";

/**
 * Leaves a file that is not a session untouched.
 * @throws QuorateError `session-locked` (it is being written, or an earlier version is reading it),
 * `session-not-found`, `session-damaged`, `disk-full` or `usage` (a user's file has the name of a sidecar); no data is
 * lost
 */
export function recoverSession(givenPath: string): void {
	const path = checkedPath(givenPath);
	if (!existsSync(path) || !isUnclosed(path)) return;
	withLock(path, (lock) => {
		requireOwnSidecars(path);
		withDatabase(path, "write", (database) => {
			const isSession = (): boolean => database.pragma("application_id") === applicationId;
			leaveWal(database, isSession);
			if (isSession()) removeJournal(database);
			database.close();
		});
		lock.release();
	});
}

/** SQLite deletes a killed writer's journal that needs no rollback only when the journal mode changes. */
function removeJournal(database: Database): void {
	database.pragma("journal_mode = TRUNCATE");
	database.pragma("journal_mode = DELETE");
}
