/** Exports the results of a class as a plain CSV table, or as a gradebook file for Moodle, Canvas or Gradescope. */
import { QuorateError } from "../../shared/errors.ts";
import {
	type ClassResults,
	deriveClassResults,
	type StudentResult,
	studentLabel,
} from "../../shared/marking/class-results.ts";
import { fillGradebook } from "../../shared/marking/gradebook-fill.ts";
import {
	type Gradebook,
	type GradeTable,
	gradescopeResults,
	marksTable,
	moodleGradebook,
	newPlatformTable,
} from "../../shared/marking/gradebooks.ts";
import { readPlatformTable, readRoster, type Table } from "../../shared/marking/platform-tables.ts";
import type { ClassMarking } from "./class-marking.ts";
import { byteOrderMark, type CsvTable, escapeFormulaCell, escapePlatformCell, formatCsvTable } from "./tables.ts";

export interface ExportOptions {
	/** The export format. */
	readonly gradebook: Gradebook;
	/**
	 * A gradebook downloaded from Moodle or Canvas, to be filled in. It also becomes the roster (class list) if it
	 * matches any student.
	 */
	readonly fill: CsvTable | null;
	/** Heading of the grade column in `fill`; null detects the column. */
	readonly column: string | null;
	/** Replace numbers that a person entered in `fill`. */
	readonly overwrite: boolean;
}

export interface GradebookExport {
	readonly text: string;
	/** The results that `text` shows. */
	readonly results: ClassResults;
	/** Number of students whose points were written. */
	readonly filled: number;
	readonly warnings: readonly string[];
}

export const spreadsheetText = (table: Table): string => `${byteOrderMark}${formatCsvTable({ table, separator: "," })}`;

function formatGradescopeJson({ students }: ClassResults): string {
	const submitters = students.filter(({ attempts }) => attempts.length > 0);
	const studentsWithPoints = submitters.filter(({ points }) => points !== null);
	const handInCount = new Set(studentsWithPoints.map(({ attempts: [best] }) => best)).size;
	const result = studentsWithPoints[0] ?? submitters[0];
	if (result === undefined || handInCount > 1)
		throw new QuorateError("usage", `Gradescope has a file for each student, and there are ${handInCount} hand-ins`, {
			advice: "Let Gradescope mark each hand-in by itself: see docs/teachers/marking.md.",
		});
	return `${JSON.stringify(gradescopeResults(result), null, "\t")}\n`;
}

function studentListWarning(text: string, students: readonly StudentResult[]): readonly string[] {
	return students.length === 0 ? [] : [`${text}: ${students.map(studentLabel).join("; ")}.`];
}

/** Stores the exported totals, so that a later export may replace them in the gradebook, and collects warnings. */
function recordExport(
	{ store }: ClassMarking,
	{ students }: ClassResults,
	{ exported, warnings }: GradeTable,
): Pick<GradebookExport, "filled" | "warnings"> {
	store.write((tables) => {
		const previousExports = tables.entries("exported");
		for (const { student, points } of exported)
			tables.put("exported", student.id, [...new Set([...(previousExports.get(student.id) ?? []), points ?? 0])]);
	});
	const partlyMarkedCount = exported.filter(
		({ isOverridden, attempts: [best] }) => !isOverridden && (best?.total.toMark ?? 0) > 0,
	).length;
	const pendingWarnings =
		partlyMarkedCount === 0
			? []
			: [`Not final: ${partlyMarkedCount} of ${exported.length} totals lack answers that you have not marked yet.`];
	const unreadable = students.filter(({ status }) => status === "unreadable");
	const flagged = exported.filter(({ notes, isOverridden }) => notes.length > 0 && !isOverridden);
	const reviewWarnings = [
		...studentListWarning("Left out, because no file could be marked", unreadable),
		...studentListWarning("Read the flags before you upload", flagged),
	];
	return { filled: exported.length, warnings: [...warnings, ...reviewWarnings, ...pendingWarnings] };
}

/** @throws QuorateError `usage` */
export function exportGradebook(
	marking: ClassMarking,
	{ gradebook, fill, column, overwrite }: ExportOptions,
): GradebookExport {
	const { title } = marking.key.assignment;
	if (fill !== null && (gradebook === "moodle" || gradebook === "canvas")) {
		const platformTable = readPlatformTable(fill.table, gradebook);
		const roster = readRoster(fill.table);
		const results = deriveClassResults({ ...marking.records(), roster });
		const previousExports = marking.store.read((tables) => tables.entries("exported"));
		const mayReplace = (student: string, points: number): boolean =>
			overwrite || previousExports?.get(student)?.includes(points) === true;
		const filledTable = fillGradebook(results, platformTable, { title, column, mayReplace });
		if (results.students.some(({ status }) => status === "marked")) marking.setRoster(roster);
		const escapeCell = (cell: string, index: number): string =>
			platformTable.nameColumns.includes(index) && !cell.startsWith("'")
				? escapeFormulaCell(cell)
				: escapePlatformCell(cell);
		return {
			text: formatCsvTable({ ...fill, table: filledTable.table }, escapeCell),
			results,
			...recordExport(marking, results, filledTable),
		};
	}
	const records = marking.records();
	const results = deriveClassResults(records);
	if (gradebook === "table")
		return { text: spreadsheetText(marksTable(results)), results, filled: results.students.length, warnings: [] };
	if (gradebook === "gradescope") return { text: formatGradescopeJson(results), results, filled: 1, warnings: [] };
	const newTable =
		gradebook === "moodle-gradebook"
			? moodleGradebook(results, title, records.roster)
			: newPlatformTable(results, gradebook, title);
	return {
		text: formatCsvTable({ table: newTable.table, separator: "," }),
		results,
		...recordExport(marking, results, newTable),
	};
}
