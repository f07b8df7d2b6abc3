/**
 * Derives one result for each student and one status for each submitted file. All tables, gradebooks, pages and screens
 * display these results. An upload is one distinct file from one sender; an attempt is an upload with its authors and
 * marks; a submission is all attempts of one group of students. The roster is the class list. Pure.
 *
 *     files -> uploads -> groups of students (with the roster) -> attempts with marks -> results
 */
import { type Attempt, buildAttempts, type Mark } from "./attempts.ts";
import { attributeUploads, type Member, resolveStudent } from "./authorship.ts";
import { compareText, nameKey, nameSortKey } from "./names.ts";
import type { MarkingRecords, Student } from "./records.ts";
import { contentHashOf, groupIntoUploads } from "./uploads.ts";

export const fileStatuses = ["marked", "superseded", "unreadable", "skipped", "unmatched"] as const;
export const studentStatuses = ["marked", "unreadable", "unmatched", "no submission"] as const;

export interface StudentResult {
	readonly student: Student;
	/** Suffix (number or id) that distinguishes students with the same name; empty if the name is unique. */
	readonly distinction: string;
	readonly status: (typeof studentStatuses)[number];
	/** Best first; the first one counts. */
	readonly attempts: readonly Attempt[];
	/** Null if nothing could be marked, which differs from 0. */
	readonly points: number | null;
	/** Whether the teacher set the total manually. */
	readonly isOverridden: boolean;
	/** Warnings for the teacher. */
	readonly notes: readonly string[];
}

export interface FileResult {
	readonly file: string;
	readonly status: (typeof fileStatuses)[number];
	readonly reason: string;
	readonly attempt: Attempt;
}

export interface QuestionSummary extends Pick<Mark, "name" | "kind" | "pointsMax"> {
	/** Fraction of marked answers that are right; null if there are none. */
	readonly rightRatio: number | null;
}

export interface ClassResults {
	readonly students: readonly StudentResult[];
	readonly files: readonly FileResult[];
	/** Attempts that are a student's best, or can still become the best when the teacher has marked their answers. */
	readonly contenders: readonly Attempt[];
	readonly questions: readonly QuestionSummary[];
	readonly pointsMax: number;
	/** Number of answers that the teacher still has to mark. */
	readonly toMark: number;
	readonly warnings: readonly string[];
}

export const studentLabel = ({ student, distinction }: StudentResult): string =>
	distinction === "" ? student.name : `${student.name} (${distinction})`;

/** One student's membership in the group of one attempt. */
type Participation = Member & { readonly attempt: Attempt };

/** Sort score: the points, or a negative value if the attempt has none. */
const sortScore = ({ total, problem }: Attempt): number => total.points ?? (problem?.kind === "unreadable" ? -1 : -2);
const potentialPoints = ({ marks }: Attempt): number =>
	marks.reduce((sum, { points, pointsMax }) => sum + (points ?? pointsMax), 0);
const bestFirst = (a: Attempt, b: Attempt): number =>
	sortScore(b) - sortScore(a) ||
	potentialPoints(b) - potentialPoints(a) ||
	compareText(contentHashOf(a.id), contentHashOf(b.id));

/**
 * Whether an attempt can still beat the best one. An unmarked answer that both share gets the same points in both, so
 * it is not counted.
 */
function canOvertake({ marks, submission }: Attempt, best: Attempt): boolean {
	const isShared = ({ name, answer }: Mark): boolean =>
		submission === best.submission &&
		best.marks.some((mark) => mark.name === name && mark.answer === answer && mark.points === null);
	return (
		marks.reduce((sum, mark) => sum + (mark.points ?? (isShared(mark) ? 0 : mark.pointsMax)), 0) >
		Math.max(0, sortScore(best)) + 1e-6
	);
}

function selectContenders([best, ...others]: readonly Attempt[]): readonly Attempt[] {
	return best === undefined ? [] : [best, ...others.filter((other) => canOvertake(other, best))];
}

function buildStudentResult(
	student: Student,
	participations: readonly Participation[],
	override: number | null,
	identityDoubts: readonly string[],
): Omit<StudentResult, "distinction"> {
	// Being named in another student's upload never replaces a student's own work.
	const ownSubmissions = new Set(
		participations.flatMap(({ role, attempt }) =>
			role !== "partner" && attempt.problem === null ? attempt.submission : [],
		),
	);
	const isPartnerOnly = ({ role, attempt }: Participation): boolean =>
		role === "partner" && ownSubmissions.size > 0 && !ownSubmissions.has(attempt.submission);
	const attempts = participations
		.flatMap((participation) => (isPartnerOnly(participation) ? [] : participation.attempt))
		.sort(bestFirst);
	const [best, ...others] = attempts;
	const points = override ?? best?.total.points ?? null;
	const isIdentifiable = points !== null || (best?.result?.work ?? "") !== "";
	const notes = [
		...(isIdentifiable ? identityDoubts : []),
		...(best?.notes ?? []),
		...others.flatMap(({ problem, files, notes }) =>
			problem?.kind === "skipped"
				? []
				: notes.flatMap((note) => (best?.notes.includes(note) ? [] : `${files[0]}: ${note}`)),
		),
		...participations
			.filter(isPartnerOnly)
			.map(({ attempt }) => `Also named in ${attempt.files[0]}, which does not count for this student.`),
		...(selectContenders(attempts).length > 1
			? ["Another attempt has answers to mark, and may give more points."]
			: []),
	];
	const status =
		points !== null
			? identityDoubts.length > 0
				? "unmatched"
				: "marked"
			: best === undefined
				? "no submission"
				: "unreadable";
	return { student, status, attempts, points, isOverridden: override !== null, notes: [...new Set(notes)] };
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

function collectOverrides(
	{ decisions }: MarkingRecords,
	students: ReadonlyMap<string, Student>,
): ReadonlyMap<string, { readonly student: Student; readonly points: number | null }> {
	return new Map(
		decisions
			.filter((decision) => decision.kind === "total")
			.map((decision) => [(resolveStudent(decision.student, students) ?? decision.student).id, decision]),
	);
}

function disambiguator({ id, number }: Student, namesakes: readonly Student[]): string {
	if (namesakes.length < 2) return "";
	return number !== "" && namesakes.filter((other) => other.number === number).length === 1 ? number : id;
}

function buildFileResults(attempts: readonly Attempt[], students: readonly StudentResult[]): readonly FileResult[] {
	const resultsByBestAttempt = Map.groupBy(students, ({ attempts: [best] }) => best);
	const statusOf = (attempt: Attempt, index: number): Pick<FileResult, "status" | "reason"> => {
		if (attempt.problem !== null) return { status: attempt.problem.kind, reason: attempt.problem.reason };
		if (index > 0) return { status: "superseded", reason: `Identical to ${attempt.files[0]}.` };
		const results = resultsByBestAttempt.get(attempt);
		if (results === undefined) return { status: "superseded", reason: "Another attempt has at least as many points." };
		const unmatchedResult = results.find(({ status }) => status === "unmatched");
		return unmatchedResult === undefined
			? { status: "marked", reason: "" }
			: { status: "unmatched", reason: `${unmatchedResult.student.name}: ${unmatchedResult.notes[0]}` };
	};
	return attempts
		.flatMap((attempt) => attempt.files.map((file, index) => ({ file, attempt, ...statusOf(attempt, index) })))
		.sort((a, b) => compareText(a.file, b.file));
}

function summariseQuestions(students: readonly StudentResult[]): readonly QuestionSummary[] {
	const marksByQuestion = Map.groupBy(
		students.flatMap(({ attempts: [best] }) => best?.marks ?? []),
		({ name }) => name,
	);
	return [...marksByQuestion.values()].map((marks) => {
		const { name, kind, pointsMax } = marks[0] as Mark;
		const markedAnswers = marks.filter(({ state }) => state !== "toMark" && state !== "none");
		return {
			name,
			kind,
			pointsMax,
			rightRatio:
				markedAnswers.length === 0
					? null
					: markedAnswers.filter(({ state }) => state === "right").length / markedAnswers.length,
		};
	});
}

export function deriveClassResults(records: MarkingRecords): ClassResults {
	const attempts = buildAttempts(attributeUploads(groupIntoUploads(records), records), records.marks);
	const participations = attempts.flatMap((attempt) => attempt.group.map((member) => ({ ...member, attempt })));
	const participationsByStudent = Map.groupBy(participations, ({ student }) => student.id);
	const studentsById = collectStudents(participations, records);
	const overrides = collectOverrides(records, studentsById);
	const enrolledIds = new Set(records.roster?.map(({ student }) => student.id));
	const studentsByName = Map.groupBy(studentsById.values(), ({ name }) => nameKey(name));
	const byNumber = Map.groupBy(studentsById.values(), ({ number }) => number);
	const pointsMax = attempts.reduce((max, { total }) => Math.max(max, total.pointsMax), 0);
	const findIdentityDoubts = (
		{ id, name, number, account }: Student,
		ownParticipations: readonly Participation[],
	): readonly string[] => {
		if (enrolledIds.has(id) || ownParticipations.some(({ role }) => role === "assigned")) return [];
		const identityDoubts = ownParticipations.flatMap(({ doubt }) => doubt ?? []);
		if (identityDoubts.length > 0) return identityDoubts;
		if (records.roster !== null) return ["Not on the class list."];
		if (account !== null) return [];
		if (number !== "") return byNumber.get(number)?.length === 1 ? [] : ["Another student has the same number."];
		return studentsByName.get(nameKey(name))?.length === 1
			? []
			: ["Another hand-in has the same name. It may be from the same student."];
	};
	const students = [...studentsById.values()]
		.map((student) => ({ student, order: `${nameSortKey(student.name)}\n${student.number}\n${student.id}` }))
		.sort((a, b) => compareText(a.order, b.order))
		.map(({ student }): StudentResult => {
			const ownParticipations = participationsByStudent.get(student.id) ?? [];
			const result = buildStudentResult(
				student,
				ownParticipations,
				overrides.get(student.id)?.points ?? null,
				findIdentityDoubts(student, ownParticipations),
			);
			const excessNotes =
				pointsMax > 0 && (result.points ?? 0) > pointsMax
					? [`Your total of ${result.points} is above the maximum of ${pointsMax}.`]
					: [];
			return {
				...result,
				notes: [...result.notes, ...excessNotes],
				distinction: disambiguator(student, studentsByName.get(nameKey(student.name)) ?? []),
			};
		});
	const contenders = [...new Set(students.flatMap((result) => selectContenders(result.attempts)))];
	const warnings = [...overrides].flatMap(([id, { student, points }]) =>
		studentsById.has(id) || points === null
			? []
			: `Your total of ${points} for ${student.name} is kept, but fits no single student here.`,
	);
	const toMark = contenders.reduce((sum, { total }) => sum + total.toMark, 0);
	return {
		students,
		files: buildFileResults(attempts, students),
		contenders,
		questions: summariseQuestions(students),
		pointsMax,
		toMark,
		warnings,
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
