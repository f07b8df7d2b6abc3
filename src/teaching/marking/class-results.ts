/**
 * Derives one result for each student and one status for each submitted file. All tables, gradebooks, pages and screens
 * display these results. An upload is one distinct file from one sender; an attempt is an upload with its authors and
 * marks; a submission is all attempts of one group of students. The roster is the class list. Pure.
 *
 *     files -> uploads -> groups of students (with the roster) -> attempts with marks -> results
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { roundPoints } from "../assignment/key-criteria.ts";
import { type Attempt, buildAttempts, type Mark } from "./attempts.ts";
import { type AttributedUpload, resolveStudent } from "./authorship.ts";
import { overruledCourseWarnings } from "./course-class.ts";
import { describeMissingPoints, reachablePoints } from "./criteria.ts";
import { type Identities, identifyStudents } from "./identities.ts";
import { followSuccessors } from "./list-change.ts";
import { withZeroForMissing } from "./missing-work.ts";
import { compareText, isAnonymousUploader, nameKey, nameSortKey } from "./names.ts";
import { otherWorkWarnings } from "./other-work.ts";
import { type PartnerClaim, partnerWarnings } from "./partners.ts";
import {
	accountKey,
	type LateRule,
	type MarkingRecords,
	markingLimits,
	type ReceivedFile,
	type Student,
} from "./records.ts";
import { type DecisionOf, decisionsOf, type MarkingRules, readOwnLateRule, readRules } from "./rules.ts";
import { numbersAgree } from "./student-numbers.ts";
import { deriveStudentOutcome, type Participation, type StudentOutcome } from "./student-outcome.ts";
import { groupIntoUploads } from "./uploads.ts";

export const fileStatuses = [
	"marked",
	"waiting",
	"superseded",
	"replaced",
	"unreadable",
	"skipped",
	"unmatched",
] as const;
export const studentStatuses: readonly StudentOutcome["status"][] = [
	"marked",
	"waiting",
	"unreadable",
	"unmatched",
	"no submission",
];

export interface StudentResult extends StudentOutcome {
	/** Suffix (number or id) that distinguishes students with the same name; empty if the name is unique. */
	readonly distinction: string;
}

export interface FileResult {
	readonly file: string;
	readonly status: (typeof fileStatuses)[number];
	readonly reason: string;
	readonly attempt: Attempt;
}

export interface QuestionSummary extends Pick<Mark, "name" | "kind" | "isDesign" | "pointsMax"> {
	/** The students who have a marked hand-in, whether or not they answered this question. */
	readonly studentCount: number;
	readonly rightCount: number;
	readonly skippedCount: number;
	readonly toMarkCount: number;
}

export interface ClassResults {
	readonly students: readonly StudentResult[];
	readonly files: readonly FileResult[];
	/** Attempts that count for a student, or can still come to count when the teacher has marked their answers. */
	readonly contenders: readonly Attempt[];
	readonly questions: readonly QuestionSummary[];
	readonly pointsMax: number;
	/** Number of answers that the teacher still has to mark. */
	readonly toMark: number;
	readonly rules: MarkingRules;
	/** As the teacher entered it for this assignment. While it is not set, `rules` has that of the course. */
	readonly ownLateRule: LateRule;
	/** Whether the platform or the teacher marks anonymously. Students and files then have pseudonyms. */
	readonly isAnonymous: boolean;
	readonly isAnonymousOnPlatform: boolean;
	/** For students who are neither on the class list nor in a hand-in. */
	readonly unplacedExtensions: readonly DecisionOf<"extension">[];
	readonly claims: readonly PartnerClaim[];
	/** Names the unconfirmed partners. Every export repeats it. */
	readonly partnerWarnings: readonly string[];
	readonly warnings: readonly string[];
}

export const studentLabel = ({ student, distinction }: StudentResult): string =>
	distinction === "" ? student.name : `${student.name} (${distinction})`;

/**
 * Leaves out the rows of unreadable files that name nobody, which may be junk. Such a row exists so that the teacher
 * sees the file and can give it a total, and so that it holds back a 0 for its possible author.
 */
export function knownStudents({ students }: ClassResults): readonly StudentResult[] {
	const isOnlyFile = ({ student: { id }, status, attempts }: StudentResult): boolean =>
		status === "unreadable" &&
		attempts.some(({ group }) => group.some(({ student, isPlaceholder }) => isPlaceholder && student.id === id));
	return students.filter((result) => !isOnlyFile(result));
}

function collectStudents(
	participations: readonly Participation[],
	{ roster }: MarkingRecords,
): ReadonlyMap<string, Student> {
	const students = new Map<string, Student>();
	for (const { student } of [...(roster ?? []), ...participations]) {
		const existing = students.get(student.id) ?? student;
		students.set(student.id, {
			...existing,
			number: existing.number || student.number,
			account: existing.account ?? student.account,
		});
	}
	return students;
}

/** The last decision about each student, by the student's current id. */
function indexByStudent<Entry extends { readonly student: Student }>(
	decisions: readonly Entry[],
	students: ReadonlyMap<string, Student>,
): ReadonlyMap<string, Entry> {
	return new Map(
		decisions.map((decision) => [(resolveStudent(decision.student, students) ?? decision.student).id, decision]),
	);
}

function disambiguator({ id, number }: Student, namesakes: readonly Student[]): string {
	if (namesakes.length < 2) return "";
	return number !== "" && namesakes.filter((other) => other.number === number).length === 1 ? number : id;
}

function buildFileResults(
	attempts: readonly Attempt[],
	students: readonly StudentResult[],
	{ attemptRule }: MarkingRules,
): readonly FileResult[] {
	const supersededReason =
		attemptRule === "best" ? "Another attempt has at least as many points." : "Another attempt counts.";
	const resultsByBestAttempt = Map.groupBy(students, ({ attempts: [best] }) => best);
	const statusOf = (attempt: Attempt, index: number): Pick<FileResult, "status" | "reason"> => {
		if (attempt.problem !== null) return { status: attempt.problem.kind, reason: attempt.problem.reason };
		if (index > 0) return { status: "superseded", reason: `Identical to ${attempt.files[0]}.` };
		const results = resultsByBestAttempt.get(attempt);
		if (results === undefined) return { status: "superseded", reason: supersededReason };
		const unmatchedResult = results.find(({ status }) => status === "unmatched");
		return unmatchedResult === undefined
			? { status: "marked", reason: "" }
			: { status: "unmatched", reason: `${unmatchedResult.student.name}: ${unmatchedResult.notes[0]}` };
	};
	return attempts.flatMap((attempt) =>
		attempt.files.map((file, index) => ({ file, attempt, ...statusOf(attempt, index) })),
	);
}

function summariseQuestions(students: readonly StudentResult[]): readonly QuestionSummary[] {
	const marksByQuestion = Map.groupBy(
		students.flatMap(({ attempts: [best] }) => best?.marks ?? []),
		({ name }) => name,
	);
	return [...marksByQuestion.values()].map((marks) => {
		const { name, kind, isDesign, pointsMax } = marks[0] as Mark;
		const count = (wanted: Mark["state"]): number => marks.filter(({ state }) => state === wanted).length;
		return {
			name,
			kind,
			isDesign,
			pointsMax,
			studentCount: marks.length,
			rightCount: count("right"),
			skippedCount: count("none"),
			toMarkCount: count("toMark"),
		};
	});
}

/** The answers that are neither right nor wrong: `2 skipped`, `5 to mark`. */
export const describeOpenAnswers = ({ skippedCount, toMarkCount }: QuestionSummary): readonly string[] => [
	...(skippedCount === 0 ? [] : [`${skippedCount} skipped`]),
	...(toMarkCount === 0 ? [] : [`${toMarkCount} to mark`]),
];

/** Replaced files are only listed. They have no authors and no marks. */
function buildReplacedFileResults(
	files: readonly ReceivedFile[],
	{ results }: MarkingRecords,
	{ hideNames }: Identities,
): readonly FileResult[] {
	const reason = "A newer download replaces this file.";
	const uploads = groupIntoUploads({ files, results }).map(
		(upload): AttributedUpload => ({
			...upload,
			group: [],
			notes: [],
			isGroupFolder: false,
			problem: { kind: "skipped", reason },
		}),
	);
	return uploads
		.flatMap((upload) => buildAttempts([hideNames(upload)], { marks: [], decisions: [] }, new Map()))
		.flatMap((attempt) => attempt.files.map((file) => ({ file, attempt, status: "replaced", reason })));
}

/** Names the accounts that have lost all their files, since a download of part of the class looks the same. */
function withdrawalWarnings(replaced: readonly FileResult[], attempts: readonly Attempt[]): readonly string[] {
	const accounts = new Set(attempts.flatMap(({ uploader }) => (uploader === null ? [] : accountKey(uploader))));
	const namesByAccount = new Map<string, string>();
	for (const { uploader, result } of replaced.map(({ attempt }) => attempt)) {
		if (uploader === null || result === null || accounts.has(accountKey(uploader))) continue;
		const name = isAnonymousUploader(uploader) ? `Participant ${uploader.id}` : uploader.name;
		namesByAccount.set(accountKey(uploader), name);
	}
	const names = [...namesByAccount.values()];
	if (names.length === 0) return [];
	const listed = names.length > 5 ? [...names.slice(0, 5), `and ${names.length - 5} more`] : names;
	return [`Withdrawn, because the newest download has no file from: ${listed.join("; ")}.`];
}

function missingLatenessWarnings(students: readonly StudentResult[], { latePenalty }: MarkingRules): readonly string[] {
	const count = students.filter(
		({ points, attempts, isLatenessKnown }) => points !== null && attempts.length > 0 && !isLatenessKnown,
	).length;
	if (latePenalty === null || count === 0) return [];
	return [
		`Quorate cannot tell whether ${pluraliseUngrouped(count, "student")} handed in late. Give this assignment its own Moodle worksheet as the class list, or enter the days late.`,
	];
}

function criteriaWarning({ name, criteria, rubric, pointsMax }: Mark): string | [] {
	if (rubric.filter(({ origin }) => origin !== "marking").length < criteria.length)
		return `${name} has had more than ${markingLimits.criteria} criteria, so its newest ones are missing. Type its points.`;
	const missingPoints = describeMissingPoints(rubric, pointsMax);
	if (missingPoints !== null) return `${name}: ${missingPoints}`;
	const sum = reachablePoints(rubric, pointsMax);
	if (rubric.length === 0 || sum >= roundPoints(pointsMax)) return [];
	return `The criteria of ${name} add up to only ${sum} of ${pluraliseUngrouped(pointsMax, "point")}.`;
}

function deriveAttempts(records: MarkingRecords, identities: Identities): readonly Attempt[] {
	const { uploads: attributed, hideName } = identities;
	// The automatic match is the basis of a decision, so it must not change when the teacher hides the names.
	const hasDecided = decisionsOf(records.decisions, "authors").length > 0 || readRules(records.decisions).hidesNames;
	const automatic = hasDecided ? identifyStudents({ ...records, decisions: [] }).uploads : attributed;
	const enrolledIds = new Set(records.roster?.map(({ student }) => student.id));
	const automaticAuthors = new Map(
		automatic.map(({ id, group }) => [
			id,
			group.flatMap(({ student }) => (enrolledIds.has(student.id) ? student : [])),
		]),
	);
	return buildAttempts(attributed, records, automaticAuthors).map((attempt) => ({
		...attempt,
		automaticAuthors: { ...attempt.automaticAuthors, students: attempt.automaticAuthors.students.map(hideName) },
	}));
}

/** @returns a function that says why a student's identity is uncertain */
function createDoubtFinder(
	students: readonly Student[],
	{ roster }: MarkingRecords,
): (student: Student, participations: readonly Participation[]) => readonly string[] {
	const enrolledIds = new Set(roster?.map(({ student }) => student.id));
	const byName = Map.groupBy(students, ({ name }) => nameKey(name));
	const byNumber = Map.groupBy(students, ({ number }) => number);
	return ({ id, name, number, account }, participations) => {
		if (enrolledIds.has(id) || participations.some(({ role }) => role === "assigned")) return [];
		const identityDoubts = participations.flatMap(({ doubt }) => doubt ?? []);
		if (identityDoubts.length > 0) return identityDoubts;
		const hasOtherNumber = (listed: Student): boolean =>
			enrolledIds.has(listed.id) && listed.number !== "" && number !== "" && !numbersAgree(listed.number, number);
		if (byName.get(nameKey(name))?.some(hasOtherNumber)) return ["The class list has this name with another number."];
		if (roster !== null) return ["Not on the class list."];
		if (account !== null) return [];
		if (number !== "") return byNumber.get(number)?.length === 1 ? [] : ["Another student has the same number."];
		return byName.get(nameKey(name))?.length === 1
			? []
			: ["Another hand-in has the same name. It may be from the same student."];
	};
}

function deriveStudentResults(
	attempts: readonly Attempt[],
	{ records, claims, guessAuthors, uploads }: Identities,
	{ rules, pointsMax }: Pick<ClassResults, "rules" | "pointsMax">,
): Pick<ClassResults, "students" | "warnings" | "unplacedExtensions"> {
	const participations = attempts.flatMap((attempt) => attempt.group.map((member) => ({ ...member, attempt })));
	const participationsByStudent = Map.groupBy(participations, ({ student }) => student.id);
	const claimsByAuthor = Map.groupBy(claims, ({ author }) => author.id);
	const claimsByPartner = Map.groupBy(claims, ({ partner }) => partner.id);
	const studentsById = collectStudents(participations, records);
	const totals = indexByStudent(decisionsOf(records.decisions, "total"), studentsById);
	const extensions = indexByStudent(decisionsOf(records.decisions, "extension"), studentsById);
	const daysLate = indexByStudent(decisionsOf(records.decisions, "daysLate"), studentsById);
	const context = {
		rules,
		pointsMax,
		statusByStudent: new Map(records.roster?.map(({ student, status }) => [student.id, status])),
		authorsDecisions: decisionsOf(records.decisions, "authors"),
	};
	const findIdentityDoubts = createDoubtFinder([...studentsById.values()], records);
	const studentsByName = Map.groupBy(studentsById.values(), ({ name }) => nameKey(name));
	const students = [...studentsById.values()]
		.map((student) => ({ student, order: `${nameSortKey(student.name)}\n${student.number}\n${student.id}` }))
		.sort((a, b) => compareText(a.order, b.order))
		.map(({ student }): StudentResult => {
			const own = participationsByStudent.get(student.id) ?? [];
			const input = {
				student,
				participations: own,
				identityDoubts: findIdentityDoubts(student, own),
				claims: [claimsByAuthor, claimsByPartner].flatMap((index) => index.get(student.id) ?? []),
				total: totals.get(student.id),
				extension: extensions.get(student.id)?.days ?? null,
				daysLate: daysLate.get(student.id),
			};
			return {
				...deriveStudentOutcome(input, context),
				distinction: disambiguator(student, studentsByName.get(nameKey(student.name)) ?? []),
			};
		});
	const unplaced = [
		...[...totals].map(([id, { student, points }]) => ({ id, student, value: points, name: `total of ${points}` })),
		...[...extensions].map(([id, { student, days }]) => ({ id, student, value: days, name: "extension" })),
		...[...daysLate].map(([id, { student, days }]) => ({ id, student, value: days, name: "entry of days late" })),
	].filter(({ id, value }) => value !== null && !studentsById.has(id));
	const warnings = unplaced.map(
		({ student, name }) => `Your ${name} for ${student.name} is kept, but fits no single student here.`,
	);
	const unplacedExtensions = [...extensions].flatMap(([id, entry]) =>
		entry.days === null || studentsById.has(id) ? [] : entry,
	);
	const results = { students, warnings, unplacedExtensions };
	if (!rules.givesZeroForMissing) return results;
	if (records.roster !== null)
		return { ...results, students: withZeroForMissing(students, records.roster, { guessAuthors, uploads }) };
	return { ...results, warnings: [...warnings, "Without a class list, Quorate cannot tell who has no submission."] };
}

export function deriveClassResults(records: MarkingRecords): ClassResults {
	const rules = readRules(records.decisions, records.inherited?.lateRule);
	const isReplaced = (file: ReceivedFile): boolean => file.isReplaced === true && !rules.countsReplacedFiles;
	const currentRecords = { ...followSuccessors(records), files: records.files.filter((file) => !isReplaced(file)) };
	const identities = identifyStudents(currentRecords);
	const attempts = deriveAttempts(currentRecords, identities);
	const replaced = buildReplacedFileResults(records.files.filter(isReplaced), records, identities);
	const pointsMax = attempts.reduce((max, { total }) => Math.max(max, total.pointsMax), 0);
	const { students, warnings, unplacedExtensions } = deriveStudentResults(attempts, identities, { rules, pointsMax });
	const contenders = [...new Set(students.flatMap((result) => result.contenders))];
	return {
		students,
		files: [...buildFileResults(attempts, students, rules), ...replaced].sort((a, b) => compareText(a.file, b.file)),
		contenders,
		questions: summariseQuestions(students),
		pointsMax,
		toMark: contenders.reduce((sum, { total }) => sum + total.toMark, 0),
		rules,
		ownLateRule: readOwnLateRule(records.decisions),
		isAnonymous: identities.isAnonymous,
		isAnonymousOnPlatform: identities.isAnonymousOnPlatform,
		unplacedExtensions,
		claims: identities.claims,
		partnerWarnings: partnerWarnings(identities.claims, records.groupSize),
		warnings: [
			...warnings,
			...otherWorkWarnings(attempts),
			...new Set(contenders.flatMap(({ marks }) => marks.flatMap(criteriaWarning))),
			...withdrawalWarnings(replaced, attempts),
			...missingLatenessWarnings(students, rules),
			...overruledCourseWarnings(records),
		],
	};
}

/** Formats counts such as `3 marked, 1 skipped`, omitting zeros. */
export function formatStatusCounts<Status extends string>(
	items: readonly { readonly status: Status }[],
	statuses: readonly Status[],
): string {
	const groups = Map.groupBy(items, ({ status }) => status);
	return statuses.flatMap((status) => (groups.has(status) ? `${groups.get(status)?.length} ${status}` : [])).join(", ");
}
