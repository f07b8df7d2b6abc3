/**
 * A database shared by several processes, with schema migrations, transactions and user-facing errors. Each transaction
 * reopens the file, so no lock or stale handle outlives it. Blocks its thread.
 */
import { statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { z } from "../../shared/encoding/schema.ts";
import { describeLackOfSpace, QuorateError } from "../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../shared/newer-format.ts";
import { makeFolderSync } from "../files/durable-folder.ts";
import { heldFileError, isDiskFull, isHeldByAnotherProgram } from "../files/file-errors.ts";
import { privateFileMode } from "../files/permissions.ts";
import { statIfExists } from "../files/stat.ts";
import { Database, isBusy, isCorruptionError, needsCopy } from "./database.ts";
import { openReadable } from "./readable-file.ts";

const busyTimeoutMs = 20_000;

export const savedWorkIsSafe = "What was saved before is unchanged.";

export interface DatabaseFormat {
	readonly applicationId: number;
	/** Entry n upgrades `user_version` n to n + 1. */
	readonly migrations: readonly string[];
	/** For messages: "marks format". */
	readonly versionName: string;
	/** The documented version that `user_version` 1 stands for. */
	readonly firstVersion: number;
	/** For messages, in the singular: "The progress". */
	readonly subject: string;
	/** For messages: "the session folder". */
	readonly folderName: string;
	readonly recoveryAdvice: string;
}

export class TransactionalDatabase {
	readonly path: string;
	readonly #format: DatabaseFormat;

	constructor(path: string, format: DatabaseFormat) {
		this.path = resolve(path);
		this.#format = format;
	}

	/** Reads one consistent state. Creates no file. @returns undefined if nothing was ever saved @throws QuorateError */
	read<Result>(query: (database: Database) => Result): Result | undefined {
		try {
			if (statIfExists(this.path) === undefined) return undefined;
			try {
				// Write access lets SQLite roll back the journal of a killed process. It falls back to read-only by itself.
				return this.#withConnection("write", (database) => this.#query(database, query));
			} catch (error) {
				if (!needsCopy(error) || !statSync(this.path).isFile()) throw error;
				const file = openReadable(this.path);
				try {
					return this.#query(file.database, query);
				} finally {
					file.close();
				}
			}
		} catch (error) {
			throw this.#translate(error, "read");
		}
	}

	/** Runs `change` in one transaction, which is on disk when this returns. @throws QuorateError after rolling back */
	write<Result>(change: (database: Database) => Result): Result {
		try {
			makeFolderSync(dirname(this.path));
			// SQLite would let everybody read a new database. Its journal gets the permissions of this file.
			if (statIfExists(this.path) === undefined) writeFileSync(this.path, "", { flag: "a", mode: privateFileMode });
			return this.#withConnection("create", (database) => {
				// The default rollback journal works on network drives; WAL does not. EXTRA also syncs the journal's deletion.
				database.execute(
					"PRAGMA synchronous = EXTRA; PRAGMA foreign_keys = ON; PRAGMA secure_delete = ON; BEGIN IMMEDIATE",
				);
				const { applicationId, migrations } = this.#format;
				const pendingMigrations = migrations.slice(this.#readVersion(database));
				for (const migration of pendingMigrations) database.execute(migration);
				if (pendingMigrations.length > 0)
					database.execute(`PRAGMA application_id = ${applicationId}; PRAGMA user_version = ${migrations.length}`);
				const result = change(database);
				database.execute("COMMIT");
				return result;
			});
		} catch (error) {
			throw this.#translate(error, "saved");
		}
	}

	/** Rebuilds the file. Even with `secure_delete`, the unused parts of pages can keep copies of deleted rows. */
	vacuum(): void {
		try {
			this.#withConnection("write", (database) => database.execute("PRAGMA secure_delete = ON; VACUUM"));
		} catch (error) {
			throw this.#translate(error, "saved");
		}
	}

	#query<Result>(database: Database, query: (database: Database) => Result): Result | undefined {
		return database.inReadTransaction(() => (this.#readVersion(database) === 0 ? undefined : query(database)));
	}

	#withConnection<Result>(mode: "create" | "write", use: (database: Database) => Result): Result {
		const database = Database.open(this.path, mode);
		try {
			database.pragma(`busy_timeout = ${busyTimeoutMs}`);
			return use(database);
		} finally {
			database.close(); // rolls back an open transaction
		}
	}

	/** @returns 0 for an empty database */
	#readVersion(database: Database): number {
		const { applicationId, migrations, subject, versionName, firstVersion } = this.#format;
		const version = Number(database.pragma("user_version"));
		if (version === 0 && database.prepare("SELECT 1 FROM sqlite_schema").get() === undefined) return 0;
		if (version < 1 || database.pragma("application_id") !== applicationId) throw this.#damagedError();
		if (version <= migrations.length) return version;
		const offset = firstVersion - 1;
		const problem = describeNewerFormat(version + offset, {
			name: versionName,
			versionMax: migrations.length + offset,
		});
		throw new QuorateError("session-unsupported", `${subject} in ${this.path} ${problem}.`, {
			kept: "The file was not changed.",
			advice: updateAdvice,
		});
	}

	#damagedError(cause?: unknown): QuorateError {
		return new QuorateError("session-damaged", `${this.#format.subject} in ${this.path} is damaged.`, {
			kept: "The file was not changed.",
			advice: this.#format.recoveryAdvice,
			cause,
		});
	}

	#translate(error: unknown, verb: "read" | "saved"): unknown {
		if (error instanceof QuorateError) return error;
		if (isCorruptionError(error) || error instanceof SyntaxError || error instanceof z.core.$ZodError)
			return this.#damagedError(error);
		const { code = "" } = error as NodeJS.ErrnoException;
		const failureMessage = `${this.#format.subject} cannot be ${verb}`;
		const details = (advice: string) => ({ kept: savedWorkIsSafe, advice, cause: error });
		if (isBusy(error))
			return new QuorateError(
				"session-locked",
				`${failureMessage}: another program is using ${this.path}.`,
				details("Try again in a moment."),
			);
		if (code === "EBUSY" || (/^SQLITE_(CANTOPEN|READONLY|IOERR)/.test(code) && isHeldByAnotherProgram(this.path)))
			return heldFileError(this.path, error);
		if (/^(SQLITE_READONLY|EROFS)/.test(code))
			return new QuorateError(
				"not-here",
				`${failureMessage}: ${this.path} is read-only.`,
				details(`Check your permissions for ${this.#format.folderName}.`),
			);
		const lackOfSpace = describeLackOfSpace(error);
		if (lackOfSpace === undefined && !/^(SQLITE_(IOERR|CANTOPEN|PERM|PROTOCOL)|E[A-Z]+$)/.test(code)) return error;
		if (lackOfSpace !== undefined || isDiskFull(this.path))
			return new QuorateError(
				"disk-full",
				`${lackOfSpace ?? "Disk full"}. ${failureMessage}.`,
				details("Free some space, then try again."),
			);
		return new QuorateError(
			"not-here",
			`${failureMessage} in ${this.path} (${code}).`,
			details(`Check the disk, your disk quota and your permissions for ${this.#format.folderName}.`),
		);
	}
}
