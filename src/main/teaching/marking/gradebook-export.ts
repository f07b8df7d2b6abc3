/** Exports the results of a class as a plain CSV table, or as a gradebook file for Moodle, Canvas or Gradescope. */

import { QuorateError } from "../../../shared/errors.ts";
import { namesIn, readClassList } from "../../../teaching/marking/class-list.ts";
import {
	type ClassResults,
	deriveClassResults,
	type StudentResult,
	studentLabel,
} from "../../../teaching/marking/class-results.ts";
import { fillGradebook } from "../../../teaching/marking/gradebook-fill.ts";
import {
	type Gradebook,
	type GradeTable,
	marksTable,
	moodleGradebook,
	newPlatformTable,
	scalePoints,
	type TableOptions,
	type TypedTable,
} from "../../../teaching/marking/gradebooks.ts";
import { gradescopeResults } from "../../../teaching/marking/gradescope.ts";
import { changeClassList } from "../../../teaching/marking/list-change.ts";
import { modifiedTimes, repeatedUploadWarning } from "../../../teaching/marking/moodle-import.ts";
import { type PlatformTable, readPlatformTable } from "../../../teaching/marking/platform-tables.ts";
import type { MarkingRecords, Platform, Roster } from "../../../teaching/marking/records.ts";
import { isWaiting } from "../../../teaching/marking/uploads.ts";
import { penaltyChangeWarnings } from "../../../teaching/marking/worksheet-age.ts";
import { type AnswerRelease, assessRelease } from "./answer-release.ts";
import type { ClassMarking } from "./class-marking.ts";
import { encodingWarnings } from "./table-encoding.ts";
import { byteOrderMark, escapeFormulaCell, escapePlatformCell, formatCsvTable, type TableFile } from "./tables.ts";
import { formatWorkbook } from "./workbook.ts";

export interface ExportOptions {
	/** The export format. */
	readonly gradebook: Gradebook;
	/**
	 * A gradebook downloaded from Moodle or Canvas, to be filled in. It also becomes the roster (class list) if it
	 * matches any student.
	 */
	readonly fill: TableFile | null;
	/** The roster before `fill` replaced it, if the caller has stored that already. */
	readonly previousRoster?: Roster | null;
	/** Heading of the grade column in `fill`; null detects the column. */
	readonly column: string | null;
	/** Replace numbers that a person entered in `fill`. */
	readonly overwrite: boolean;
}

export interface GradebookExport {
	readonly text: string;
	/** The results that `text` shows. */
	readonly results: ClassResults;
	/** Decides whether the comments in `text` give answers away. */
	readonly release: AnswerRelease;
	/** Number of students whose points were written. */
	readonly filled: number;
	readonly warnings: readonly string[];
}

/** Follows the assignment's title in the name of a saved file. */
export const exportNames: { readonly [gradebook in Gradebook]: string } = {
	table: "marks",
	moodle: "Moodle worksheet",
	"moodle-gradebook": "Moodle gradebook",
	canvas: "Canvas gradebook",
	gradescope: "Gradescope results",
};

export const marksWorkbook = (results: ClassResults): Promise<Uint8Array> =>
	formatWorkbook(marksTable(results), "Marks");

export const spreadsheetText = (table: TypedTable): string =>
	`${byteOrderMark}${formatCsvTable({ table: table.map((row) => row.map(String)), separator: "," })}`;

function studentListWarning(text: string, students: readonly StudentResult[]): readonly string[] {
	return students.length === 0 ? [] : [`${text}: ${students.map(studentLabel).join("; ")}.`];
}

/** Stores the exported totals, so that a later export may replace them in the gradebook, and collects warnings. */
function recordExport(
	{ store }: ClassMarking,
	gradebook: Gradebook,
	{ students, pointsMax }: ClassResults,
	{ exported, warnings, scaledTo = pointsMax }: GradeTable,
): Pick<GradebookExport, "filled" | "warnings"> {
	store.write((tables) => {
		const previousExports = tables.entries("exported");
		for (const { student, points } of exported) {
			const grade = scalePoints(points ?? 0, { from: pointsMax, to: scaledTo });
			tables.put("exported", student.id, [...new Set([...(previousExports.get(student.id) ?? []), grade])]);
		}
	});
	const partlyMarkedCount = exported.filter(
		({ isOverridden, attempts: [best] }) => !isOverridden && (best?.total.toMark ?? 0) > 0,
	).length;
	const pendingWarnings =
		partlyMarkedCount === 0
			? []
			: [`Not final: ${partlyMarkedCount} of ${exported.length} totals lack answers that you have not marked yet.`];
	const unreadable = students.filter(({ status }) => status === "unreadable");
	const waiting = students.filter(({ status }) => status === "waiting");
	const partlyWaiting = exported.filter(({ isOverridden, attempts }) => !isOverridden && attempts.some(isWaiting));
	const flagged = exported.filter(({ notes }) => notes.length > 0);
	const underReview = exported.filter(({ overrides }) => overrides.some(({ review }) => review !== null));
	const hasPenalty = exported.some(({ lateness }) => (lateness?.penalty ?? 0) > 0);
	const reviewWarnings = [
		...studentListWarning("Left out, because no file could be marked", unreadable),
		...studentListWarning("Left out, because the hand-in is still waiting", waiting),
		...studentListWarning("Not final, because another attempt is still waiting", partlyWaiting),
		...studentListWarning("Read the flags before you upload", flagged),
		...studentListWarning("Not final, because a decision of yours waits for review", underReview),
		...(gradebook === "canvas" && hasPenalty
			? ["These points include your late penalty. If the course has a late policy, Canvas deducts that too."]
			: []),
	];
	return { filled: exported.length, warnings: [...warnings, ...reviewWarnings, ...pendingWarnings] };
}

/** Remembers the worksheet's times, and warns if rows with these times were filled in before. */
function recordWorksheet(
	{ store }: ClassMarking,
	worksheet: PlatformTable,
	{ exported }: GradeTable,
): readonly string[] {
	const times = modifiedTimes(worksheet);
	return store.write((tables) => {
		const previousTimes = tables.entries("worksheetTimes");
		let repeatedCount = 0;
		for (const { student } of exported) {
			const time = times.get(student.id) ?? "";
			const previous = previousTimes.get(student.id) ?? [];
			if (previous.includes(time)) repeatedCount++;
			else tables.put("worksheetTimes", student.id, [...previous, time]);
		}
		return repeatedCount === 0 ? [] : [repeatedUploadWarning(repeatedCount)];
	});
}

function exportFilled(
	marking: ClassMarking,
	{ fill, platform }: { readonly fill: TableFile; readonly platform: Platform },
	{ column, overwrite, previousRoster }: ExportOptions,
): GradebookExport {
	const { title, deadline } = marking.key.assignment;
	const platformTable = readPlatformTable(fill.table, platform);
	const records = marking.records();
	const opened = readClassList(fill.table);
	const { roster, successors } = changeClassList(records, opened.roster);
	const previous = deriveClassResults(previousRoster === undefined ? records : { ...records, roster: previousRoster });
	const results = deriveClassResults({ ...records, roster, decisions: [...records.decisions, ...successors] });
	const release = assessRelease({ deadline, records: { ...records, roster }, results });
	const withoutAnswers = !release.isReleased;
	const previousExports = marking.store.read((tables) => tables.entries("exported"));
	// A student without a submission here may have a grade from the export of another section.
	const missingIds = new Set(
		results.students.flatMap(({ student, status }) => (status === "no submission" ? student.id : [])),
	);
	const mayReplace = (student: string, points: number): boolean =>
		overwrite ||
		(previousExports?.get(student)?.includes(points) === true && (points === 0 || !missingIds.has(student)));
	const filledTable = fillGradebook(results, platformTable, { title, column, mayReplace, withoutAnswers });
	if (results.students.some(({ status }) => status === "marked")) marking.setRoster(opened.roster);
	const escapeCell = (cell: string, index: number): string =>
		platformTable.nameColumns.includes(index) && !cell.startsWith("'")
			? escapeFormulaCell(cell)
			: escapePlatformCell(cell);
	const { filled, warnings } = recordExport(marking, platform, results, filledTable);
	const uploadWarnings = platform === "moodle" ? recordWorksheet(marking, platformTable, filledTable) : [];
	return {
		text: formatCsvTable({ ...fill, table: filledTable.table }, escapeCell),
		results,
		release,
		filled,
		warnings: [
			...encodingWarnings(fill, namesIn(opened)),
			...penaltyChangeWarnings(previous, results),
			...uploadWarnings,
			...warnings,
		],
	};
}

function exportInFormat(marking: ClassMarking, options: ExportOptions): GradebookExport {
	const { gradebook, fill } = options;
	if (fill !== null && (gradebook === "moodle" || gradebook === "canvas"))
		return exportFilled(marking, { fill, platform: gradebook }, options);
	const records = marking.records();
	const results = deriveClassResults(records);
	const { title, deadline } = marking.key.assignment;
	const release = assessRelease({ deadline, records, results });
	const tableOptions = { title, withoutAnswers: !release.isReleased };
	if (gradebook === "table") {
		const text = spreadsheetText(marksTable(results));
		return { text, results, release, filled: results.students.length, warnings: [] };
	}
	if (gradebook === "gradescope") return { ...gradescopeResults(results, tableOptions), results, release, filled: 1 };
	if (gradebook === "moodle-gradebook" && results.isAnonymousOnPlatform)
		throw new QuorateError("usage", "Moodle's gradebook needs student numbers, and this marking is anonymous", {
			advice: "Fill in Moodle's grading worksheet instead.",
		});
	const newTable =
		gradebook === "moodle-gradebook"
			? results.isAnonymous
				? namelessGradebook(records, results, tableOptions)
				: moodleGradebook(results, records.roster, tableOptions)
			: newPlatformTable(results, gradebook, tableOptions);
	return {
		text: formatCsvTable({ table: newTable.table, separator: "," }),
		results,
		release,
		...recordExport(marking, gradebook, results, newTable),
	};
}

/** Moodle finds these students by their numbers. A pseudonym beside a number would tell whose it is. */
function namelessGradebook(records: MarkingRecords, anonymous: ClassResults, options: TableOptions): GradeTable {
	const pseudonyms = new Map(anonymous.students.map(({ student }) => [student.id, student.name]));
	const named = deriveClassResults({
		...records,
		decisions: [...records.decisions, { kind: "anonymity", isOn: false }],
	});
	const students = named.students.map((result) => ({
		...result,
		distinction: "",
		student: { ...result.student, name: pseudonyms.get(result.student.id) ?? "" },
	}));
	const { table, ...rest } = moodleGradebook({ ...named, students }, records.roster, options);
	return { ...rest, table: table.map((row, index) => (index === 0 || row[0] === "" ? row : row.with(1, ""))) };
}

/** @throws QuorateError `usage` */
export function exportGradebook(marking: ClassMarking, options: ExportOptions): GradebookExport {
	const exported = exportInFormat(marking, options);
	// Gradescope gives the score to the members of its own submission, whatever names the file has.
	const partnerWarnings = options.gradebook === "gradescope" ? [] : exported.results.partnerWarnings;
	return { ...exported, warnings: [...partnerWarnings, ...exported.warnings] };
}
