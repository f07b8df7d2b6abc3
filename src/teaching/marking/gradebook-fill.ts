/**
 * Writes students' points into a gradebook (a CSV table) downloaded from Moodle or Canvas, preserving manually entered
 * grades and comments. Points are scaled to the gradebook's maximum. Pure.
 *
 * @source Moodle, mod/assign/feedback/offline/locallib.php; Canvas, lib/gradebook_importer.rb
 */
import { QuorateError } from "../../shared/errors.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { type ClassResults, type StudentResult, studentLabel } from "./class-results.ts";
import {
	formatFeedbackSummary,
	type GradeTable,
	pointsPossibleLabel,
	scalePoints,
	summaryPattern,
	type TableOptions,
} from "./gradebooks.ts";
import { isLocked, translatedDateWarnings } from "./moodle-import.ts";
import { cellAt, normaliseHeading, type PlatformTable, type Row } from "./platform-tables.ts";
import { parsePoints } from "./records.ts";

export interface FillOptions extends TableOptions {
	/** Heading of the grade column, if the teacher named one. */
	readonly column: string | null;
	/** Whether a different number in the grade cell may be replaced. */
	mayReplace(student: string, points: number): boolean;
}

/** The grade columns whose heading matches. Ignores the assignment id that Canvas appends to the title. */
export function matchingColumns(
	{ platform, header, gradeColumns }: PlatformTable,
	{ title, column }: Pick<FillOptions, "title" | "column">,
): readonly number[] {
	if (platform === "moodle" && column === null) return gradeColumns;
	const targetHeading = normaliseHeading(column ?? title);
	return gradeColumns.filter((index) => {
		const heading = normaliseHeading(header[index] ?? "");
		return heading === targetHeading || heading.replace(/ ?\(\d+\)$/, "") === targetHeading;
	});
}

function findGradeColumn(gradebook: PlatformTable, options: FillOptions): number {
	const [match, ...others] = matchingColumns(gradebook, options);
	if (match !== undefined && others.length === 0) return match;
	if (match === undefined && gradebook.platform === "canvas" && (options.column ?? options.title) === options.title)
		return gradebook.rows.reduce((width, { cells }) => Math.max(width, cells.length), gradebook.header.length);
	throw new QuorateError(
		"usage",
		`${match === undefined ? "No column fits" : "Several columns fit"} "${options.column ?? options.title}"`,
		{
			advice: `Name one with --column: ${gradebook.gradeColumns.map((column) => `"${gradebook.header[column]}"`).join(", ")}`,
		},
	);
}

const withCell = (row: Row, column: number, cell: string): Row =>
	Array.from({ length: Math.max(row.length, column + 1) }, (_, index) =>
		index === column ? cell : (row[index] ?? ""),
	);

const isPointsPossibleRow = (row: Row): boolean => row[0]?.includes(pointsPossibleLabel.trim()) === true;

function readMaximumCell({ platform, header, rows }: PlatformTable, column: number): string {
	if (platform === "canvas") return rows.find(({ cells }) => isPointsPossibleRow(cells))?.cells[column] ?? "";
	const headings = header.map(normaliseHeading);
	if (headings.includes("scale"))
		throw new QuorateError("usage", "This worksheet uses a scale, not points", {
			advice: "In Moodle, set the grade type to “Point”.",
		});
	return (
		rows.find(({ entry }) => entry !== null)?.cells[
			headings.includes("maximum grade") ? headings.indexOf("maximum grade") : column + 1
		] ?? ""
	);
}

/** Appends Quorate's summary of points to a feedback comment, or replaces an earlier summary. */
function withSummary(comment: string, summary: string): string {
	if (summaryPattern.test(comment)) return comment.replace(summaryPattern, () => summary);
	return comment.trim() === "" ? summary : `${comment}<br>${summary}`;
}

/**
 * Warns about grades of students who have no points in Quorate. They may be left from an earlier export, before a file
 * was excluded or reassigned.
 */
function orphanedGradeWarnings(
	{ students }: ClassResults,
	{ gradebook: { rows }, column }: Target,
	{ mayReplace }: FillOptions,
): readonly string[] {
	const resultsWithoutPoints = new Map(
		students.filter(({ points }) => points === null).map((result) => [result.student.id, result]),
	);
	return rows.flatMap(({ cells, entry }) => {
		const result = resultsWithoutPoints.get(entry?.student.id ?? "");
		const cellText = (cells[column] ?? "").trim();
		const grade = parsePoints(cellText);
		// A 0 that the teacher entered needs no warning.
		return result === undefined || grade === undefined || (grade === 0 && !mayReplace(result.student.id, 0))
			? []
			: `${studentLabel(result)} keeps “${cellText}” from the file, but has no marked hand-in.`;
	});
}

/** Like Canvas, takes the last point or comma for the decimal sign: `1,000.00`. */
const parseMaximum = (cell: string): number | undefined => parsePoints(cell.replaceAll(/[.,\s](?=.*[.,])/g, ""));

/** The gradebook, its grade column, and the maximum of that column. */
interface Target {
	readonly gradebook: PlatformTable;
	readonly column: number;
	readonly isNewColumn: boolean;
	readonly maximum: number;
	readonly decimalSign: string;
	readonly warnings: readonly string[];
}

/** @throws QuorateError `usage` */
function findTarget({ pointsMax }: ClassResults, gradebook: PlatformTable, options: FillOptions): Target {
	const column = findGradeColumn(gradebook, options);
	const isNewColumn = column >= gradebook.header.length;
	const maximumCell = isNewColumn ? String(pointsMax) : readMaximumCell(gradebook, column);
	if (/read\s+only/.test(maximumCell))
		throw new QuorateError(
			"usage",
			`Canvas does not import the column "${gradebook.header[column]}": it is read only`,
			{
				advice: "Use the column of the assignment.",
			},
		);
	const listedMaximum = parseMaximum(maximumCell) ?? 0;
	const maximum = listedMaximum > 0 && pointsMax > 0 ? listedMaximum : pointsMax;
	const warnings: string[] = [];
	if (isNewColumn)
		warnings.push(`The file has no column “${options.title}”. It was added; Canvas asks which assignment it is.`);
	else if (listedMaximum === 0) warnings.push("The file has no maximum for this column, so the points are not scaled.");
	else if (maximum !== pointsMax)
		warnings.push(`The points are scaled from a maximum of ${pointsMax} to the file's maximum of ${maximum}.`);
	if (gradebook.platform === "moodle" && gradebook.commentColumn === null)
		warnings.push("No feedback column was recognised, so only the grades are filled in.");
	return { gradebook, column, isNewColumn, maximum, decimalSign: /,\d\d?$/.test(maximumCell) ? "," : ".", warnings };
}

/** Why the row cannot take the grade, as the rest of a sentence about the student; null if it can. */
function findObstacle(
	row: Row,
	grade: number,
	{ gradebook, column, maximum }: Target,
	mayReplace: (points: number) => boolean,
): string | null {
	const ownPoints = `Quorate has ${grade} of ${pluraliseUngrouped(maximum, "point")}.`;
	const cellText = cellAt(row, column);
	const existingPoints = parsePoints(cellText);
	if (cellText !== "" && existingPoints !== grade && (existingPoints === undefined || !mayReplace(existingPoints)))
		return `keeps “${cellText}” from the file. ${ownPoints}`;
	if (gradebook.platform !== "moodle") return null;
	// Moodle would skip these grades, but still import the comments that announce them.
	if (isLocked(gradebook, row, column)) return `is left out: the grade is locked in Moodle. ${ownPoints}`;
	return grade > maximum ? `is left out: Moodle skips a grade above the maximum of ${maximum}. ${ownPoints}` : null;
}

/** Both platforms find the student by the id alone. */
function withoutIdentity(row: Row, pseudonym: string, gradebook: PlatformTable): Row {
	const { platform, header, nameColumns, statusColumn, studentColumnCount } = gradebook;
	const [nameColumn] = nameColumns;
	const isKept = (column: number): boolean =>
		(column >= studentColumnCount && normaliseHeading(header[column] ?? "") !== "group") ||
		(platform === "moodle"
			? column < (nameColumn ?? 1) || column === statusColumn
			: /^(id|section)$/.test(normaliseHeading(header[column] ?? "")));
	return row.map((cell, column) => (column === nameColumn ? pseudonym : isKept(column) ? cell : ""));
}

/**
 * Canvas imports every cell, also an empty one, and cannot tell that it is older than the gradebook. So its file has
 * only this assignment's column, and only the students who get points.
 */
function canvasTable(filledRows: readonly Row[], target: Target, title: string): readonly Row[] {
	const { gradebook, column, isNewColumn, maximum } = target;
	const { header, rows, studentColumnCount } = gradebook;
	const narrow = (row: Row): Row =>
		withCell(row, column, row[column] ?? "").filter((_, index) => index < studentColumnCount || index === column);
	const maximumRow = rows.find(({ cells }) => isPointsPossibleRow(cells))?.cells;
	const headRows = isNewColumn
		? [withCell(header, column, title), withCell([pointsPossibleLabel], column, String(maximum))]
		: [header, ...(maximumRow === undefined ? [] : [maximumRow])];
	return [...headRows, ...filledRows].map(narrow);
}

function unlistedWarnings({ students }: ClassResults, { rows }: PlatformTable): readonly string[] {
	const listedIds = new Set(rows.map(({ entry }) => entry?.student.id));
	return students
		.filter(({ student, points }) => points !== null && !listedIds.has(student.id))
		.map((result) => `${studentLabel(result)} is left out: no row in the file is certainly this student's.`);
}

/**
 * @param results must be derived with this gradebook as the class list
 * @throws QuorateError `usage` if the grade column is missing, ambiguous or read only
 */
export function fillGradebook(results: ClassResults, gradebook: PlatformTable, options: FillOptions): GradeTable {
	const target = findTarget(results, gradebook, options);
	const { column, maximum, decimalSign } = target;
	const { platform, commentColumn } = gradebook;
	const resultsById = new Map(results.students.map((result) => [result.student.id, result]));
	const exported: StudentResult[] = [];
	const filledRows: Row[] = [];
	const warnings = [...target.warnings];
	const rows = gradebook.rows.map(({ cells, entry }) => {
		const result = resultsById.get(entry?.student.id ?? "");
		if (result === undefined) return cells;
		const row = results.isAnonymous ? withoutIdentity(cells, result.student.name, gradebook) : cells;
		if (result.points === null) return row;
		const grade = scalePoints(result.points, { from: results.pointsMax, to: maximum });
		const obstacle = findObstacle(row, grade, target, (points) => options.mayReplace(result.student.id, points));
		if (obstacle !== null) {
			warnings.push(`${studentLabel(result)} ${obstacle}`);
			return row;
		}
		const graded = withCell(row, column, String(grade).replace(".", decimalSign));
		const summary = formatFeedbackSummary(result, results, options);
		const filled =
			commentColumn === null ? graded : withCell(graded, commentColumn, withSummary(row[commentColumn] ?? "", summary));
		exported.push(result);
		filledRows.push(filled);
		return filled;
	});
	warnings.push(
		...orphanedGradeWarnings(results, target, options),
		...unlistedWarnings(results, gradebook),
		...translatedDateWarnings(gradebook, filledRows),
	);
	if (platform === "canvas" && results.isAnonymousOnPlatform)
		warnings.push("Canvas skips all rows while the assignment is anonymous and its grades are not posted.");
	const table = platform === "canvas" ? canvasTable(filledRows, target, options.title) : [gradebook.header, ...rows];
	return { table, exported, warnings, scaledTo: maximum };
}
