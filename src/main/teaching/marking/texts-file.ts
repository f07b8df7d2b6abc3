/**
 * Reads and writes texts.csv (the "sheet"), in which the teacher marks free-text answers with a spreadsheet, one answer
 * per row. The column `mark` identifies the attempt (a submitted file), the question and the revision of the mark at
 * export time, and has the automatic result that the row's points replace. So a row can be moved or copied to another computer, and a stale row is not mistaken for an edit.
 */
import { existsSync, statSync } from "node:fs";
import { QuorateError } from "../../../shared/errors.ts";
import { type Attempt, type Mark, toMarkTarget } from "../../../teaching/marking/attempts.ts";
import type { ClassResults } from "../../../teaching/marking/class-results.ts";
import { extraCell } from "../../../teaching/marking/concurrent-edits.ts";
import { formatCriterionPoints, formatTicks, parseTicks } from "../../../teaching/marking/criteria.ts";
import { compareText } from "../../../teaching/marking/names.ts";
import { isBlank, normaliseHeading, type Row } from "../../../teaching/marking/platform-tables.ts";
import {
	type Basis,
	emptyMark,
	type MarkTarget,
	type MarkValue,
	parsePoints,
} from "../../../teaching/marking/records.ts";
import { statIfExists } from "../../files/stat.ts";
import { encodingWarnings } from "./table-encoding.ts";
import {
	byteOrderMark,
	escapeCustomCell,
	escapeFormulaCell,
	escapeTextCell,
	formatCsvTable,
	readTable,
	unescapeCell,
} from "./tables.ts";

/**
 * `a good answer` has the marking criteria, `of` the maximum points, `id` the question id, and `text` a digest of the
 * answer.
 */
const columns = [
	"name",
	"question",
	"answer",
	"model answer",
	"a good answer",
	"criteria ticked",
	"of",
	"points",
	"comment",
	"lesson",
	"id",
	"file",
	"text",
	"mark",
] as const;
type Column = (typeof columns)[number];

/** A row has one answer, so a class needs more rows than it has students. */
const rowsMax = 500_000;

export interface TextRow {
	/** Row number in the file, 1-based. */
	readonly number: number;
	readonly cells: { readonly [column in Column]: string };
	readonly value: MarkValue;
	/**
	 * The parsed `mark` and `text` cells. Null in rows that the teacher added, and in the legacy format 1, which has only
	 * the file path.
	 */
	readonly reference: {
		readonly target: MarkTarget;
		readonly revision: string;
		readonly basis: Basis | undefined;
	} | null;
}

export interface TextsSheet {
	readonly rows: readonly TextRow[];
	/** Headings of the columns that the teacher added. */
	readonly extraColumns: readonly string[];
	/** False in a file of an earlier release, or if the teacher deleted the column. */
	readonly hasTicks: boolean;
	readonly separator: string;
	readonly decimalSign: string;
	readonly warnings: readonly string[];
}

export const emptySheet: TextsSheet = {
	rows: [],
	extraColumns: [],
	hasTicks: true,
	separator: ",",
	decimalSign: ".",
	warnings: [],
};

const formatBasis = ({ points, pointsMax, digest, criteria = [] }: Basis): string =>
	[points ?? "", pointsMax, digest, ...criteria].join("/");

function parseBasis(text: string): Basis | undefined {
	const [, points = "", maximum = "", digest = "", stamps = ""] =
		/^([\d.]*)\/([\d.]+)\/(\w{16})?((?:\/\w{1,17}){0,20})$/.exec(text) ?? [];
	const pointsMax = parsePoints(maximum);
	if (pointsMax === undefined) return undefined;
	return {
		points: parsePoints(points) ?? null,
		pointsMax,
		digest,
		...(stamps !== "" && { criteria: stamps.slice(1).split("/") }),
	};
}

function parseReference({ mark, text }: TextRow["cells"]): TextRow["reference"] {
	const [, attempt, question, revision = "", basis = ""] =
		/^([a-z]{1,10}-\w{1,60}\.\w{16}):([\w/-]{1,127}):(\w{16})?(?::(.*))?$/.exec(mark.trim()) ?? [];
	return attempt === undefined || question === undefined
		? null
		: { target: { attempt, question, answer: text.trim().slice(0, 200) }, revision, basis: parseBasis(basis) };
}

/**
 * Maps the headings of the teacher's own columns to their indexes. Blank or duplicate headings get a generated name.
 */
function findExtraColumns(
	header: Row,
	rows: readonly Row[],
	knownIndexes: readonly number[],
): ReadonlyMap<string, number> {
	const extra = new Map<string, number>();
	const nonEmptyColumns = new Set(
		[header, ...rows].flatMap((row) => row.flatMap((cell, index) => (cell.trim() === "" ? [] : index))),
	);
	for (const index of [...nonEmptyColumns].filter((column) => !knownIndexes.includes(column)).sort((a, b) => a - b)) {
		const heading = unescapeCell(header[index] ?? "");
		const isTaken =
			heading.trim() === "" || extra.has(heading) || columns.some((column) => column === normaliseHeading(heading));
		extra.set(isTaken ? `${heading.trim() || "column"} ${index + 1}` : heading, index);
	}
	return extra;
}

/** @throws QuorateError if a column is missing or a points cell is not a number */
export function readTextsSheet(path: string): TextsSheet {
	if (!existsSync(path)) return emptySheet;
	const file = readTable(path, rowsMax);
	const { table, separator } = file;
	if (table.length === 0) return emptySheet;
	const usageError = (problem: string, advice: string): QuorateError =>
		new QuorateError("usage", `${path}${problem}`, { kept: "The file was not changed.", advice });
	const headerIndex = table.findIndex((row) =>
		["points", "comment", "id", "file"].every((column) => row.map(normaliseHeading).includes(column)),
	);
	if (headerIndex < 0)
		throw usageError(
			" needs the columns points, comment, id and file",
			"Restore them. Or move the file away, and mark again to get a new one.",
		);
	const headings = (table[headerIndex] ?? []).map(normaliseHeading);
	const duplicateHeading = ["points", "comment"].find(
		(column) => headings.indexOf(column) !== headings.lastIndexOf(column),
	);
	if (duplicateHeading !== undefined)
		throw usageError(` has two columns "${duplicateHeading}"`, "Give your own column another heading.");
	// The teacher may have a column called "mark" too.
	const markColumn = headings.findIndex(
		(heading, index) =>
			heading === "mark" &&
			(table.length === headerIndex + 1 || table.some((row) => /\.\w{16}:/.test(row[index] ?? ""))),
	);
	const indexes = columns.map((column) => (column === "mark" ? markColumn : headings.indexOf(column)));
	const extraColumns = findExtraColumns(table[headerIndex] ?? [], table, indexes);
	const rows = table.flatMap((row, index): readonly TextRow[] => {
		if (isBlank(row) || headings.every((heading, column) => heading === normaliseHeading(row[column] ?? ""))) return [];
		const cellAt = (column = -1): string => unescapeCell((row[column] ?? "").replaceAll(/\r\n?/g, "\n"));
		const cells = Object.fromEntries(
			columns.map((column, position) => [column, cellAt(indexes[position])]),
		) as TextRow["cells"];
		const reference = parseReference(cells);
		const points =
			cells.points.trim() === "" || (reference === null && cells.id.trim() === "") ? null : parsePoints(cells.points);
		if (points === undefined)
			throw usageError(
				`, row ${index + 1}: expected a number of points, such as 1.5; found "${cells.points}"`,
				"Correct the cell, then give the same command again.",
			);
		// An unquoted decimal comma shifts the rest of its row.
		if (reference === null && row.some((cell) => parseReference({ ...cells, mark: cell }) !== null))
			throw usageError(
				`, row ${index + 1}: the cells are not under their headings`,
				`Put cells that contain "${separator}" in quotation marks.`,
			);
		const ticks = reference === null && cells.id.trim() === "" ? undefined : parseTicks(cells["criteria ticked"]);
		if (ticks === null)
			throw usageError(
				`, row ${index + 1}: expected the letters of criteria, such as A C, or none; found "${cells["criteria ticked"]}"`,
				"Correct the cell, then give the same command again.",
			);
		const extra = [...extraColumns]
			.map(([column, columnIndex]) => ({ column, cell: cellAt(columnIndex) }))
			.filter(({ cell }) => cell !== "");
		return [{ number: index + 1, cells, value: { points, comment: cells.comment, extra, ticks }, reference }];
	});
	const usesDecimalSign = (sign: string): boolean => rows.some(({ cells }) => cells.points.includes(sign));
	return {
		rows,
		extraColumns: [...extraColumns.keys()],
		hasTicks: headings.includes("criteria ticked"),
		separator,
		decimalSign: usesDecimalSign(",") || (separator === ";" && !usesDecimalSign(".")) ? "," : ".",
		warnings: encodingWarnings(
			file,
			rows.map(({ cells }) => cells.comment),
		),
	};
}

/**
 * Warns about a newer texts.xlsx or similar: spreadsheets suggest their own format when saving, which leaves the CSV
 * file without the teacher's input.
 */
export function unreadSpreadsheetWarnings(path: string): readonly string[] {
	const copies = ["xlsx", "xls", "ods", "numbers"]
		.map((extension) => path.replace(/csv$/, extension))
		.filter((copy) => existsSync(copy));
	const newer = copies.filter((copy) => statSync(copy).mtimeMs > (statIfExists(path)?.mtimeMs ?? 0));
	return newer.map((copy) => `${copy} is not read. If it has your points, save it as ${path} in CSV format.`);
}

function buildRow(attempt: Attempt, mark: Mark, decimalSign: string): Pick<TextRow, "cells" | "value"> {
	const value = mark.given?.value ?? emptyMark;
	const formatPoints = (points: number | null): string => String(points ?? "").replace(".", decimalSign);
	const cells = {
		name: attempt.group.map(({ student }) => student.name).join("; "),
		question: mark.asked,
		answer: mark.answer,
		"model answer": mark.expected,
		"a good answer": mark.rubric
			.map((criterion) => `${criterion.letter}. ${criterion.text} (${formatCriterionPoints(criterion)})`)
			.join("\n"),
		"criteria ticked": formatTicks(value.ticks),
		of: formatPoints(mark.pointsMax),
		points: formatPoints(value.points),
		comment: value.comment,
		lesson: mark.lesson,
		id: mark.question,
		file: attempt.files[0],
		text: toMarkTarget(attempt, mark).answer,
		mark: `${attempt.id}:${mark.name}:${mark.given?.revision ?? ""}:${formatBasis(mark.basis)}`,
	};
	return { cells, value };
}

/**
 * Renders texts.csv, sorted by question so that the teacher marks all answers to a question together.
 * @param sheet the teacher's file: its format and columns stay, and its `rows` are appended unchanged
 */
export function formatTextsCsv(
	{ students, contenders }: ClassResults,
	{ rows: retainedRows, extraColumns, separator, decimalSign }: TextsSheet,
): string {
	const contenderSet = new Set(contenders);
	const answers = [...new Set(students.flatMap(({ attempts }) => attempts))]
		.flatMap((attempt) => attempt.marks.map((mark) => ({ attempt, mark })))
		.filter(
			({ attempt, mark }) =>
				mark.given?.target.attempt === attempt.id ||
				(contenderSet.has(attempt) && (mark.points === null || mark.given !== undefined)),
		)
		.sort((a, b) => compareText(a.mark.name, b.mark.name));
	const rows = [...answers.map(({ attempt, mark }) => buildRow(attempt, mark, decimalSign)), ...retainedRows];
	const extra = [
		...new Set([...extraColumns, ...rows.flatMap(({ value }) => value.extra.map(({ column }) => column))]),
	];
	const table = rows.map(({ cells, value }) => [
		...columns.map((column) => cells[column]),
		...extra.map((column) => extraCell(value, column)),
	]);
	const escapeCell = (cell: string, index: number): string => {
		if (index >= columns.length) return escapeCustomCell(cell);
		return columns[index] === "answer" || columns[index] === "comment" ? escapeTextCell(cell) : escapeFormulaCell(cell);
	};
	// Headings get the default escaping, because `escapeTextCell` would mistake "column 14" for a value.
	return `${byteOrderMark}${formatCsvTable({ table: [[...columns, ...extra]], separator })}${formatCsvTable({ table, separator }, escapeCell)}`;
}
