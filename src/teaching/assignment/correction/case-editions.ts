/** Reads from a key how a student's lesson was in each edition of the assignment. Pure. */
import type { Lesson } from "../../lesson/lesson.ts";
import { type Assignment, type AssignmentKey, editionOf, type SupersededPart } from "../assignment.ts";

/** One case in one edition: as students have it, and with the answers. */
export interface CaseEdition {
	readonly asked: Lesson;
	readonly solved: Lesson;
}

/** By question id. */
type Decisions = NonNullable<SupersededPart["decisions"]>;

/** Invariant: the first of a case's editions, and the only one of its kind. */
interface PresentCase extends CaseEdition {
	readonly kind: "present";
	readonly edition: number;
}

/** An earlier state of this key. Invariant: after the present case, and before all parallel ones. */
interface SupersededCase extends CaseEdition {
	readonly kind: "superseded";
	/** The last edition that asked these questions. A corrected answer makes no new edition, so the number can repeat. */
	readonly edition: number;
	/** Why the next version of a question differs. */
	readonly decisions: Decisions;
	/**
	 * The version that a choice without a decision is compared with, to tell whether it keeps its own right options.
	 * Keys from before format 11 passed on those of the present version only.
	 */
	readonly choicesFollow: "successor" | "present";
}

/** An edition that another computer made. Invariant: no version of a question has it as its successor. */
interface ParallelCase extends CaseEdition {
	readonly kind: "parallel";
	/** As the other computer numbered it. */
	readonly edition: number;
	/** Names the questions that are new since `sharedEdition`. */
	readonly decisions: Decisions;
	/** The last edition that both computers shared. */
	readonly sharedEdition: number;
	/** The ids of the editions after that, up to this one. */
	readonly editionIds: readonly string[];
}

export type NumberedCase = PresentCase | SupersededCase | ParallelCase;

export interface CasePosition {
	readonly part: number;
	readonly index: number;
}

/**
 * The present case, the superseded ones from newest to oldest, and then those of other computers. An edition that left
 * all questions and answers as they were has no entry of its own. Entries from before format 11, which have no
 * `decisions`, are normalised here; the key keeps them as they are, because its content identifies it.
 */
export function editionsOfCase(key: AssignmentKey, { part, index }: CasePosition): readonly NumberedCase[] {
	const asked = key.assignment.parts[part]?.cases[index]?.lesson;
	const { cases: solvedCases = [], superseded = [], parallel = [] } = key.parts[part] ?? {};
	const solved = solvedCases[index];
	if (asked === undefined || solved === undefined) return [];
	const withLabs = (lesson: Lesson): Lesson => ({
		...lesson,
		...(asked.labs && { labs: { ...asked.labs, ...lesson.labs } }),
	});
	const readCase = ({ edition, cases, decisions = {} }: SupersededPart) => {
		const other = cases[index];
		return other && { edition, decisions, asked: withLabs(other.asked), solved: withLabs(other.solved) };
	};
	const supersededCases = superseded.flatMap((entry): SupersededCase[] => {
		const other = readCase(entry);
		const choicesFollow = entry.decisions === undefined ? "present" : "successor";
		return other === undefined ? [] : [{ kind: "superseded", ...other, choicesFollow }];
	});
	const parallelCases = parallel.flatMap((entry): ParallelCase[] => {
		const other = readCase(entry);
		const { sharedEdition, editionIds } = entry;
		return other === undefined ? [] : [{ kind: "parallel", ...other, sharedEdition, editionIds }];
	});
	const present: PresentCase = { kind: "present", edition: editionOf(key.assignment), asked, solved };
	return [present, ...supersededCases, ...parallelCases];
}

/** For storing a case beside the present one, which has the labs and the pictures. */
export const withoutLabs = ({ labs: _, pictures: __, ...lesson }: Lesson): Lesson => lesson;

/** Whether a question of the present edition came after the given one. */
export function wasAddedAfter(
	{ changes = [] }: Assignment,
	{ edition, lesson, question }: { readonly edition: number; readonly lesson: string; readonly question: string },
): boolean {
	const later = changes.filter((change) => change.edition > edition);
	return later.find((change) => change.lesson === lesson && change.question === question)?.kind === "added";
}
