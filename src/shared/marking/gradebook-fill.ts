/**
 * Writes students' points into a gradebook (a CSV table) downloaded from Moodle or Canvas, preserving manually entered
 * grades and comments. Pure.
 */
import { QuorateError } from "../errors.ts";
import { formatCount } from "../units.ts";
import { type ClassResults, type StudentResult, studentLabel } from "./class-results.ts";
import { formatFeedbackSummary, type GradeTable, pointsPossibleLabel, summaryPattern } from "./gradebooks.ts";
import { normaliseHeading, type PlatformTable, type Row } from "./platform-tables.ts";
import { parsePoints } from "./records.ts";

export interface FillOptions {
	/** Title of the assignment, the default heading of the grade column. */
	readonly title: string;
	/** Heading of the grade column, if the teacher named one. */
	readonly column: string | null;
	/** Whether a different number in the grade cell may be replaced. */
	mayReplace(student: string, points: number): boolean;
}

/** The grade columns whose heading matches. Ignores the assignment id that Canvas appends to the title. */
export function matchingColumns(
	{ platform, header, gradeColumns }: PlatformTable,
	{ title, column }: Omit<FillOptions, "mayReplace">,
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
	if (summaryPattern.test(comment)) return comment.replace(summaryPattern, summary);
	return comment.trim() === "" ? summary : `${comment}<br>${summary}`;
}

/**
 * Warns about grades of students who have no points in Quorate. They may be left from an earlier export, before a file
 * was excluded or reassigned.
 */
function orphanedGradeWarnings({ students }: ClassResults, { rows }: PlatformTable, column: number): readonly string[] {
	const resultsWithoutPoints = new Map(
		students.filter(({ points }) => points === null).map((result) => [result.student.id, result]),
	);
	return rows.flatMap(({ cells, entry }) => {
		const result = resultsWithoutPoints.get(entry?.student.id ?? "");
		const cellText = (cells[column] ?? "").trim();
		const hasGrade = (parsePoints(cellText) ?? 0) > 0;
		return result === undefined || !hasGrade
			? []
			: `${studentLabel(result)} keeps “${cellText}” from the file, but has no marked hand-in.`;
	});
}

/**
 * @param results must be derived with this gradebook as the class list
 * @throws QuorateError `usage` if the grade column is missing or ambiguous
 */
export function fillGradebook(results: ClassResults, gradebook: PlatformTable, options: FillOptions): GradeTable {
	const column = findGradeColumn(gradebook, options);
	const isNewColumn = column >= gradebook.header.length;
	const maximumCell = readMaximumCell(gradebook, column);
	const resultsWithPoints = new Map(
		results.students.flatMap((result) => (result.points === null ? [] : [[result.student.id, result] as const])),
	);
	const exported: StudentResult[] = [];
	const warnings = isNewColumn
		? [`The file has no column “${options.title}”. It was added; Canvas asks which assignment it is.`]
		: [];
	const rows = gradebook.rows.map(({ cells, entry }) => {
		const row = isNewColumn
			? withCell(cells, column, isPointsPossibleRow(cells) ? String(results.pointsMax) : "")
			: cells;
		const result = resultsWithPoints.get(entry?.student.id ?? "");
		if (result === undefined) return row;
		const cellText = (row[column] ?? "").trim();
		const existingPoints = parsePoints(cellText);
		if (
			cellText !== "" &&
			existingPoints !== result.points &&
			(existingPoints === undefined || !options.mayReplace(result.student.id, existingPoints))
		) {
			warnings.push(
				`${studentLabel(result)} keeps “${cellText}” from the file. Quorate has ${formatCount(result.points ?? 0, "point")}.`,
			);
			return row;
		}
		exported.push(result);
		const filled = withCell(row, column, String(result.points).replace(".", /,\d\d?$/.test(maximumCell) ? "," : "."));
		const { commentColumn } = gradebook;
		return commentColumn === null
			? filled
			: withCell(
					filled,
					commentColumn,
					withSummary(row[commentColumn] ?? "", formatFeedbackSummary(result, results.pointsMax)),
				);
	});
	warnings.push(...orphanedGradeWarnings(results, gradebook, column));
	const listedIds = new Set(gradebook.rows.map(({ entry }) => entry?.student.id));
	for (const [id, result] of resultsWithPoints)
		if (!listedIds.has(id))
			warnings.push(`${studentLabel(result)} is left out: no row in the file is certainly this student's.`);
	if (gradebook.platform === "moodle" && gradebook.commentColumn === null)
		warnings.push("No feedback column was recognised, so only the grades are filled in.");
	const gradebookPointsMax = parsePoints(maximumCell) ?? results.pointsMax;
	if (gradebookPointsMax !== results.pointsMax)
		warnings.push(
			`The file has a maximum of ${formatCount(gradebookPointsMax, "point")}, and this assignment has ${results.pointsMax}. Change it there before you upload.`,
		);
	return {
		table: [isNewColumn ? withCell(gradebook.header, column, options.title) : gradebook.header, ...rows],
		exported,
		warnings,
	};
}
