/** Reads from a key how a student's lesson was in each edition of the assignment. Pure. */
import type { Lesson } from "../../lesson/lesson.ts";
import { type Assignment, type AssignmentKey, editionOf, type SupersededPart } from "../assignment.ts";

/** One case in one edition: as students have it, and with the answers. */
export interface CaseEdition {
	readonly asked: Lesson;
	readonly solved: Lesson;
}

export interface NumberedCase extends CaseEdition, Omit<SupersededPart, "cases"> {
	/** Set if another computer made the edition, like `sharedEdition`. */
	readonly editionIds?: readonly string[];
	readonly sharedEdition?: number;
}

export interface CasePosition {
	readonly part: number;
	readonly index: number;
}

/**
 * The present case, the superseded ones from newest to oldest, and then those of other computers. An edition that left
 * all questions and answers as they were has no entry of its own.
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
	const others = [...superseded, ...parallel].flatMap(({ cases, ...header }) => {
		const other = cases[index];
		return other === undefined ? [] : [{ ...header, asked: withLabs(other.asked), solved: withLabs(other.solved) }];
	});
	return [{ edition: editionOf(key.assignment), asked, solved }, ...others];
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
