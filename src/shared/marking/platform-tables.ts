/**
 * Finds the students and the grade column in a Moodle worksheet, a Canvas gradebook or a plain class list. Pure.
 *
 * @source Moodle, mod/assign/gradingtable.php; Canvas, lib/gradebook_exporter.rb
 */
import { QuorateError } from "../errors.ts";
import { nameKey, namesAgree } from "./names.ts";
import { type Account, accountKey, markingLimits, type Platform, parsePoints, type Roster, type RosterEntry } from "./records.ts";
import { shortDigest } from "./uploads.ts";

export type Row = readonly string[];
export type Table = readonly Row[];

export interface PlatformTable {
	readonly platform: Platform;
	readonly header: Row;
	/** `entry` is null in rows that do not describe a student. */
	readonly rows: readonly { readonly cells: Row; readonly entry: RosterEntry | null }[];
	readonly nameColumns: readonly number[];
	/** Columns that can hold grades. */
	readonly gradeColumns: readonly number[];
	readonly commentColumn: number | null;
}

export const headingKey = (heading: string): string =>
	heading
		.trim()
		.toLowerCase()
		.replaceAll(/[\s_]+/g, " ");
const columnOf = (header: Row, pattern: RegExp): number => header.findIndex((heading) => pattern.test(headingKey(heading)));
const cellAt = (row: Row, column: number): string => (row[column] ?? "").trim().slice(0, markingLimits.nameChars);
export const isBlank = (row: Row): boolean => row.every((cell) => cell.trim() === "");

function entryOf(account: Account, { name, number, alias = "", labels }: { name: string; number: string; alias?: string; labels: Row }): RosterEntry {
	return { student: { id: accountKey(account), name, number, account }, alias, labels: labels.slice(0, 50).map((_, column) => cellAt(labels, column)) };
}

const participantId = (cell: string): string | undefined => /^\D+(\d{1,20})$/.exec(cell)?.[1];

/** Headings are translated, but the order is fixed: the grade is followed by its maximum, which is equal in all rows. */
function moodleGradeColumns(header: Row, rows: Table): readonly number[] {
	const named = columnOf(header, /^grade$/);
	if (named >= 0) return [named];
	const [first = []] = rows;
	const isMaximum = (column: number): boolean =>
		parsePoints(cellAt(first, column)) !== undefined && rows.every((row) => cellAt(row, column) === cellAt(first, column));
	const isGrade = (column: number): boolean => rows.some((row) => cellAt(row, column) === "" || parsePoints(cellAt(row, column)) !== undefined);
	return [...header.keys()].filter((column) => column > 0 && isGrade(column) && isMaximum(column + 1) && !isMaximum(column + 2));
}

/** Feedback follows the last date. The student's online text comes before that date. */
function moodleCommentColumn(header: Row, rows: Table, grade: number): number | null {
	const named = columnOf(header, /^(feedback comments|feedback als kommentar)$/);
	if (named >= 0) return named;
	const isDate = (column: number): boolean => rows.every((row) => /^'?-$|\d{4}.*\d[:.h時时] ?\d\d/.test(cellAt(row, column)));
	const date = header.findLastIndex((_, column) => column > grade && isDate(column));
	return date >= 0 && date + 1 === header.findLastIndex((heading) => heading.trim() !== "") ? date + 1 : null;
}

function readMoodle(table: Table): PlatformTable | null {
	const [header = [], ...rows] = table.slice(
		Math.max(
			0,
			table.findIndex((row) => row.filter((cell) => cell.trim() !== "").length > 3),
		),
	);
	const id = Math.max(0, columnOf(header, /^identifier$/));
	const students = rows.filter((row) => participantId(cellAt(row, id)) !== undefined);
	const gradeColumns = moodleGradeColumns(header, students);
	const grade = gradeColumns.at(-1);
	if (header.length < 4 || students.length === 0 || grade === undefined) return null;
	const named = columnOf(header, /^full name$/);
	const name = named < 0 ? id + 1 : named;
	// An anonymous worksheet has the status in place of the name.
	const isRepetitive = students.length > 3 && new Set(students.map((row) => row[name])).size <= students.length / 2;
	const isAnonymous = named < 0 && (isRepetitive || columnOf(header, /^(status|statut|stato|estado)$/) === name);
	const number = columnOf(header, /^id number$/);
	const read = (cells: Row): RosterEntry | null => {
		const alias = cellAt(cells, id);
		const participant = participantId(alias);
		if (participant === undefined) return null;
		const labels = cells.filter((_, column) => column !== name && (column < grade || headingKey(header[column] ?? "") === "group"));
		return entryOf({ platform: "moodle", id: participant }, { name: isAnonymous ? alias : cellAt(cells, name), number: cellAt(cells, number), alias, labels });
	};
	const commentColumn = moodleCommentColumn(header, students, grade);
	return { platform: "moodle", header, rows: rows.map((cells) => ({ cells, entry: read(cells) })), nameColumns: [name], gradeColumns, commentColumn };
}

/** Canvas does not translate its headings. */
function readCanvas(table: Table): PlatformTable | null {
	const start = table.findIndex((row) => columnOf(row, /^id$/) >= 0 && columnOf(row, /^section$/) >= 0);
	if (start < 0) return null;
	const [header = [], ...rows] = table.slice(start);
	const [id, section, number] = [columnOf(header, /^id$/), columnOf(header, /^section$/), columnOf(header, /^sis user id$/)];
	const nameColumns = [/^student$/, /^lastname$/, /^firstname$/].map((pattern) => columnOf(header, pattern)).filter((column) => column >= 0);
	if (nameColumns.length === 0) return null;
	const read = (cells: Row): RosterEntry | null => {
		if (!/^\d{1,20}$/.test(cellAt(cells, id))) return null;
		const name = nameColumns
			.map((column) => cellAt(cells, column))
			.join(", ")
			.slice(0, markingLimits.nameChars);
		return entryOf({ platform: "canvas", id: cellAt(cells, id) }, { name, number: cellAt(cells, number), labels: cells.slice(id + 1, section) });
	};
	const isComputed = (heading: string): boolean => /(Current|Final|Override) (Score|Points|Grade)/.test(heading);
	const gradeColumns = header.flatMap((heading, column) => (column > section && heading.trim() !== "" && !isComputed(heading) ? column : []));
	return { platform: "canvas", header, rows: rows.map((cells) => ({ cells, entry: read(cells) })), nameColumns, gradeColumns, commentColumn: null };
}

/** @throws QuorateError `usage` */
export function readPlatformTable(table: Table, platform: Platform): PlatformTable {
	const read = platform === "moodle" ? readMoodle(table) : readCanvas(table);
	if (read !== null) return read;
	if (platform === "canvas")
		throw new QuorateError("usage", "This is no gradebook of Canvas", { advice: "In the gradebook, choose “Export”, then use that file." });
	throw new QuorateError("usage", "This is no grading worksheet of Moodle with points", {
		advice: "The grade column must be followed by the maximum, the same number in each row. Choose “Download grading worksheet”, and use that file unchanged.",
	});
}

const listHeadings = {
	name: /^(name|full name|student( name)?|last ?name|surname|family name|nachname)$/,
	givenName: /^(first ?name|given name|vorname)$/,
	number: /^(((student|id|matriculation) )?(number|no\.?)|student id|matrikelnummer)$/,
	group: /^(group|gruppe)$/,
};

/** Moodle's first column is its identifier. Without this test, `s123,Ada,1,2025` would pass for a translated worksheet. */
const isPlainList = ([[first = ""] = []]: Table): boolean => Object.values(listHeadings).some((pattern) => pattern.test(headingKey(first)));

function readPlainList(table: Table): Roster {
	const start = table.findIndex((row) => columnOf(row, listHeadings.name) >= 0);
	const [header = [], ...rows] = start < 0 ? [] : table.slice(start);
	const columns = Object.values(listHeadings).map((pattern) => columnOf(header, pattern));
	const occurrences = new Map<string, number>();
	return rows.flatMap((row) => {
		const [listed = "", given = "", number = "", group = ""] = columns.map((column) => cellAt(row, column));
		const isComplete = namesAgree(given, listed) && nameKey(given) !== nameKey(listed);
		const name = (isComplete ? listed : `${given} ${listed}`).trim().slice(0, markingLimits.nameChars);
		if (name === "") return [];
		const key = `${nameKey(name)}\n${number}`;
		occurrences.set(key, (occurrences.get(key) ?? 0) + 1);
		const id = `student-${shortDigest(number === "" ? `${key}\n${occurrences.get(key)}` : key).slice(0, 10)}`;
		return { student: { id, name, number, account: null }, alias: "", labels: [group] };
	});
}

/** @throws QuorateError `usage` */
export function readRoster(table: Table): Roster {
	const isWorksheet = !isPlainList(table) || columnOf(table[0] ?? [], /^identifier$/) >= 0;
	const entries = (readCanvas(table) ?? (isWorksheet ? readMoodle(table) : null))?.rows.flatMap(({ entry }) => entry ?? []) ?? readPlainList(table);
	if (entries.length > markingLimits.students)
		throw new QuorateError("usage", `The class list has ${entries.length} students; the limit is ${markingLimits.students}`);
	if (entries.length > 0) return [...new Map(entries.map((entry) => [entry.student.id, entry])).values()];
	throw new QuorateError("usage", "This file lists no students", {
		advice: "Use a Moodle grading worksheet, a Canvas gradebook, or a table with the columns name and number.",
	});
}
