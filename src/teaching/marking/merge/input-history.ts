/**
 * Tracks the teacher's input from one exchange of files to the next. The history is the input as it was last saved or
 * merged. Whatever differs from it now is one change, however many edits led there. Pure.
 */
import { currentId, type TrackedValue } from "../../assignment/replaced-values.ts";
import { resolveStudent } from "../authorship.ts";
import { deriveClassResults } from "../class-results.ts";
import { createSuccessorFinder } from "../list-change.ts";
import { type Decision, type MarkingRecords, mapStudents, type Student } from "../records.ts";
import { contentHashOf } from "../uploads.ts";
import { isEmptyInput, isMarkInput, subjectOf, valueOfInput, withdrawInput } from "./input-kinds.ts";
import type { SharedChange, SharedInput } from "./shared-marks.ts";

/** By subject. */
export type Changes = ReadonlyMap<string, SharedChange>;

export const trackedValueOf = (change: SharedChange | undefined): TrackedValue => ({
	value: valueOfInput(change?.input),
	replaced: new Set(change?.replaces),
});

/** A change has its own list of ids, so they need not include the subject, whose name can change. */
const idOfChange = (change: SharedChange | undefined): string => currentId("", trackedValueOf(change));

export function replaceChanges(input: SharedInput, former: readonly (SharedChange | undefined)[]): SharedChange {
	const value = valueOfInput(input);
	const ids = former.flatMap((change) => [
		...(change?.replaces ?? []),
		...(valueOfInput(change?.input) === value ? [] : [idOfChange(change)]),
	]);
	return { input, replaces: [...new Set(ids)].toSorted() };
}

/** Gives the students and the hand-ins of all inputs one name each. */
export type Renamer = (input: SharedInput) => SharedInput;

const attemptOf = (input: SharedInput): string | undefined =>
	isMarkInput(input) ? input.target.attempt : input.kind === "authors" ? input.attempt : undefined;

/**
 * A student's id depends on the class list, and a hand-in's on whether it came in a platform's archive.
 * @param inputs all that will be renamed
 */
export function createRenamer(records: MarkingRecords, inputs: readonly SharedInput[]): Renamer {
	const isOfAccount = (attempt: string): boolean => !attempt.startsWith("name-");
	const ofAccounts = Map.groupBy(inputs.flatMap((input) => attemptOf(input) ?? []).filter(isOfAccount), contentHashOf);
	const renameAttempt = (attempt: string): string =>
		isOfAccount(attempt) ? attempt : (ofAccounts.get(contentHashOf(attempt))?.[0] ?? attempt);
	const findSuccessor = createSuccessorFinder(records);
	let students: ReadonlyMap<string, Student> | undefined;
	const renameStudent = (saved: Student): Student => {
		students ??= new Map(
			deriveClassResults({ ...records, marks: [], decisions: [] }).students.map(({ student }) => [student.id, student]),
		);
		const successor = findSuccessor(saved);
		return students.has(successor.id) ? successor : (resolveStudent(successor, students) ?? successor);
	};
	return (input) => {
		if (isMarkInput(input))
			return { ...input, target: { ...input.target, attempt: renameAttempt(input.target.attempt) } };
		const renamed = input.kind === "authors" ? { ...input, attempt: renameAttempt(input.attempt) } : input;
		return mapStudents(renamed as Decision, renameStudent) as SharedInput;
	};
}

/** Of two changes that get the same subject, the later one counts. */
export function indexChanges(changes: readonly SharedChange[], rename: Renamer = (input) => input): Changes {
	const bySubject = new Map<string, SharedChange>();
	for (const change of changes) {
		const renamed = { ...change, input: rename(change.input) };
		const subject = subjectOf(renamed.input);
		const earlier = bySubject.get(subject);
		bySubject.set(subject, earlier === undefined ? renamed : replaceChanges(renamed.input, [earlier, renamed]));
	}
	return bySubject;
}

/** An answer's empty points are listed too, because they hide the points for an earlier attempt with that answer. */
export function listChanges(
	inputs: readonly SharedInput[],
	history: readonly SharedChange[],
	rename: Renamer,
): Changes {
	const former = indexChanges(history, rename);
	const current = new Map(inputs.map(rename).map((input) => [subjectOf(input), input]));
	const withdrawn = [...former].flatMap(([subject, { input }]) => (current.has(subject) ? [] : withdrawInput(input)));
	const changes = [...withdrawn, ...current.values()].map((input) =>
		replaceChanges(input, [former.get(subjectOf(input))]),
	);
	return indexChanges(
		changes.filter(({ input, replaces }) => input.kind === "points" || !isEmptyInput(input) || replaces.length > 0),
	);
}

interface Histories {
	readonly before: readonly SharedChange[];
	readonly merged: readonly SharedChange[];
	readonly present: readonly SharedChange[];
}

/** Forgets what a merge has learnt, so that opening its file again offers the same changes. Later changes stay. */
export function undoHistory(histories: Histories): readonly SharedChange[] {
	const [before, merged] = [indexChanges(histories.before), indexChanges(histories.merged)];
	return histories.present.flatMap((change) => {
		const subject = subjectOf(change.input);
		const isAsMerged = merged.has(subject) && valueOfInput(merged.get(subject)?.input) === valueOfInput(change.input);
		return isAsMerged ? (before.get(subject) ?? []) : change;
	});
}
