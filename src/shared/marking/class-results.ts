/**
 * Derives one result for each student and one status for each file. Every table, gradebook, page and screen shows this. Pure.
 *
 *     files -> uploads -> groups of students (with the roster) -> attempts with marks -> results
 */
import { type Attempt, attemptsOf, type Mark } from "./attempts.ts";
import { attribute, type Member, resolveStudent } from "./authorship.ts";
import { compareText, nameKey, sortName } from "./names.ts";
import type { MarkingRecords, Student } from "./records.ts";
import { contentOf, uploadsOf } from "./uploads.ts";

export const fileStatuses = ["marked", "superseded", "unreadable", "skipped", "unmatched"] as const;
export const studentStatuses = ["marked", "unreadable", "unmatched", "no submission"] as const;

export interface StudentResult {
	readonly student: Student;
	/** Distinguishes students with the same name; empty if the name is unique. */
	readonly distinction: string;
	readonly status: (typeof studentStatuses)[number];
	/** Best first; the first one counts. */
	readonly attempts: readonly Attempt[];
	/** Null if nothing could be marked, which differs from 0. */
	readonly points: number | null;
	readonly isOverridden: boolean;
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
	/** Attempts that count, or can still become the best when their answers are marked. */
	readonly contenders: readonly Attempt[];
	readonly questions: readonly QuestionSummary[];
	readonly pointsMax: number;
	readonly toMark: number;
	readonly warnings: readonly string[];
}

export const labelOf = ({ student, distinction }: StudentResult): string => (distinction === "" ? student.name : `${student.name} (${distinction})`);

type Participation = Member & { readonly attempt: Attempt };

const rankOf = ({ total, problem }: Attempt): number => total.points ?? (problem?.kind === "unreadable" ? -1 : -2);
const potentialPointsOf = ({ marks }: Attempt): number => marks.reduce((sum, { points, pointsMax }) => sum + (points ?? pointsMax), 0);
const bestFirst = (a: Attempt, b: Attempt): number =>
	rankOf(b) - rankOf(a) || potentialPointsOf(b) - potentialPointsOf(a) || compareText(contentOf(a.id), contentOf(b.id));

/** An answer that the best attempt has too gets the same points there, so it cannot close the gap. */
function canOvertake({ marks, submission }: Attempt, best: Attempt): boolean {
	const isShared = ({ name, answer }: Mark): boolean =>
		submission === best.submission && best.marks.some((mark) => mark.name === name && mark.answer === answer && mark.points === null);
	return marks.reduce((sum, mark) => sum + (mark.points ?? (isShared(mark) ? 0 : mark.pointsMax)), 0) > Math.max(0, rankOf(best)) + 1e-6;
}

function contendersOf([best, ...others]: readonly Attempt[]): readonly Attempt[] {
	return best === undefined ? [] : [best, ...others.filter((other) => canOvertake(other, best))];
}

function resultOf(student: Student, parts: readonly Participation[], override: number | null, doubts: readonly string[]): Omit<StudentResult, "distinction"> {
	// Being named in another student's upload never replaces a student's own work.
	const own = new Set(parts.flatMap(({ role, attempt }) => (role !== "partner" && attempt.problem === null ? attempt.submission : [])));
	const isForeign = ({ role, attempt }: Participation): boolean => role === "partner" && own.size > 0 && !own.has(attempt.submission);
	const attempts = parts.flatMap((part) => (isForeign(part) ? [] : part.attempt)).sort(bestFirst);
	const [best, ...others] = attempts;
	const points = override ?? best?.total.points ?? null;
	const isIdentifiable = points !== null || (best?.result?.work ?? "") !== "";
	const notes = [
		...(isIdentifiable ? doubts : []),
		...(best?.notes ?? []),
		...others.flatMap(({ problem, files, notes }) =>
			problem?.kind === "skipped" ? [] : notes.flatMap((note) => (best?.notes.includes(note) ? [] : `${files[0]}: ${note}`)),
		),
		...parts.filter(isForeign).map(({ attempt }) => `Also named in ${attempt.files[0]}, which does not count for this student.`),
		...(contendersOf(attempts).length > 1 ? ["Another attempt has answers to mark, and may give more points."] : []),
	];
	const status = points !== null ? (doubts.length > 0 ? "unmatched" : "marked") : best === undefined ? "no submission" : "unreadable";
	return { student, status, attempts, points, isOverridden: override !== null, notes: [...new Set(notes)] };
}

function studentsOf(parts: readonly Participation[], { roster }: MarkingRecords): ReadonlyMap<string, Student> {
	const students = new Map<string, Student>();
	for (const { student } of [...(roster ?? []), ...parts]) {
		const known = students.get(student.id) ?? student;
		students.set(student.id, { ...known, number: known.number || student.number, account: known.account ?? student.account });
	}
	return students;
}

function overridesOf(
	{ decisions }: MarkingRecords,
	students: ReadonlyMap<string, Student>,
): ReadonlyMap<string, { readonly student: Student; readonly points: number | null }> {
	return new Map(
		decisions
			.filter((decision) => decision.kind === "total")
			.map((decision) => [(resolveStudent(decision.student, students) ?? decision.student).id, decision]),
	);
}

function distinctionOf({ id, number }: Student, namesakes: readonly Student[]): string {
	if (namesakes.length < 2) return "";
	return number !== "" && namesakes.filter((other) => other.number === number).length === 1 ? number : id;
}

function fileResultsOf(attempts: readonly Attempt[], students: readonly StudentResult[]): readonly FileResult[] {
	const counted = Map.groupBy(students, ({ attempts: [best] }) => best);
	const statusOf = (attempt: Attempt, index: number): Pick<FileResult, "status" | "reason"> => {
		if (attempt.problem !== null) return { status: attempt.problem.kind, reason: attempt.problem.reason };
		if (index > 0) return { status: "superseded", reason: `Identical to ${attempt.files[0]}.` };
		const results = counted.get(attempt);
		if (results === undefined) return { status: "superseded", reason: "Another attempt has at least as many points." };
		const doubtful = results.find(({ status }) => status === "unmatched");
		return doubtful === undefined ? { status: "marked", reason: "" } : { status: "unmatched", reason: `${doubtful.student.name}: ${doubtful.notes[0]}` };
	};
	return attempts
		.flatMap((attempt) => attempt.files.map((file, index) => ({ file, attempt, ...statusOf(attempt, index) })))
		.sort((a, b) => compareText(a.file, b.file));
}

function summariesOf(students: readonly StudentResult[]): readonly QuestionSummary[] {
	const byName = Map.groupBy(
		students.flatMap(({ attempts: [best] }) => best?.marks ?? []),
		({ name }) => name,
	);
	return [...byName.values()].map((marks) => {
		const { name, kind, pointsMax } = marks[0] as Mark;
		const judged = marks.filter(({ state }) => state !== "toMark" && state !== "none");
		return { name, kind, pointsMax, rightRatio: judged.length === 0 ? null : judged.filter(({ state }) => state === "right").length / judged.length };
	});
}

export function deriveClass(records: MarkingRecords): ClassResults {
	const attempts = attemptsOf(attribute(uploadsOf(records), records), records.marks);
	const parts = attempts.flatMap((attempt) => attempt.group.map((member) => ({ ...member, attempt })));
	const partsById = Map.groupBy(parts, ({ student }) => student.id);
	const known = studentsOf(parts, records);
	const overrides = overridesOf(records, known);
	const enrolled = new Set(records.roster?.map(({ student }) => student.id));
	const byName = Map.groupBy(known.values(), ({ name }) => nameKey(name));
	const byNumber = Map.groupBy(known.values(), ({ number }) => number);
	const pointsMax = attempts.reduce((most, { total }) => Math.max(most, total.pointsMax), 0);
	const doubtsOf = ({ id, name, number, account }: Student, own: readonly Participation[]): readonly string[] => {
		if (enrolled.has(id) || own.some(({ role }) => role === "assigned")) return [];
		const doubts = own.flatMap(({ doubt }) => doubt ?? []);
		if (doubts.length > 0) return doubts;
		if (records.roster !== null) return ["Not on the class list."];
		if (account !== null) return [];
		if (number !== "") return byNumber.get(number)?.length === 1 ? [] : ["Another student has the same number."];
		return byName.get(nameKey(name))?.length === 1 ? [] : ["Another hand-in has the same name. It may be from the same student."];
	};
	const students = [...known.values()]
		.map((student) => ({ student, order: `${sortName(student.name)}\n${student.number}\n${student.id}` }))
		.sort((a, b) => compareText(a.order, b.order))
		.map(({ student }): StudentResult => {
			const own = partsById.get(student.id) ?? [];
			const result = resultOf(student, own, overrides.get(student.id)?.points ?? null, doubtsOf(student, own));
			const excess = pointsMax > 0 && (result.points ?? 0) > pointsMax ? [`Your total of ${result.points} is above the maximum of ${pointsMax}.`] : [];
			return { ...result, notes: [...result.notes, ...excess], distinction: distinctionOf(student, byName.get(nameKey(student.name)) ?? []) };
		});
	const contenders = [...new Set(students.flatMap((result) => contendersOf(result.attempts)))];
	const warnings = [...overrides].flatMap(([id, { student, points }]) =>
		known.has(id) || points === null ? [] : `Your total of ${points} for ${student.name} is kept, but fits no single student here.`,
	);
	const toMark = contenders.reduce((sum, { total }) => sum + total.toMark, 0);
	return { students, files: fileResultsOf(attempts, students), contenders, questions: summariesOf(students), pointsMax, toMark, warnings };
}

/** Formats counts such as `3 marked, 1 skipped`, omitting zeros. */
export function statusCounts<Status extends string>(items: readonly { readonly status: Status }[], statuses: readonly Status[]): string {
	const groups = Map.groupBy(items, ({ status }) => status);
	return statuses.flatMap((status) => (groups.has(status) ? `${groups.get(status)?.length} ${status}` : [])).join(", ");
}
