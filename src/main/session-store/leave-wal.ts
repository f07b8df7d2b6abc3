/**
 * Merges the `-wal` file into the database and leaves WAL mode. Needed for sessions that an earlier version did not
 * close.
 * https://www.sqlite.org/wal.html
 */
import { rmSync } from "node:fs";
import type { Database } from "../database/database.ts";

/**
 * Call before any other read. Does nothing if the file has no `-wal` or `shouldConvert` returns false.
 * @throws the raw SQLite error: busy if another program has the file open, full if the disk is
 */
export function leaveWal(database: Database, shouldConvert: () => boolean = () => true): void {
	// Exclusive mode avoids shared memory, which network drives do not support.
	database.pragma("locking_mode = EXCLUSIVE");
	try {
		if (!shouldConvert()) return;
		database.pragma("journal_mode = DELETE");
		rmSync(`${database.path}-shm`, { force: true }); // left by earlier readers
	} finally {
		database.pragma("locking_mode = NORMAL");
		database.prepare("SELECT count(*) FROM sqlite_schema").get(); // releases the exclusive lock
	}
}
