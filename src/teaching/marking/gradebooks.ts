/**
 * Builds export files from the results of a class: Quorate's own tables, and gradebooks to import into Moodle or Canvas.
 * Each student's first attempt (submitted file) counts. Pure.
 *
 * @source Moodle, mod/assign/feedback/offline/importgradeslib.php; Canvas, lib/gradebook_importer.rb
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { isRefusedDesign } from "../assignment/points.ts";
import { stripMarkdown } from "../lesson/text/lesson-text.ts";
import type { Mark } from "./attempts.ts";
import { type ClassResults, type StudentResult, studentLabel } from "./class-results.ts";
import { judgeCriteria, questionTitle, withheldLine } from "./feedback-text.ts";
import { describeLateness } from "./lateness.ts";
import { describeClaims } from "./partners.ts";
import type { Table } from "./platform-tables.ts";
import type { Platform, Roster } from "./records.ts";
import type { MarkingRules } from "./rules.ts";
import { numbersAgree } from "./student-numbers.ts";

export const gradebookNames = ["table", "moodle", "moodle-gradebook", "canvas", "gradescope"] as const;
export type Gradebook = (typeof gradebookNames)[number];

export interface GradeTable {
	readonly table: Table;
	/** Students whose points are in the table. Every other student with points is named in a warning. */
	readonly exported: readonly StudentResult[];
	readonly warnings: readonly string[];
	/** The maximum of a filled-in gradebook, to which the points were scaled. */
	readonly scaledTo?: number;
}

export interface FeedbackOptions {
	/** Leave out whatever could help a student who has not handed in yet. */
	readonly withoutAnswers: boolean;
}

/** Tells the teacher what `withoutAnswers` does. */
export const withheldParts =
	"The feedback leaves out the answers, your comments, and any points that would give an answer away. A gradebook still gets the totals.";

/**
 * Whether feedback may show the points of an answer. Students know what they answered, so the points of a choice or a
 * number confirm or eliminate an answer. Those of a text or a program do not tell what to write.
 */
export const showsPoints = ({ kind }: Mark, { withoutAnswers }: FeedbackOptions): boolean =>
	!withoutAnswers || kind === "write" || kind === "program";

/** The platforms keep two decimals. */
export const scalePoints = (points: number, { from, to }: { readonly from: number; readonly to: number }): number =>
	from === to ? points : Math.round(Number(((points * to * 100) / from).toFixed(6))) / 100;

const formatPoints = (points: number | null): string => String(points ?? "");

/** Explains why a student's total is not the sum of the points of their answers, or of their best file. */
export function explainTotal(
	{ lateness, attempts, status }: StudentResult,
	{ attemptRule }: MarkingRules,
): readonly string[] {
	if (status === "no submission") return ["No submission."];
	const hasSeveralAttempts = attempts.filter(({ problem }) => problem === null).length > 1;
	return [
		...(lateness === null ? [] : [describeLateness(lateness)]),
		...(hasSeveralAttempts ? [`Your ${attemptRule} attempt counts.`] : []),
	];
}

/** Only points and counts are numbers; a student number is text. */
export type TypedTable = readonly (readonly (string | number)[])[];

/** One row per student, with the total and the points for each question. */
export function marksTable({ students, questions, pointsMax }: ClassResults): TypedTable {
	const header = [
		"name",
		"number",
		"points",
		"of",
		"left to mark",
		"remarks",
		...questions.map(({ name }) => name),
		"file",
		"status",
		"student",
	];
	const rows = students.map(({ student, points, isOverridden, lateness, notes, claims, status, attempts: [best] }) => {
		const marks = questions.map(({ name }) => {
			const mark = best?.marks.find((candidate) => candidate.name === name);
			return mark === undefined || mark.state === "none" ? "" : (mark.points ?? "to mark");
		});
		const totals = points === null ? ["", "", ""] : [points, pointsMax, best?.total.toMark ?? 0];
		const remarks = [
			...(lateness === null ? [] : [describeLateness(lateness)]),
			...notes,
			...(best?.marks ?? [])
				.filter(isRefusedDesign)
				.map(({ name }) => `The design for ${name} was refused: it is invalid, or breaks a rule of the task.`),
			...(best?.marks ?? []).flatMap(({ name, askedIn }) =>
				askedIn === undefined ? [] : `${name} is marked as edition ${askedIn} asked it.`,
			),
			...describeClaims(claims.filter(({ state }) => state === "rejected")).keys(),
			...(isOverridden ? ["You set this total."] : []),
		].join(" ");
		// If a group entered only one student number, it cannot be attributed to a member, but is still shown.
		const number = student.number || ((best?.group.length ?? 0) > 1 ? (best?.result?.student.number ?? "") : "");
		return [student.name, number, ...totals, remarks, ...marks, best?.files[0] ?? "", status, student.id];
	});
	return [header, ...rows];
}

/** Accounts for every received file, and lists the students without a submission. */
export function reconciliationTable({ files, students }: ClassResults): Table {
	return [
		["file", "status", "students", "reason"],
		...files.map(({ file, status, attempt, reason }) => [
			file,
			status,
			attempt.group.map(({ student }) => student.name).join("; "),
			reason,
		]),
		...students
			.filter(({ attempts }) => attempts.length === 0)
			.map((result) => ["", "no submission", studentLabel(result), ""]),
	];
}

/** The text of a lateness comes from the worksheet. */
const withoutMarkup = (text: string): string => text.replaceAll(/[<>&]/g, "");

const summaryTitleChars = 60;

/** The title has no character that would keep `summaryPattern` from finding its end. */
function formatQuestionLine(mark: Mark, index: number): string {
	const title = withoutMarkup(questionTitle(mark, summaryTitleChars)).replaceAll(/[()]/g, "");
	const points = mark.points === null ? "not marked yet" : `${mark.points} of ${mark.pointsMax}`;
	return `Question ${index + 1} (${title}): ${points}`;
}

const toEntities = (text: string): string => [...text].map((character) => `&#${character.codePointAt(0)};`).join("");

/**
 * Free text as HTML. Only the quotation marks tell `summaryPattern` where it ends, because Moodle can strip the tags
 * from a download. Entities replace backslashes, which PHP's CSV reader takes for escapes, and whatever would start a
 * formula after a semicolon, including the semicolon of an entity.
 */
function quoteAsHtml(text: string): string {
	const html = text
		.replaceAll(/[“”]/g, '"')
		.replaceAll(/(?:[<>&\\]|(?<=;))["'=+\-@＝＋－＠]*/g, toEntities)
		.replaceAll(/\r\n?|\n/g, " <br>")
		.replaceAll(/\p{Cc}/gu, " ");
	return `“${html}”`;
}

function formatTeacherLines(mark: Mark): readonly string[] {
	const comment = mark.given?.value.comment.trim() ?? "";
	return [
		...judgeCriteria(mark).map(({ verdict, text }) => `${verdict}: ${quoteAsHtml(stripMarkdown(text))}`),
		...(comment === "" ? [] : [`Comment: ${quoteAsHtml(comment)}`]),
	];
}

/** HTML for Moodle's feedback column. @source Moodle, mod/assign/feedback/comments/locallib.php and lib/tablelib.php */
export function formatFeedbackSummary(
	result: StudentResult,
	{ pointsMax, rules }: ClassResults,
	options: FeedbackOptions,
): string {
	const {
		points,
		isOverridden,
		attempts: [best],
	} = result;
	const toMark = best?.total.toMark ?? 0;
	const statusSuffix = isOverridden
		? " (set by your teacher)"
		: toMark === 0
			? ""
			: ` (${pluraliseUngrouped(toMark, "answer")} not marked yet)`;
	const questionLines = (best?.marks ?? []).flatMap((mark, index) => [
		...(showsPoints(mark, options) ? [formatQuestionLine(mark, index)] : []),
		...(options.withoutAnswers ? [] : formatTeacherLines(mark)),
	]);
	return [
		`${points} of ${pointsMax} points${statusSuffix}`,
		...questionLines,
		...explainTotal(result, rules).map(withoutMarkup),
		...(options.withoutAnswers ? [withheldLine] : []),
	].join("<br>");
}

const scorePattern = String.raw`\d{1,7}(?:\.\d+)? of \d+(?:\.\d+)?`;
const explanationPattern = String.raw`Handed in [^<]{0,250}?late(?: \([^<)]*\))?(?:, with(?:in)? an extension(?: of [\d.]+ days?)?|, within the grace period)?\.(?: Late penalty: [\d.]+ points?\.)?|Your (?:best|latest) attempt counts\.|No submission\.`;
/** Earlier releases wrote the question's id. */
const questionPattern = String.raw`(?:Question \d+ \([^<()]{0,400}\)|[a-z][a-z0-9-]*)`;
const teacherLinePattern = String.raw`(?:Comment|Not met|(?:Met|Deduction)(?: \(\u2212?[\d.]+ points?\))?): \u201c[^\u201c\u201d]*\u201d`;
const questionLinePattern = String.raw`(?:<br ?/?>|\s){0,3}(?:${questionPattern}: (?:not marked yet|${scorePattern})|${teacherLinePattern}|${explanationPattern}|${withheldLine})`;
/** Matches the output of `formatFeedbackSummary`, also after its line breaks were rewritten or removed. */
export const summaryPattern = new RegExp(
	String.raw`${scorePattern} points(?: \(set by your teacher\)(?:${questionLinePattern})*|(?: \(\d+ answers? not marked yet\))?(?:${questionLinePattern})+)`,
);

function selectExportable(
	{ students }: ClassResults,
	exclusionReason: (result: StudentResult) => string | null,
): Omit<GradeTable, "table"> {
	const studentsWithPoints = students.filter(({ points }) => points !== null);
	const warnings = studentsWithPoints
		.filter((result) => exclusionReason(result) !== null)
		.map((result) => `${studentLabel(result)} is left out: ${exclusionReason(result)}`);
	return { exported: studentsWithPoints.filter((result) => exclusionReason(result) === null), warnings };
}

export const pointsPossibleLabel = "    Points Possible";

export interface TableOptions extends FeedbackOptions {
	/** Title of the assignment, the heading of its column. */
	readonly title: string;
}

/** A new table cannot know the platform's maximum, nor the grades that it has. */
function newTableWarning(platform: Platform, pointsMax: number): string {
	const maximum = pluraliseUngrouped(pointsMax, "point");
	return platform === "moodle"
		? `This table has a maximum of ${maximum}, and Moodle skips students who already have a grade. Fill in a downloaded worksheet to scale the points or replace grades.`
		: `This table sets the assignment's maximum in Canvas to ${maximum}. Fill in a downloaded gradebook to scale the points instead.`;
}

export function newPlatformTable(results: ClassResults, platform: Platform, options: TableOptions): GradeTable {
	const { exported, warnings } = selectExportable(results, ({ student }) =>
		student.account?.platform === platform
			? null
			: "the student's id is not certain. Fill in a downloaded file instead.",
	);
	const maximum = formatPoints(results.pointsMax);
	const rows = exported.map((result) => {
		const { name, account } = result.student;
		const points = formatPoints(result.points);
		const id = account?.id ?? "";
		return platform === "moodle"
			? [`Participant ${id}`, name, points, maximum, "-", formatFeedbackSummary(result, results, options)]
			: [name, id, "", "", points];
	});
	const headerRows =
		platform === "moodle"
			? [["Identifier", "Full name", "Grade", "Maximum grade", "Last modified (grade)", "Feedback comments"]]
			: [
					["Student", "ID", "SIS Login ID", "Section", options.title],
					[pointsPossibleLabel, "", "", "", maximum],
				];
	return {
		table: [...headerRows, ...rows],
		exported,
		warnings: [...warnings, newTableWarning(platform, results.pointsMax)],
	};
}

/**
 * Warns about student numbers that come only from a hand-in, where a typo can turn them into another student's number.
 */
function unverifiedNumberWarnings(
	studentsWithNumber: readonly StudentResult[],
	roster: Roster | null,
): readonly string[] {
	const rosterNumbers = new Map(roster?.map(({ student, labels }) => [student.id, [student.number, ...labels]]));
	const unverified = studentsWithNumber.filter(
		({ student }) => rosterNumbers.get(student.id)?.includes(student.number) !== true,
	);
	if (unverified.length === 0) return [];
	if (roster === null) return ["The student numbers are as the students typed them. Check them, or give a class list."];
	return [`Check the student numbers that are not on the class list: ${unverified.map(studentLabel).join("; ")}.`];
}

/** Only the teacher knows whether the class list lost the zeros, or the students added them. */
function reformattedNumberWarnings(students: readonly StudentResult[]): readonly string[] {
	const affected = students.filter(({ student: { number }, attempts: [best] }) => {
		const typedNumbers = best?.result?.student.number.split(/[,;&]/).map((typed) => typed.trim()) ?? [];
		return typedNumbers.some((typed) => typed !== number && numbersAgree(typed, number));
	});
	if (affected.length === 0) return [];
	return [
		`Moodle needs the exact student number, and the class list has other zeros or separators than these students typed: ${affected.map(studentLabel).join("; ")}.`,
	];
}

/** Moodle's gradebook import matches by number alone, so an uncertain number is left for the teacher to enter. */
export function moodleGradebook(results: ClassResults, roster: Roster | null, options: TableOptions): GradeTable {
	const { title } = options;
	const byNumber = Map.groupBy(results.students, ({ student }) => student.number);
	const verifiedNumber = ({ student: { number }, status }: StudentResult): string =>
		status !== "unmatched" && byNumber.get(number)?.length === 1 ? number : "";
	const exported = results.students.filter(({ points }) => points !== null);
	const rows = exported.map((result) => [
		verifiedNumber(result),
		result.student.name,
		formatPoints(result.points),
		formatFeedbackSummary(result, results, options),
	]);
	const warnings = exported
		.filter((result) => verifiedNumber(result) === "")
		.map((result) => `${studentLabel(result)} has no certain student number. Enter it before you import the file.`);
	const studentsWithNumber = exported.filter((result) => verifiedNumber(result) !== "");
	warnings.push(
		...unverifiedNumberWarnings(studentsWithNumber, roster),
		...reformattedNumberWarnings(studentsWithNumber),
	);
	return { table: [["ID number", "Full name", title, `${title} (feedback)`], ...rows], exported, warnings };
}
