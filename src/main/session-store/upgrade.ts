/**
 * Migrates a file to the current format in one transaction. Existing data is unchanged: the migration adds tables and
 * recomputes the seal.
 */

import type { Database } from "../database/database.ts";
import { annotationsDigest } from "./annotations.ts";
import { allBranches } from "./rows.ts";
import { schemaVersion, tablesAddedInFormat2 } from "./schema.ts";
import { computeSessionSeal } from "./seal.ts";

/** @param root the root hash of the file's only run; the file must have been checked */
export function upgradeFormat(database: Database, root: Uint8Array): void {
	if (database.pragma("user_version") === schemaVersion) return;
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
