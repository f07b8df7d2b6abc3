/**
 * The tables of a session file. A file whose schema does not match its format is rejected before any table is queried.
 * Later versions may add plain data columns and tables. docs/reference/session-format.md describes the columns.
 */

import { sessionFormatVersion } from "../../shared/session/session.ts";
import { applicationIds } from "../../shared/text/file-kind.ts";

/** "Quor" in ASCII. Identifies a session among SQLite files. */
export const applicationId = applicationIds.session;
export const sessionFormatLimit = { name: "session format", versionMax: sessionFormatVersion } as const;

type Tables = readonly (readonly [name: string, sql: string])[];

const tablesOfFormat1: Tables = [
	[
		"session",
		"CREATE TABLE session (id INTEGER PRIMARY KEY, header TEXT NOT NULL, lab TEXT NOT NULL, plan TEXT NOT NULL) STRICT",
	],
	["seal", "CREATE TABLE seal (id INTEGER PRIMARY KEY, value BLOB NOT NULL) STRICT"],
	[
		"branches",
		"CREATE TABLE branches (branch INTEGER PRIMARY KEY, parent INTEGER NOT NULL, fork_index INTEGER NOT NULL, fork_us INTEGER NOT NULL, name TEXT NOT NULL, event_count INTEGER NOT NULL, until_us INTEGER NOT NULL, digest BLOB NOT NULL, finished INTEGER NOT NULL, verdicts TEXT NOT NULL, block_count INTEGER NOT NULL, block_seal BLOB NOT NULL, command_count INTEGER NOT NULL, command_seal BLOB NOT NULL) STRICT",
	],
	[
		"blocks",
		"CREATE TABLE blocks (branch INTEGER NOT NULL, block INTEGER NOT NULL, event_count INTEGER NOT NULL, stored_count INTEGER NOT NULL, from_us INTEGER NOT NULL, until_us INTEGER NOT NULL, part_count INTEGER NOT NULL, digest BLOB NOT NULL, seal BLOB NOT NULL, PRIMARY KEY (branch, block)) STRICT, WITHOUT ROWID",
	],
	[
		"parts",
		"CREATE TABLE parts (id INTEGER PRIMARY KEY, branch INTEGER NOT NULL, block INTEGER NOT NULL, part INTEGER NOT NULL, first_offset INTEGER NOT NULL, stored_count INTEGER NOT NULL, raw_bytes INTEGER NOT NULL, checksum BLOB NOT NULL, records BLOB NOT NULL, UNIQUE (branch, block, part)) STRICT",
	],
	[
		"commands",
		"CREATE TABLE commands (branch INTEGER NOT NULL, sequence INTEGER NOT NULL, at_us INTEGER NOT NULL, origin TEXT NOT NULL, line TEXT NOT NULL, seal BLOB NOT NULL, PRIMARY KEY (branch, sequence)) STRICT, WITHOUT ROWID",
	],
	[
		"notes",
		"CREATE TABLE notes (id INTEGER PRIMARY KEY, branch INTEGER NOT NULL, event_index INTEGER NOT NULL, wall_ms INTEGER NOT NULL, text TEXT NOT NULL) STRICT",
	],
	[
		"answers",
		"CREATE TABLE answers (id INTEGER PRIMARY KEY, branch INTEGER NOT NULL, event_index INTEGER NOT NULL, wall_ms INTEGER NOT NULL, question TEXT NOT NULL, answer TEXT NOT NULL) STRICT",
	],
	[
		"checkpoints",
		"CREATE TABLE checkpoints (id INTEGER PRIMARY KEY, branch INTEGER NOT NULL, event_index INTEGER NOT NULL, at_us INTEGER NOT NULL, kind TEXT NOT NULL, raw_bytes INTEGER NOT NULL, checksum BLOB NOT NULL, state BLOB NOT NULL) STRICT",
	],
];

/** Tables added in format 2. A format 1 file gets them on its first write. */
export const tablesAddedInFormat2: Tables = [
	[
		"files",
		"CREATE TABLE files (id INTEGER PRIMARY KEY, run INTEGER NOT NULL, path TEXT NOT NULL, checksum BLOB NOT NULL, content BLOB NOT NULL) STRICT",
	],
	[
		"fields",
		"CREATE TABLE fields (id INTEGER PRIMARY KEY, subject TEXT NOT NULL, of INTEGER NOT NULL, name TEXT NOT NULL, value TEXT NOT NULL) STRICT",
	],
];

/** All tables, in creation order. */
export const tables: Tables = [...tablesOfFormat1, ...tablesAddedInFormat2];

/** A row of `sqlite_schema`. */
export interface SchemaRow {
	readonly type: unknown;
	readonly name: unknown;
	readonly tbl_name: unknown;
	readonly sql: unknown;
}

const typePattern = "(INTEGER|REAL|TEXT|BLOB|ANY)";
const literalPattern = "(NULL|-?[0-9]{1,15}|'[^']{0,99}'|x'[0-9a-f]{0,99}')";
/** Columns that a later version may append to a known table. They must allow inserts that omit them. */
const addedColumnsPattern = new RegExp(`^(, [a-z_]+ ${typePattern}(( NOT NULL)? DEFAULT ${literalPattern})?)*$`);
/** A table that a later version may add: no expressions and no CHECK constraints. */
const addedTablePattern = new RegExp(
	`^CREATE TABLE [a-z_]+ \\([a-z_]+ ${typePattern}( PRIMARY KEY)?( NOT NULL)?( DEFAULT ${literalPattern})?(, [a-z_]+ ${typePattern}( NOT NULL)?( DEFAULT ${literalPattern})?)*(, (PRIMARY KEY|UNIQUE) \\([a-z_, ]+\\))*\\) STRICT(, WITHOUT ROWID)?$`,
);

/** Offset at which a table's column list ends and its constraints begin. */
function endOfColumns(sql: string): number {
	const constraint = /, (PRIMARY KEY|UNIQUE) \(/.exec(sql);
	return constraint === null ? sql.lastIndexOf(")") : constraint.index;
}

function matchesKnownTable(sql: string, expected: string): boolean {
	const end = endOfColumns(expected);
	const suffixLength = expected.length - end;
	if (!sql.startsWith(expected.slice(0, end)) || !sql.endsWith(expected.slice(end)) || sql.length < expected.length)
		return false;
	return addedColumnsPattern.test(sql.slice(end, sql.length - suffixLength));
}

/** Whether the row is an automatic index for a PRIMARY KEY or UNIQUE constraint. Only SQLite can create such names. */
function isAutoIndex({ type, name, tbl_name: table, sql }: SchemaRow): boolean {
	return (
		type === "index" &&
		sql === null &&
		typeof name === "string" &&
		name.startsWith(`sqlite_autoindex_${String(table)}_`)
	);
}

export function isKnownFormat(version: unknown): version is number {
	return typeof version === "number" && version >= 1 && version <= sessionFormatVersion;
}

/** Whether a file has the tables of its format and nothing executable, such as triggers, views or expressions. */
export function matchesFormat(rows: readonly SchemaRow[], version: number): boolean {
	// Format 1 is fixed; later ones may be extended.
	const isExtensible = version > 1;
	const created = isExtensible ? tables : tablesOfFormat1;
	const expected = new Map(created);
	const declared = rows.filter((row) => !isAutoIndex(row));
	return (
		created.every(([name]) => declared.some((row) => row.name === name)) &&
		declared.every(({ type, name, tbl_name: table, sql }) => {
			if (type !== "table" || typeof sql !== "string" || name !== table) return false;
			const expectedSql = expected.get(String(name));
			if (!isExtensible) return sql === expectedSql;
			return expectedSql === undefined ? addedTablePattern.test(sql) : matchesKnownTable(sql, expectedSql);
		})
	);
}
