/** Turns a session file into the states that an unclean shutdown leaves behind. */
import { copyFileSync, renameSync, rmSync } from "node:fs";
import { Database } from "../../../src/main/database/database.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { tables } from "../../../src/main/session-store/schema.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";

/**
 * Leaves only the start of the run in the file and the rest in `-wal`, as the first release did when it was killed, or
 * closed while a reader was open.
 */
export function leaveUnclosed(path: string): void {
	const completePath = `${path}.whole`;
	renameSync(path, completePath);
	const { header, labText, planText, close } = openComplete(completePath);
	SessionWriter.create(path, { header, labText, planText }).close();
	close();
	const database = Database.open(path, "write");
	database.pragma("journal_mode = WAL");
	database.pragma("wal_autocheckpoint = 0");
	database.prepare("ATTACH ? AS whole").run(completePath);
	database.execute("BEGIN");
	for (const [table] of tables)
		database.execute(`DELETE FROM main.${table}; INSERT INTO main.${table} SELECT * FROM whole.${table}`);
	database.execute("COMMIT");
	for (const suffix of ["", "-wal"]) copyFileSync(path + suffix, `${path}${suffix}.left`);
	database.close();
	for (const suffix of ["", "-wal"]) renameSync(`${path}${suffix}.left`, path + suffix);
	rmSync(completePath);
}

function openComplete(path: string) {
	const session = openSession(path);
	const { header, labText, planText } = session;
	return { header, labText, planText, close: () => session.close() };
}

/** Simulates a kill during a commit: some pages are overwritten, and the originals are in `-journal`. */
export function interruptCommit(path: string): void {
	const database = Database.open(path, "write");
	database.pragma("cache_size = 10");
	database.execute("BEGIN IMMEDIATE; UPDATE parts SET records = zeroblob(octet_length(records))");
	for (const suffix of ["", "-journal"]) copyFileSync(path + suffix, `${path}${suffix}.left`);
	database.execute("ROLLBACK");
	database.close();
	for (const suffix of ["", "-journal"]) renameSync(`${path}${suffix}.left`, path + suffix);
}
