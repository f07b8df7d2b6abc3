/** Gives a file the newest format. Existing data is unchanged. */

import { sessionFormatVersion } from "../../shared/session/session.ts";
import type { Database } from "../database/database.ts";
import { annotationsDigest } from "./annotations.ts";
import { tablesAddedInFormat2 } from "./schema.ts";
import { computeSessionSeal, type SealedRun } from "./seal.ts";

/**
 * Adds the missing tables and recomputes the seal, in one transaction.
 * @param runs all runs of the file, which must have been checked
 */
export function upgradeFormat(database: Database, runs: readonly SealedRun[]): void {
	const format = database.pragma("user_version");
	if (format === sessionFormatVersion) return;
	database.execute(`BEGIN IMMEDIATE; PRAGMA user_version = ${sessionFormatVersion}`);
	if (format === 1) for (const [, sql] of tablesAddedInFormat2) database.execute(sql);
	const seal = computeSessionSeal(runs, annotationsDigest(database, sessionFormatVersion), sessionFormatVersion);
	database.prepare("UPDATE seal SET value = ? WHERE id = 0").run(seal);
	database.execute("COMMIT");
}
