/**
 * The SQLite wrapper: opens files with hardened settings, caches prepared statements and translates SQLite errors into
 * actionable ones. Must not depend on the session schema.
 *
 * Thread: the owner of the connection (the recorder thread for writing, any for reading).
 */
import Sqlite from "better-sqlite3";
import { QuorateError } from "../../shared/errors.ts";
import { diskFullError, isDiskFull, translateFileSystemError } from "../files/file-errors.ts";

/** The page size of the databases that Quorate creates. */
export const pageBytes = 4_096;

export type SqlValue = null | number | string | Uint8Array;
/** An untrusted row. Validate each column before use. */
export type Row = { readonly [column: string]: unknown };

export interface Statement {
	run(...values: readonly SqlValue[]): void;
	get(...values: readonly SqlValue[]): Row | undefined;
	all(...values: readonly SqlValue[]): readonly Row[];
}

/** Makes text from SQLite, a parser or a file safe to show: removes control characters and limits the length. */
export function sanitiseText(text: string): string {
	return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, " ").slice(0, 300);
}

export function notASessionError(path: string): QuorateError {
	return new QuorateError("session-unsupported", `${path} is not a Quorate session file`, {
		kept: "The file was not changed.",
		advice: "Select another file. If this one was a session, copy it again from the original.",
	});
}

/** Translates SQLite and file system errors into user-facing ones. Returns other errors unchanged. */
export function translateError(error: unknown, path: string): Error {
	if (!(error instanceof Sqlite.SqliteError)) return translateFileSystemError(error, path) ?? (error as Error);
	const { code } = error;
	const message = sanitiseText(error.message);
	if (code === "SQLITE_FULL") return diskFullError(path);
	if (code.startsWith("SQLITE_BUSY") || code.startsWith("SQLITE_LOCKED"))
		return new QuorateError("session-locked", `${path} is used by another program`, {
			advice: "Wait until that program has finished.",
		});
	// A read error, such as from an unplugged USB drive, does not mean that the file is damaged.
	if (code === "SQLITE_IOERR_READ")
		return new QuorateError("session-not-found", `The disk cannot read ${path}`, {
			kept: "The file was not changed.",
			advice: "Connect the disk again, or check it. The session may be undamaged.",
		});
	if (code === "SQLITE_NOTADB") return notASessionError(path);
	if (/^SQLITE_(CORRUPT|FORMAT|IOERR_SHORT_READ|IOERR_CORRUPTFS)/.test(code))
		return new QuorateError("session-damaged", `${path} is damaged: ${message}`, { kept: "The file was not changed." });
	if (code.startsWith("SQLITE_IOERR")) {
		if (isDiskFull(path)) return diskFullError(path);
		return new QuorateError("disk-full", `The disk could not write ${path} (${code})`, {
			kept: "The run is saved up to the last successful write.",
			advice: "Check the disk, or save to another one.",
		});
	}
	if (
		code.startsWith("SQLITE_CANTOPEN") ||
		code.startsWith("SQLITE_READONLY") ||
		code === "SQLITE_PERM" ||
		code === "SQLITE_AUTH"
	)
		return new QuorateError("session-not-found", `${path} cannot be opened: ${message}`, {
			kept: "Data saved before is unchanged.",
			advice: "Check the path and your permissions for the folder.",
		});
	return new QuorateError("session-damaged", `${path} cannot be read: ${message} (${code})`, {
		kept: "The file was not changed.",
	});
}

/**
 * Whether the file cannot be read in place: the location is read-only or full, supports no locks or shared memory
 * (network drives), or its path is too long for SQLite.
 */
export function needsCopy(error: unknown): boolean {
	return (
		error instanceof Sqlite.SqliteError &&
		/^SQLITE_(READONLY|CANTOPEN|FULL|PROTOCOL|IOERR_(SHM|LOCK|RDLOCK|WRITE|TRUNCATE))/.test(error.code)
	);
}

/** Whether another connection holds a conflicting lock. */
export function isBusy(error: unknown): boolean {
	return error instanceof Sqlite.SqliteError && error.code.startsWith("SQLITE_BUSY");
}

/** Whether SQLite reports that the file is corrupt or not a database. */
export function isCorruptionError(error: unknown): boolean {
	return error instanceof Sqlite.SqliteError && /^SQLITE_(CORRUPT|NOTADB)/.test(error.code);
}

/**
 * Readers and commits block each other, but for long only on a slow disk or while a large session is copied. A second
 * writer fails immediately at the lock file.
 */
const busyTimeoutMs = 60_000;

export class Database {
	readonly path: string;
	readonly #database: Sqlite.Database;
	readonly #statements = new Map<string, Statement>();

	private constructor(path: string, database: Sqlite.Database) {
		this.path = path;
		this.#database = database;
	}

	/**
	 * @param mode `create` creates a missing file and fails at once if it is busy (see `enableBusyTimeout`); `write` and
	 * `read` need an existing file
	 * @throws the raw SQLite error, for the caller to translate
	 */
	static open(path: string, mode: "create" | "write" | "read"): Database {
		const database = new Sqlite(path, {
			readonly: mode === "read",
			fileMustExist: mode !== "create",
			timeout: mode === "create" ? 0 : busyTimeoutMs,
		});
		try {
			// better-sqlite3 already enables defensive mode.
			database.pragma("trusted_schema = OFF");
			database.pragma("cell_size_check = ON");
			database.pragma("mmap_size = 0");
			database.pragma("temp_store = MEMORY");
			return new Database(path, database);
		} catch (error) {
			database.close();
			throw error;
		}
	}

	/** Makes a connection that was opened with `create` wait for locks. */
	enableBusyTimeout(): void {
		this.pragma(`busy_timeout = ${busyTimeoutMs}`);
	}

	/** Statements are cached by their text, which must therefore be a constant. */
	prepare(sql: string): Statement {
		const cached = this.#statements.get(sql);
		if (cached !== undefined) return cached;
		const raw = this.#database.prepare<SqlValue[], Row>(sql);
		const statement: Statement = {
			run: (...values) => void raw.run(...values),
			get: (...values) => raw.get(...values),
			all: (...values) => raw.all(...values),
		};
		this.#statements.set(sql, statement);
		return statement;
	}

	execute(sql: string): void {
		this.#database.exec(sql);
	}

	/**
	 * Runs `action` in a read transaction. It must be short, because it blocks the writer, and must leave no statement
	 * unfinished.
	 */
	inReadTransaction<Result>(action: () => Result): Result {
		if (this.inTransaction) return action();
		this.prepare("BEGIN").run();
		try {
			return action();
		} finally {
			// Nothing was written, and COMMIT would fail after any damaged page was read.
			if (this.inTransaction) this.prepare("ROLLBACK").run();
		}
	}

	/** @returns the first column of the first row */
	pragma(text: string): unknown {
		return this.#database.pragma(text, { simple: true });
	}

	/** Copies this connection's snapshot with the backup API. @throws the raw SQLite error */
	async copyTo(target: string): Promise<void> {
		await this.#database.backup(target);
	}

	get inTransaction(): boolean {
		return this.#database.inTransaction;
	}

	close(): void {
		this.#statements.clear();
		this.#database.close();
	}
}
