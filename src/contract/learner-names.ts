/** Finds learners by the names that students type. Pure. */
import { createWordFilter } from "../shared/text/word-filter.ts";
import { identityOf, type Student } from "../teaching/assignment/student.ts";
import type { LearnerView } from "./progress-calls.ts";

const tokenise = (names: readonly string[]): string[] =>
	names
		.join(" ")
		.normalize("NFKD")
		.replaceAll(/[\u0300-\u036f]/g, "")
		.toLowerCase()
		.split(/[\s,]+/)
		.filter((word) => word !== "");

/** Ignores case, accents and word order. Anonymous learners match nobody. */
export function isSameName(a: readonly string[], b: readonly string[]): boolean {
	const key = tokenise(a).sort().join(" ");
	return key !== "" && key === tokenise(b).sort().join(" ");
}

/** Learners whose names or student numbers contain every word of the query. */
export function searchLearners(learners: readonly LearnerView[], query: string): readonly LearnerView[] {
	const matches = createWordFilter(query);
	return learners.filter(({ people, works }) =>
		matches([...people, ...works.flatMap(({ student }) => [student.name, student.number])].join(" ")),
	);
}

/** The learner's names, or else those that they entered for assignments. Empty for an anonymous learner. */
export function knownNames({ people, works }: LearnerView): readonly string[] {
	return people.length > 0 ? people : [...new Set(works.map(({ student }) => student.name))];
}

/** Whether the learners have used the same student number. Null if one of them has never entered any. */
export function shareStudentNumber(one: LearnerView, other: LearnerView): boolean | null {
	const numbersOf = ({ works }: LearnerView): readonly string[] =>
		works.flatMap(({ student }) => (student.number.trim() === "" ? [] : identityOf(student)));
	const [ours, theirs] = [numbersOf(one), numbersOf(other)];
	return ours.length === 0 || theirs.length === 0 ? null : ours.some((number) => theirs.includes(number));
}

/** The same names, and no student numbers that tell them apart. */
export function mayBeSamePerson(one: LearnerView, other: LearnerView): boolean {
	return isSameName(knownNames(one), knownNames(other)) && shareStudentNumber(one, other) !== false;
}

/** The id under which the library keeps this learner's sessions. Null without a name: those sessions are shared. */
export function ownerIdOf(learner: LearnerView | null): string | null {
	return learner !== null && knownNames(learner).length > 0 ? learner.id : null;
}

export interface LearnerChoice {
	readonly learner: LearnerView;
	/** The assigned work to continue, if any. */
	readonly work?: LearnerView["works"][number];
}

/** Whether the learner has begun the assignment as this student. With a student number, the name may differ. */
export function hasWork(learner: LearnerView | null, assignment: string, student: Student): boolean {
	return (
		learner?.works.some(
			(work) => work.assignment === assignment && identityOf(work.student) === identityOf(student),
		) === true
	);
}

/** Work on this assignment under the student's name or number. If there is none, the learners with that name. */
export function findKnownStudents(
	learners: readonly LearnerView[],
	assignment: string,
	student: Student,
): readonly LearnerChoice[] {
	const started = learners.flatMap((learner) =>
		learner.works
			.filter((work) => work.assignment === assignment && (work.isActive || work.lessons.length > 0))
			.filter(
				(work) => identityOf(work.student) === identityOf(student) || isSameName([work.student.name], [student.name]),
			)
			.map((work) => ({ learner, work })),
	);
	return started.length > 0
		? started
		: learners.filter(({ people }) => isSameName(people, [student.name])).map((learner) => ({ learner }));
}
