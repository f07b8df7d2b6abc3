/** Raises the format of a file. Existing data is unchanged. */

import type { Database } from "../database/database.ts";
import { annotationsDigest } from "./annotations.ts";
import { allBranches } from "./rows.ts";
import { schemaVersion, tablesAddedInFormat2 } from "./schema.ts";
import { computeSessionSeal } from "./seal.ts";

/** For a file that has been checked or created. */
export const formatOf = (database: Database): number => database.pragma("user_version") as number;

/** Gives the file at least the format of a run that is added. The caller's transaction must update the seal. */
export function requireFormat(database: Database, formatVersion: number): void {
	if (formatOf(database) < formatVersion) database.execute(`PRAGMA user_version = ${formatVersion}`);
}

/**
 * Migrates a format 1 file in one transaction, which adds tables and recomputes the seal.
 * @param root the root hash of the file's only run; the file must have been checked
 */
export function upgradeFormat(database: Database, root: Uint8Array): void {
	if (formatOf(database) >= schemaVersion) return;
	database.execute(`BEGIN IMMEDIATE; PRAGMA user_version = ${schemaVersion}`);
	for (const [, sql] of tablesAddedInFormat2) database.execute(sql);
	const seal = computeSessionSeal(
		[{ root, branches: allBranches(database, 0) }],
		annotationsDigest(database, schemaVersion),
		schemaVersion,
	);
	database.prepare("UPDATE seal SET value = ? WHERE id = 0").run(seal);
	database.execute("COMMIT");
}
