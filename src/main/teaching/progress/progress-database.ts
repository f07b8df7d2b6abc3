/** The schema of the library's progress database. */

import { join } from "node:path";
import { applicationIds } from "../../../shared/text/file-kind.ts";
import { TransactionalDatabase } from "../../database/transactional-database.ts";

/** Entry n upgrades `user_version` n to n + 1. Append only: released entries never change. */
const migrations: readonly string[] = [
	`CREATE TABLE learners (id TEXT PRIMARY KEY, people TEXT NOT NULL, lesson TEXT, saved_ms INTEGER NOT NULL) STRICT;
	CREATE TABLE works (
		learner TEXT NOT NULL REFERENCES learners ON DELETE CASCADE, work TEXT NOT NULL,
		assignment TEXT NOT NULL, name TEXT NOT NULL, number TEXT NOT NULL, is_active INTEGER NOT NULL,
		PRIMARY KEY (learner, work)
	) STRICT;
	CREATE TABLE logs (
		id INTEGER PRIMARY KEY, learner TEXT NOT NULL REFERENCES learners ON DELETE CASCADE, work TEXT NOT NULL, lesson TEXT NOT NULL,
		step INTEGER NOT NULL, is_done INTEGER NOT NULL,
		UNIQUE (learner, work, lesson)
	) STRICT;
	CREATE TABLE entries (
		log INTEGER NOT NULL REFERENCES logs ON DELETE CASCADE, at_ms INTEGER NOT NULL, writer TEXT NOT NULL, action TEXT NOT NULL,
		PRIMARY KEY (log, at_ms, writer)
	) STRICT, WITHOUT ROWID;
	CREATE INDEX entries_by_writer ON entries (writer);
	CREATE TABLE migrated_files (learner TEXT PRIMARY KEY, hash TEXT NOT NULL) STRICT;`,
];

export const progressFileName = ".progress.db";
/** In a library on a learning platform, the progress of the browser's shared library until the first start has read it. */
export const earlierProgressFolder = ".earlier";

export class ProgressDatabase extends TransactionalDatabase {
	constructor(libraryFolder: string) {
		super(join(libraryFolder, progressFileName), {
			applicationId: applicationIds.progressDatabase,
			migrations,
			versionName: "schema version",
			firstVersion: 1,
			subject: "The progress",
			folderName: "the session folder",
			recoveryAdvice: "Restore it from a backup. Or move it away, then continue with your progress file.",
		});
	}
}
