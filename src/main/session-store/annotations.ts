/**
 * Storage of annotations: notes, answers, lab files and fields (key-value metadata). Rows are validated on read, as in
 * rows.ts, and one hash over all of them is part of the file's seal (see seal.ts).
 */

import { sameBytes } from "../../shared/encoding/bytes.ts";
import { canonicalJson, type JsonValue } from "../../shared/encoding/canonical-json.ts";
import {
	type LabFile,
	type NotePin,
	type SessionAnswer,
	type SessionFieldKey,
	type SessionNote,
	sessionLimits,
} from "../../shared/session/session.ts";
import type { Database, Row } from "../database/database.ts";
import { sha256 } from "../files/hash.ts";
import { anyNaN, isHash, isIntegerInRange, isText, lastInsertId, readIntegerColumn, storedBranch } from "./rows.ts";
import { SealHash } from "./seal.ts";

/** Path prefix of lab files in the `files` table. Other paths belong to later versions and are preserved. */
const labFolder = "lab/";

// --- notes and answers

export function insertNote(database: Database, run: number, note: Omit<SessionNote, "id">): number {
	const sql = "INSERT INTO notes (branch, event_index, wall_ms, text) VALUES (?, ?, ?, ?)";
	database.prepare(sql).run(storedBranch(run, note.branch), note.eventIndex, note.wallMs, note.text);
	const id = lastInsertId(database);
	if (note.pin !== undefined) putPin(database, run, id, note.pin);
	if (note.curve !== undefined) putField(database, run, curveField(id), note.curve as JsonValue);
	return id;
}

export const curveField = (noteId: number): SessionFieldKey => ({ subject: "note", of: noteId, name: "curve" });

export const pinField = (noteId: number): SessionFieldKey => ({ subject: "note", of: noteId, name: "pin" });

export function putPin(database: Database, run: number, noteId: number, { atUs, node }: NotePin): void {
	putField(database, run, pinField(noteId), { atUs, node });
}

/** @returns undefined if the field is missing, malformed or out of range */
export function readPin(
	value: JsonValue | undefined,
	limits: { readonly atUsMax: number; readonly nodeCount: number },
): NotePin | undefined {
	if (typeof value !== "object" || value === null || !("atUs" in value)) return undefined;
	const { atUs, node } = value;
	const isValid = isIntegerInRange(atUs, 0, limits.atUsMax) && isIntegerInRange(node, -1, limits.nodeCount - 1);
	return isValid ? { atUs, node } : undefined;
}

/** @returns the id of a note with exactly this content, or undefined */
export function findNoteId(database: Database, run: number, note: Omit<SessionNote, "id">): number | undefined {
	const sql = "SELECT id FROM notes WHERE branch = ? AND event_index = ? AND wall_ms = ? AND text = ? LIMIT 1";
	return database.prepare(sql).get(storedBranch(run, note.branch), note.eventIndex, note.wallMs, note.text)?.id as
		| number
		| undefined;
}

export function insertAnswer(database: Database, run: number, answer: Omit<SessionAnswer, "id">): number {
	const sql = "INSERT INTO answers (branch, event_index, wall_ms, question, answer) VALUES (?, ?, ?, ?, ?)";
	database
		.prepare(sql)
		.run(storedBranch(run, answer.branch), answer.eventIndex, answer.wallMs, answer.question, answer.answer);
	return lastInsertId(database);
}

/** Deletes a note or answer with all its fields, including those of later versions. */
export function deleteNote(database: Database, id: number): void {
	database.prepare("DELETE FROM notes WHERE id = ?").run(id);
	database.prepare("DELETE FROM fields WHERE subject = 'note' AND of = ?").run(id);
}

/** Reads the columns common to notes and answers. Returns undefined if one is out of range. */
function readCommonColumns(row: Row, run: number, afterId: number): Omit<SessionNote, "text"> | undefined {
	const firstBranch = storedBranch(run, 0);
	const common = {
		id: readIntegerColumn(row, "id", afterId + 1),
		branch: readIntegerColumn(row, "branch", firstBranch, firstBranch + sessionLimits.branches - 1) - firstBranch,
		eventIndex: readIntegerColumn(row, "event_index", -1),
		wallMs: readIntegerColumn(row, "wall_ms", 0),
	};
	return anyNaN(Object.values(common)) ? undefined : common;
}

/**
 * @returns the run's first note with an id above `afterId`, a message if it is invalid, or undefined if there is none
 */
export function noteRow(database: Database, run: number, afterId: number): SessionNote | string | undefined {
	const where = "FROM notes WHERE id > ? AND branch >= ? AND branch < ? ORDER BY id LIMIT 1";
	const bindings = [afterId, storedBranch(run, 0), storedBranch(run + 1, 0)] as const;
	const size = database.prepare(`SELECT octet_length(text) AS text ${where}`).get(...bindings);
	if (size === undefined) return undefined;
	if (!isIntegerInRange(size.text, 0, sessionLimits.noteBytes))
		return `the note after number ${afterId} has an invalid size`;
	const row = database.prepare(`SELECT id, branch, event_index, wall_ms, text ${where}`).get(...bindings);
	if (row === undefined) return undefined;
	const common = readCommonColumns(row, run, afterId);
	const { text } = row;
	if (common === undefined || !isText(text, sessionLimits.noteBytes))
		return `the note after number ${afterId} is unreadable`;
	return { ...common, text };
}

/** Like `noteRow`, for answers. */
export function answerRow(database: Database, run: number, afterId: number): SessionAnswer | string | undefined {
	const where = "FROM answers WHERE id > ? AND branch >= ? AND branch < ? ORDER BY id LIMIT 1";
	const bindings = [afterId, storedBranch(run, 0), storedBranch(run + 1, 0)] as const;
	const size = database
		.prepare(`SELECT octet_length(question) AS question, octet_length(answer) AS answer ${where}`)
		.get(...bindings);
	if (size === undefined) return undefined;
	const { noteBytes } = sessionLimits;
	if (!isIntegerInRange(size.question, 0, noteBytes) || !isIntegerInRange(size.answer, 0, noteBytes))
		return `the answer after number ${afterId} has an invalid size`;
	const row = database.prepare(`SELECT id, branch, event_index, wall_ms, question, answer ${where}`).get(...bindings);
	if (row === undefined) return undefined;
	const common = readCommonColumns(row, run, afterId);
	const { question, answer } = row;
	if (common === undefined || !isText(question, noteBytes) || !isText(answer, noteBytes))
		return `the answer after number ${afterId} is unreadable`;
	return { ...common, question, answer };
}

// --- files of the lab

export function insertLabFile(database: Database, run: number, { path, content }: LabFile): void {
	const sql = "INSERT INTO files (run, path, checksum, content) VALUES (?, ?, ?, ?)";
	database.prepare(sql).run(run, labFolder + path, sha256(content), content);
}

/** @returns the file, a message if it is invalid, or undefined if the run has no such file */
export function labFileRow(database: Database, run: number, path: string): LabFile | string | undefined {
	const where = "FROM files WHERE run = ? AND path = ? ORDER BY id LIMIT 1";
	const storedPath = labFolder + path;
	const bytes = database.prepare(`SELECT octet_length(content) AS bytes ${where}`).get(run, storedPath)?.bytes;
	if (bytes === undefined) return undefined;
	if (!isIntegerInRange(bytes, 0, sessionLimits.labFileBytes)) return `the lab file ${path} has an invalid size`;
	const row = database.prepare(`SELECT checksum, content ${where}`).get(run, storedPath);
	const { checksum, content } = row ?? {};
	if (!(content instanceof Uint8Array) || !isHash(checksum) || !sameBytes(sha256(content), checksum))
		return `the lab file ${path} does not match its checksum`;
	return { path, content };
}

export function labFilePaths(database: Database, run: number): readonly string[] {
	const sql =
		"SELECT path FROM files WHERE run = ? AND octet_length(path) <= ? AND substr(path, 1, ?) = ? ORDER BY path LIMIT ?";
	const rows = database
		.prepare(sql)
		.all(run, sessionLimits.nameBytes, labFolder.length, labFolder, sessionLimits.labFiles);
	return rows.map(({ path }) => String(path).slice(labFolder.length));
}

/** Verifies the checksum of every file, including those of later versions. */
export function filesAreIntact(database: Database): boolean {
	const nextRowClause = "FROM files WHERE id > ? ORDER BY id LIMIT 1";
	for (let afterId = 0; ;) {
		const size = database.prepare(`SELECT id, octet_length(content) AS bytes ${nextRowClause}`).get(afterId);
		if (size === undefined) return true;
		if (!isIntegerInRange(size.id, afterId + 1) || !isIntegerInRange(size.bytes, 0, sessionLimits.labFileBytes))
			return false;
		const { checksum, content } = database.prepare(`SELECT checksum, content ${nextRowClause}`).get(afterId) ?? {};
		if (!(content instanceof Uint8Array) || !isHash(checksum) || !sameBytes(sha256(content), checksum)) return false;
		afterId = size.id;
	}
}

// --- fields

function subjectId(run: number, { subject, of }: SessionFieldKey): number {
	if (subject === "branch") return storedBranch(run, of);
	return subject === "run" ? run : of;
}

/** Sets or replaces a field's value. */
export function putField(database: Database, run: number, field: SessionFieldKey, value: JsonValue): void {
	const bindings = [field.subject, subjectId(run, field), field.name] as const;
	const where = "WHERE subject = ? AND of = ? AND name = ?";
	// UPDATE instead of DELETE and INSERT, to preserve the columns of later versions.
	const exists = database.prepare(`SELECT id FROM fields ${where} LIMIT 1`).get(...bindings) !== undefined;
	if (exists) database.prepare(`UPDATE fields SET value = ? ${where}`).run(canonicalJson(value), ...bindings);
	else
		database
			.prepare("INSERT INTO fields (subject, of, name, value) VALUES (?, ?, ?, ?)")
			.run(...bindings, canonicalJson(value));
}

/** @returns undefined if the field is missing or unreadable */
export function fieldValue(database: Database, run: number, field: SessionFieldKey): JsonValue | undefined {
	const where = "FROM fields WHERE subject = ? AND of = ? AND name = ? ORDER BY id LIMIT 1";
	const bindings = [field.subject, subjectId(run, field), field.name] as const;
	const bytes = database.prepare(`SELECT octet_length(value) AS bytes ${where}`).get(...bindings)?.bytes;
	if (!isIntegerInRange(bytes, 0, sessionLimits.fieldBytes)) return undefined;
	return readJson(String(database.prepare(`SELECT value ${where}`).get(...bindings)?.value));
}

function readJson(text: string): JsonValue | undefined {
	try {
		return JSON.parse(text) as JsonValue;
	} catch {
		return undefined;
	}
}

// --- seal

type SealedTables = readonly (readonly [table: string, sql: string])[];

/** In hash order. A checkpoint's `state` and a file's `content` are covered by their checksums. */
const sealedTablesInFormat1: SealedTables = [
	["notes", "SELECT id, branch, event_index, wall_ms, text FROM notes WHERE id > ? ORDER BY id LIMIT 1"],
	[
		"answers",
		"SELECT id, branch, event_index, wall_ms, question, answer FROM answers WHERE id > ? ORDER BY id LIMIT 1",
	],
	[
		"checkpoints",
		"SELECT id, branch, event_index, at_us, kind, raw_bytes, checksum FROM checkpoints WHERE id > ? ORDER BY id LIMIT 1",
	],
];
const sealedTables: SealedTables = [
	...sealedTablesInFormat1,
	["files", "SELECT id, run, path, checksum FROM files WHERE id > ? ORDER BY id LIMIT 1"],
	["fields", "SELECT id, subject, of, name, value FROM fields WHERE id > ? ORDER BY id LIMIT 1"],
];

/** Hashes all annotation rows without validating them. */
export function annotationsDigest(database: Database, formatVersion: number): Uint8Array {
	const hash = new SealHash(`quorate annotations ${formatVersion}`);
	for (const [table, sql] of formatVersion === 1 ? sealedTablesInFormat1 : sealedTables) {
		hash.text(table);
		let afterId = Number.MIN_SAFE_INTEGER;
		for (let count = 0; count < sessionLimits.notes * 2; count++) {
			const row = database.prepare(sql).get(afterId);
			if (row === undefined) break;
			for (const value of Object.values(row)) hashValue(hash, value);
			if (!isIntegerInRange(row.id, afterId + 1)) break; // ids are not ascending, so the seal will not match
			afterId = row.id;
		}
	}
	return hash.value();
}

function hashValue(hash: SealHash, value: unknown): void {
	if (isIntegerInRange(value, Number.MIN_SAFE_INTEGER)) hash.integer(value);
	else if (typeof value === "string") hash.text(value);
	else if (value instanceof Uint8Array) hash.bytes(value);
	else hash.text(`\0${String(value)}`);
}
