/**
 * Finds the students and the grade column in a Moodle worksheet or a Canvas gradebook. Pure.
 *
 * @source Moodle, mod/assign/gradingtable.php; Canvas, lib/gradebook_exporter.rb
 */
import { QuorateError } from "../../shared/errors.ts";
import { findStatusColumn } from "./moodle-status.ts";
import { type Account, accountKey, markingLimits, type Platform, parsePoints, type RosterEntry } from "./records.ts";
import { readListedNumber, withoutGrouping } from "./student-numbers.ts";

export type Row = readonly string[];
export type Table = readonly Row[];

export interface PlatformTable {
	readonly platform: Platform;
	readonly header: Row;
	/** `entry` is null in rows that do not describe a student. */
	readonly rows: readonly { readonly cells: Row; readonly entry: RosterEntry | null }[];
	readonly nameColumns: readonly number[];
	/** -1 if no heading is recognised. */
	readonly numberColumn: number;
	/** Moodle's status of the submission, with its lateness; -1 if no heading is recognised. */
	readonly statusColumn: number;
	/** The columns before this one describe the student. */
	readonly studentColumnCount: number;
	/** Columns that may contain grades. */
	readonly gradeColumns: readonly number[];
	readonly commentColumn: number | null;
	/** Moodle's time of the last change of the grade. */
	readonly modifiedColumn: number | null;
}

export const normaliseHeading = (heading: string): string =>
	heading
		.trim()
		.toLowerCase()
		.replaceAll(/[\s_]+/g, " ");
const findColumn = (header: Row, pattern: RegExp): number =>
	header.findIndex((heading) => pattern.test(normaliseHeading(heading)));
export const cellAt = (row: Row, column: number): string =>
	(row[column] ?? "").trim().slice(0, markingLimits.nameChars);
export const isBlank = (row: Row): boolean => row.every((cell) => cell.trim() === "");

function toRosterEntry(
	account: Account,
	{ name, number, alias = "", labels }: { name: string; number: string; alias?: string; labels: Row },
): RosterEntry {
	return {
		student: { id: accountKey(account), name, number: readListedNumber(number) ?? "", account },
		alias,
		labels: labels.slice(0, 50).map((_, column) => cellAt(labels, column)),
	};
}

const parseParticipantId = (cell: string): string | undefined => /^\D+(\d{1,20})$/.exec(cell)?.[1];

/**
 * Headings are translated, but the order is fixed: the grade is followed by its maximum, which is equal in all rows.
 */
function findMoodleGradeColumns(header: Row, rows: Table): readonly number[] {
	const columnByHeading = findColumn(header, /^grade$/);
	if (columnByHeading >= 0) return [columnByHeading];
	const [first = []] = rows;
	const isMaximum = (column: number): boolean =>
		parsePoints(cellAt(first, column)) !== undefined &&
		rows.every((row) => cellAt(row, column) === cellAt(first, column));
	const isGrade = (column: number): boolean =>
		rows.some((row) => cellAt(row, column) === "" || parsePoints(cellAt(row, column)) !== undefined);
	return [...header.keys()].filter(
		(column) => column > 0 && isGrade(column) && isMaximum(column + 1) && !isMaximum(column + 2),
	);
}

/** With translated headings, the time of the grade is the last column of dates. */
function findMoodleModifiedColumn(header: Row, rows: Table, gradeColumn: number): number | null {
	const columnByHeading = findColumn(header, /^last modified \(grade\)$/);
	if (columnByHeading >= 0) return columnByHeading;
	const isDate = (column: number): boolean =>
		rows.every((row) => /^'?-$|\d{4}.*\d[:.h時时] ?\d\d/.test(cellAt(row, column)));
	const dateColumn = header.findLastIndex((_, column) => column > gradeColumn && isDate(column));
	return dateColumn < 0 ? null : dateColumn;
}

/**
 * With translated headings, the feedback column is the one after the last date column. The student's online text
 * precedes that date.
 */
function findMoodleCommentColumn(header: Row, modifiedColumn: number | null): number | null {
	const columnByHeading = findColumn(header, /^(feedback comments|feedback als kommentar)$/);
	if (columnByHeading >= 0) return columnByHeading;
	const lastColumn = header.findLastIndex((heading) => heading.trim() !== "");
	return modifiedColumn === lastColumn - 1 ? lastColumn : null;
}

function readMoodle(table: Table): PlatformTable | null {
	const [header = [], ...rows] = table.slice(
		Math.max(
			0,
			table.findIndex((row) => row.filter((cell) => cell.trim() !== "").length > 3),
		),
	);
	const idColumn = Math.max(0, findColumn(header, /^identifier$/));
	const studentRows = rows.filter((row) => parseParticipantId(cellAt(row, idColumn)) !== undefined);
	const gradeColumns = findMoodleGradeColumns(header, studentRows);
	const gradeColumn = gradeColumns.at(-1);
	if (header.length < 4 || studentRows.length === 0 || gradeColumn === undefined) return null;
	const fullNameColumn = findColumn(header, /^full name$/);
	const nameColumn = fullNameColumn < 0 ? idColumn + 1 : fullNameColumn;
	const statusColumn = findStatusColumn(header);
	// An anonymous worksheet has the status in place of the name.
	const hasRepeatedNames =
		studentRows.length > 3 && new Set(studentRows.map((row) => row[nameColumn])).size <= studentRows.length / 2;
	const isAnonymous = fullNameColumn < 0 && (hasRepeatedNames || statusColumn === nameColumn);
	const numberColumn = findColumn(header, /^id number$/);
	const readEntry = (cells: Row): RosterEntry | null => {
		const alias = cellAt(cells, idColumn);
		const participant = parseParticipantId(alias);
		if (participant === undefined) return null;
		const labels = cells.filter(
			(_, column) =>
				column !== nameColumn && (column < gradeColumn || normaliseHeading(header[column] ?? "") === "group"),
		);
		const entry = toRosterEntry(
			{ platform: "moodle", id: participant },
			{ name: isAnonymous ? alias : cellAt(cells, nameColumn), number: cellAt(cells, numberColumn), alias, labels },
		);
		return statusColumn < 0 ? entry : { ...entry, status: cellAt(cells, statusColumn) };
	};
	const modifiedColumn = findMoodleModifiedColumn(header, studentRows, gradeColumn);
	return {
		platform: "moodle",
		header,
		rows: rows.map((cells) => ({ cells, entry: readEntry(cells) })),
		nameColumns: isAnonymous ? [] : [nameColumn],
		numberColumn,
		statusColumn,
		studentColumnCount: gradeColumn,
		gradeColumns,
		commentColumn: findMoodleCommentColumn(header, modifiedColumn),
		modifiedColumn,
	};
}

/** Canvas does not translate its headings. */
function readCanvas(table: Table): PlatformTable | null {
	const headerIndex = table.findIndex((row) => findColumn(row, /^id$/) >= 0 && findColumn(row, /^section$/) >= 0);
	if (headerIndex < 0) return null;
	const [header = [], ...rows] = table.slice(headerIndex);
	const idColumn = findColumn(header, /^id$/);
	const sectionColumn = findColumn(header, /^section$/);
	const numberColumn = findColumn(header, /^sis user id$/);
	const nameColumns = [/^student$/, /^lastname$/, /^firstname$/]
		.map((pattern) => findColumn(header, pattern))
		.filter((column) => column >= 0);
	if (nameColumns.length === 0) return null;
	const readEntry = (cells: Row): RosterEntry | null => {
		const id = withoutGrouping(readListedNumber(cellAt(cells, idColumn)) ?? "");
		if (!/^\d{1,20}$/.test(id)) return null;
		const name = nameColumns
			.map((column) => cellAt(cells, column))
			.join(", ")
			.slice(0, markingLimits.nameChars);
		return toRosterEntry(
			{ platform: "canvas", id },
			{ name, number: cellAt(cells, numberColumn), labels: cells.slice(idColumn + 1, sectionColumn) },
		);
	};
	const isComputed = (heading: string): boolean => /(Current|Final|Override) (Score|Points|Grade)/.test(heading);
	const gradeColumns = header.flatMap((heading, column) =>
		column > sectionColumn && heading.trim() !== "" && !isComputed(heading) ? column : [],
	);
	return {
		platform: "canvas",
		header,
		rows: rows.map((cells) => {
			const entry = readEntry(cells);
			// Canvas would read a spreadsheet's `1,052` as the id 1.
			const id = entry?.student.account?.id;
			return { cells: id === undefined ? cells : cells.with(idColumn, id), entry };
		}),
		nameColumns,
		numberColumn,
		statusColumn: -1,
		studentColumnCount: sectionColumn + 1,
		gradeColumns,
		commentColumn: null,
		modifiedColumn: null,
	};
}

/** @throws QuorateError `usage` */
export function readPlatformTable(table: Table, platform: Platform): PlatformTable {
	const platformTable = platform === "moodle" ? readMoodle(table) : readCanvas(table);
	if (platformTable !== null) return platformTable;
	if (platform === "canvas")
		throw new QuorateError("usage", "This is no gradebook of Canvas", {
			advice: "In the gradebook, choose “Export”, then use that file.",
		});
	throw new QuorateError("usage", "This is no grading worksheet of Moodle with points", {
		advice:
			"The grade column must be followed by the maximum, the same number in each row. Choose “Download grading worksheet”, and use that file unchanged.",
	});
}

/**
 * Recognises a table of either platform.
 * @param hasPlainHeadings whether the table can be read as a plain list too. Its row `s123,Ada,1,2025` resembles a
 * translated worksheet, but only a worksheet has the time of the grade.
 */
export function findPlatformTable(
	table: Table,
	{ hasPlainHeadings }: { readonly hasPlainHeadings: boolean },
): PlatformTable | null {
	const canvas = readCanvas(table);
	if (canvas?.rows.some(({ entry }) => entry !== null) === true) return canvas;
	const moodle = readMoodle(table);
	if (moodle === null) return null;
	const isWorksheet = moodle.modifiedColumn !== null || findColumn(moodle.header, /^identifier$/) >= 0;
	const startsWithStudent = parseParticipantId(cellAt(moodle.header, 0)) !== undefined;
	return isWorksheet || !(hasPlainHeadings || startsWithStudent) ? moodle : null;
}
