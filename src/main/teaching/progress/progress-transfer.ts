/**
 * The long operations on a library's progress. Files and sessions are read outside of transactions, so that appends do
 * not wait.
 */

import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { type LearnerView, progressLimits, type UnreadableFile } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Database } from "../../database/database.ts";
import { type ArchivedFile, type ArchiveSource, extractArchive, writeArchive } from "./archive-file.ts";
import { type Format1File, shortHash } from "./format-1.ts";
import { format1Folder, readFormat1Folder } from "./format-1-folder.ts";
import { convertWithRuns, findOtherStudentsSessions } from "./format-1-runs.ts";
import type { LearnerRecord } from "./learner-record.ts";
import { findLearner, learnerRemovedError, readRecord } from "./learner-tables.ts";
import { copyWork, mergeRecord, resolveOwnerId } from "./merge-record.ts";
import { encodeCopyBody } from "./platform/copy-body.ts";
import { joinPlatform } from "./platform/platform-learner.ts";
import { ProgressDatabase } from "./progress-database.ts";
import { encodeProgressFile, readProgressFile } from "./progress-file.ts";
import { type HandInBackup, restoreHandIn } from "./restore-hand-in.ts";

/** A file is migrated again if an older Quorate has changed it since, unless its learner was removed. */
function needsMigration(database: Database, id: string, file: Format1File): boolean {
	const migrated = database.prepare("SELECT hash FROM migrated_files WHERE learner = ?").get(id);
	return migrated === undefined || (migrated.hash !== shortHash(file) && findLearner(database, id) !== undefined);
}

export class ProgressTransfer {
	readonly #folder: string;
	readonly #database: ProgressDatabase;

	constructor(libraryFolder: string) {
		this.#folder = libraryFolder;
		this.#database = new ProgressDatabase(libraryFolder);
	}

	exportFile(learner: string): Uint8Array {
		return encodeProgressFile(this.#readRecord(learner));
	}

	writeArchive(target: string, sources: readonly ArchiveSource[]): readonly ArchivedFile[] {
		return writeArchive(target, sources);
	}

	extractArchive(file: { readonly path: string; readonly name: string }, folder: string): readonly ArchivedFile[] {
		return extractArchive(file, folder);
	}

	importFile({ path, name }: { readonly path: string; readonly name: string }): LearnerView {
		const file = readProgressFile({ path, name });
		const record =
			file.version === 1
				? convertWithRuns(
						file,
						this.#folder,
						findOtherStudentsSessions(file, [...readFormat1Folder(this.#folder).files.values()]),
					)
				: file;
		return this.#database.write((database) =>
			mergeRecord(database, { ...record, id: resolveOwnerId(database, record) }),
		);
	}

	restoreHandIn(handIn: HandInBackup, current: string | null): LearnerView {
		return this.#database.write((database) => restoreHandIn(database, handIn, current));
	}

	joinPlatform(request: CallRequest<"progress.joinPlatform">): CallReply<"progress.joinPlatform"> {
		return joinPlatform(this.#database, this.#folder, request);
	}

	encodeCopy({ learner }: CallRequest<"progress.encodeCopy">): CallReply<"progress.encodeCopy"> {
		return encodeCopyBody(this.#readRecord(learner));
	}

	copyWork(request: CallRequest<"progress.adopt">): LearnerView {
		return this.#database.write((database) => copyWork(database, request));
	}

	#readRecord(learner: string): LearnerRecord {
		const record = this.#database.read((database) => readRecord(database, learner));
		if (record === undefined) throw learnerRemovedError();
		return record;
	}

	/** Copies the library's format 1 files into the database, and leaves them in place. @returns the files that failed */
	migrate(): readonly UnreadableFile[] {
		const { files, unreadable } = readFormat1Folder(this.#folder);
		const pending =
			this.#database.read((database) => [...files].filter(([id, file]) => needsMigration(database, id, file))) ?? files;
		for (const [id, file] of pending) {
			try {
				const record = convertWithRuns(file, this.#folder);
				this.#database.write((database) => {
					if (!needsMigration(database, id, file)) return; // another process was faster
					mergeRecord(database, { ...record, id });
					database.prepare("INSERT OR REPLACE INTO migrated_files VALUES (?, ?)").run(id, shortHash(file));
				});
			} catch (error) {
				if (!(error instanceof QuorateError) || error.code === "session-locked") throw error;
				unreadable.push({ file: join(format1Folder, `${id}.json`), problem: error.message });
			}
		}
		return unreadable.slice(0, progressLimits.unreadableFiles);
	}
}
