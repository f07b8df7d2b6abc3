/** `better-sqlite3`, as far as database.ts uses it, on SQLite's own WebAssembly build. Call `startSqlite` first. */
import initSqlite, {
	type Database,
	type PreparedStatement,
	type Sqlite3Static,
	type SqlValue,
} from "@sqlite.org/sqlite-wasm";
import { installSqliteFiles, usesWal } from "../sqlite-files.ts";
import { copyFileSync, existsSync } from "./fs.ts";

let sqlite: Sqlite3Static;

export async function startSqlite(wasmBinary: Uint8Array): Promise<void> {
	// These file systems would load scripts of their own.
	const vfs = { opfs: true, "opfs-sahpool": true, "opfs-wl": true, kvvfs: true };
	Object.assign(globalThis, { sqlite3ApiConfig: { disable: { vfs }, warn: () => {} } });
	const start: (options: object) => Promise<Sqlite3Static> = initSqlite;
	const compiled = await WebAssembly.compile(new Uint8Array(wasmBinary));
	// Without this hook, SQLite fetches its module by URL.
	const instantiateWasm = (imports: WebAssembly.Imports, onReady: (instance: WebAssembly.Instance) => void): void =>
		onReady(new WebAssembly.Instance(compiled, imports));
	sqlite = await start({ instantiateWasm });
	installSqliteFiles(sqlite);
}

class SqliteError extends Error {}

function translatingErrors<Result>(action: () => Result): Result {
	try {
		return action();
	} catch (error) {
		if (!(error instanceof sqlite.SQLite3Error)) throw error;
		throw Object.assign(new SqliteError(error.message), { code: sqlite.capi.sqlite3_js_rc_str(error.resultCode) });
	}
}

function readRows<Row>(statement: PreparedStatement, values: SqlValue[], countMax = Infinity): Row[] {
	return translatingErrors(() => {
		try {
			if (values.length > 0) statement.bind(values);
			const rows: Row[] = [];
			while (rows.length < countMax && statement.step()) rows.push(statement.get({}) as Row);
			return rows;
		} finally {
			statement.reset(true);
		}
	});
}

interface Statement<Values extends SqlValue[], Row> {
	run(...values: Values): unknown;
	get(...values: Values): Row | undefined;
	all(...values: Values): Row[];
}

// biome-ignore lint/style/noDefaultExport: the replaced package has one
export default class Sqlite {
	static readonly SqliteError = SqliteError;
	readonly #database: Database;

	constructor(path: string, options: { readonly: boolean; fileMustExist: boolean; timeout: number }) {
		const writeFlag = options.fileMustExist ? "w" : "c";
		this.#database = translatingErrors(() => new sqlite.oo1.DB(path, options.readonly ? "r" : writeFlag));
		// The defaults of better-sqlite3.
		sqlite.capi.sqlite3_db_config(this.#database, sqlite.capi.SQLITE_DBCONFIG_DEFENSIVE, 1, 0);
		this.exec("PRAGMA page_size = 4096; PRAGMA foreign_keys = ON");
		if (usesWal(path)) this.exec("PRAGMA locking_mode = EXCLUSIVE");
	}

	get inTransaction(): boolean {
		return this.#database.isOpen() && sqlite.capi.sqlite3_get_autocommit(this.#database) === 0;
	}

	prepare<Values extends SqlValue[], Row>(sql: string): Statement<Values, Row> {
		const statement = translatingErrors(() => this.#database.prepare(sql));
		return {
			run: (...values) => readRows(statement, values),
			get: (...values) => readRows<Row>(statement, values, 1)[0],
			all: (...values) => readRows(statement, values),
		};
	}

	exec(sql: string): void {
		translatingErrors(() => this.#database.exec(sql));
	}

	pragma(text: string, _options?: { readonly simple: true }): unknown {
		// Not `selectValues`, which rejects a pragma without a result column.
		return translatingErrors(() => this.#database.selectArrays(`PRAGMA ${text}`)[0]?.[0]);
	}

	/** A copy of the bytes is a snapshot, because no commit can be under way on this worker. */
	async backup(target: string): Promise<void> {
		const { filename } = this.#database;
		for (const suffix of ["", "-wal"])
			if (existsSync(filename + suffix)) copyFileSync(filename + suffix, target + suffix);
	}

	close(): void {
		this.#database.close();
	}
}
