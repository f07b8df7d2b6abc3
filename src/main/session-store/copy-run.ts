/**
 * Copies a run between sessions row by row, without unpacking blocks. Hash chains stay valid because they are rooted in
 * the run's header, lab and plan, not in the file. Notes, answers and fields get new ids.
 */
import { sessionLimits } from "../../shared/session/session.ts";
import type { Database, SqlValue } from "../database/database.ts";
import { allBranches, insertBranch, lastInsertId, storedBranch } from "./rows.ts";

interface RunLocation {
	readonly database: Database;
	readonly run: number;
}

/** Per-branch tables that are copied verbatim: table, key column and the remaining columns. */
const branchTables = [
	["blocks", "block", "event_count, stored_count, from_us, until_us, part_count, digest, seal"],
	["commands", "sequence", "at_us, origin, line, seal"],
] as const;
const noteTable = ["notes", "note", "event_index, wall_ms, text"] as const;
const answerTable = ["answers", "answer", "event_index, wall_ms, question, answer"] as const;
const partColumns = "part, first_offset, stored_count, raw_bytes, checksum, records";

/** `all` adds the answers and fields, which hold a hand-in's names and work. */
export type CopiedAnnotations = "all" | "notes" | "none";

/** @param from a run of a checked session, with its file's format version */
export function copyRun(
	from: RunLocation & { readonly formatVersion: number },
	to: RunLocation,
	annotations: CopiedAnnotations,
): void {
	const { header, lab, plan } = from.database
		.prepare("SELECT header, lab, plan FROM session WHERE id = ?")
		.get(from.run) as ColumnValues;
	to.database
		.prepare("INSERT INTO session (id, header, lab, plan) VALUES (?, ?, ?, ?)")
		.run(to.run, header as string, lab as string, plan as string);
	for (const row of allBranches(from.database, from.run)) {
		insertBranch(to.database, to.run, row);
		copyBranch(from, to, row.branch);
	}
	if (annotations !== "none") copyAnnotations(from, to, noteTable);
	if (annotations === "all") copyAnnotations(from, to, answerTable);
	if (from.formatVersion === 1) return;
	copyFiles(from, to);
	if (annotations === "all") copyRunFields(from, to);
}

type ColumnValues = { readonly [column: string]: SqlValue };

function copyBranch(from: RunLocation, to: RunLocation, branch: number): void {
	const source = storedBranch(from.run, branch);
	const target = storedBranch(to.run, branch);
	for (const [table, key, columns] of branchTables) {
		const selectNext = from.database.prepare(
			`SELECT ${key}, ${columns} FROM ${table} WHERE branch = ? AND ${key} > ? ORDER BY ${key} LIMIT 1`,
		);
		const insert = to.database.prepare(
			`INSERT INTO ${table} (branch, ${key}, ${columns}) VALUES (?${", ?".repeat(columns.split(",").length + 1)})`,
		);
		for (let row = selectNext.get(source, -1); row !== undefined; row = selectNext.get(source, row[key] as number)) {
			insert.run(target, ...Object.values(row as ColumnValues));
			if (table === "blocks") copyParts(from, to, { source, target, block: row.block as number });
		}
	}
}

function copyParts(
	from: RunLocation,
	to: RunLocation,
	{ source, target, block }: { readonly source: number; readonly target: number; readonly block: number },
): void {
	const selectNext = from.database.prepare(
		`SELECT ${partColumns} FROM parts WHERE branch = ? AND block = ? AND part = ?`,
	);
	const insert = to.database.prepare(
		`INSERT INTO parts (branch, block, ${partColumns}) VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
	);
	for (let part = 0; part < sessionLimits.partsPerBlock; part++) {
		const row = selectNext.get(source, block, part);
		if (row === undefined) return;
		insert.run(target, block, ...Object.values(row as ColumnValues));
	}
}

function copyAnnotations(
	from: RunLocation & { readonly formatVersion: number },
	to: RunLocation,
	[table, subject, columns]: typeof noteTable | typeof answerTable,
): void {
	const branchOffset = storedBranch(to.run, 0) - storedBranch(from.run, 0);
	const selectNext = from.database.prepare(
		`SELECT id, branch, ${columns} FROM ${table} WHERE id > ? AND branch >= ? AND branch < ? ORDER BY id LIMIT 1`,
	);
	const insert = to.database.prepare(
		`INSERT INTO ${table} (branch, ${columns}) VALUES (?${", ?".repeat(columns.split(",").length)})`,
	);
	const bounds = [storedBranch(from.run, 0), storedBranch(from.run + 1, 0)] as const;
	for (let row = selectNext.get(0, ...bounds); row !== undefined; row = selectNext.get(row.id as number, ...bounds)) {
		const { id, branch, ...rest } = row as ColumnValues;
		insert.run((branch as number) + branchOffset, ...Object.values(rest));
		if (from.formatVersion > 1)
			copyFields(from, to, { subject, of: id as number, as: [subject, lastInsertId(to.database)] });
	}
}

function copyFiles(from: RunLocation, to: RunLocation): void {
	const selectNext = from.database.prepare(
		"SELECT id, path, checksum, content FROM files WHERE run = ? AND id > ? ORDER BY id LIMIT 1",
	);
	const insert = to.database.prepare("INSERT INTO files (run, path, checksum, content) VALUES (?, ?, ?, ?)");
	for (let row = selectNext.get(from.run, 0); row !== undefined; row = selectNext.get(from.run, row.id as number)) {
		const { path, checksum, content } = row as ColumnValues;
		insert.run(to.run, path as string, checksum as Uint8Array, content as Uint8Array);
	}
}

/** Copies the fields of the run and its branches. Session-level fields become fields of the run. */
function copyRunFields(from: RunLocation, to: RunLocation): void {
	copyFields(from, to, { subject: "session", of: 0, as: ["run", to.run] });
	copyFields(from, to, { subject: "run", of: from.run, as: ["run", to.run] });
	for (const { branch } of allBranches(from.database, from.run))
		copyFields(from, to, {
			subject: "branch",
			of: storedBranch(from.run, branch),
			as: ["branch", storedBranch(to.run, branch)],
		});
}

function copyFields(
	from: RunLocation,
	to: RunLocation,
	{ subject, of, as }: { readonly subject: string; readonly of: number; readonly as: readonly [string, number] },
): void {
	for (const { name, value } of from.database
		.prepare("SELECT name, value FROM fields WHERE subject = ? AND of = ? ORDER BY id")
		.all(subject, of) as readonly ColumnValues[]) {
		to.database.prepare("DELETE FROM fields WHERE subject = ? AND of = ? AND name = ?").run(...as, name as string);
		to.database
			.prepare("INSERT INTO fields (subject, of, name, value) VALUES (?, ?, ?, ?)")
			.run(...as, name as string, value as string);
	}
}
