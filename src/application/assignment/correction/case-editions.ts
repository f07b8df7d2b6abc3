/** Reads from a key how a student's lesson was in each edition of the assignment. Pure. */
import { layoutOf } from "../../lesson/editions/layout.ts";
import { findOptions } from "../../lesson/editions/resolve-work.ts";
import type { Lesson, LessonBlock } from "../../lesson/lesson.ts";
import { type Assignment, type AssignmentKey, editionOf } from "../assignment.ts";
import { findQuestion } from "../questions.ts";

/** One case in one edition: as students have it, and with the answers. */
export interface CaseEdition {
	readonly asked: Lesson;
	readonly solved: Lesson;
}

export interface NumberedCase extends CaseEdition {
	/** The last edition with these questions. */
	readonly edition: number;
}

/** Newest first. An edition that left all questions as they were has no entry of its own. */
export function editionsOfCase(
	key: AssignmentKey,
	{ part, index }: { readonly part: number; readonly index: number },
): readonly NumberedCase[] {
	const asked = key.assignment.parts[part]?.cases[index]?.lesson;
	const solved = key.parts[part]?.cases[index];
	if (asked === undefined || solved === undefined) return [];
	const withLabs = (lesson: Lesson): Lesson => ({ ...lesson, ...(asked.labs && { labs: asked.labs }) });
	const superseded = (key.parts[part]?.superseded ?? []).flatMap(({ edition, cases }) => {
		const earlier = cases[index];
		return earlier === undefined ? [] : [{ edition, asked: withLabs(earlier.asked), solved: withLabs(earlier.solved) }];
	});
	return [{ edition: editionOf(key.assignment), asked, solved }, ...superseded];
}

/** The solved lesson of an edition, in which the options that still exist are right if they are right now. */
export function withPresentAnswers({ asked, solved }: CaseEdition, present: CaseEdition): Lesson {
	const update = (block: LessonBlock): LessonBlock => {
		if (block.kind !== "choice") return block;
		const [before, now] = [asked, present.asked].map((lesson) => layoutOf(lesson).questions[block.id]);
		const presentBlock = findQuestion(present.solved, block.id);
		if (presentBlock?.kind !== "choice" || before === undefined || before.asked !== now?.asked) return block;
		const positions = findOptions(present.asked, block.id, before.options);
		const options = block.options.map((option, index) => {
			const { isRight } = presentBlock.options[positions[index] ?? -1] ?? option;
			return { ...option, isRight };
		});
		return { ...block, options };
	};
	return { ...solved, steps: solved.steps.map((step) => ({ ...step, blocks: step.blocks.map(update) })) };
}

/** Whether a question of the present edition came after the given one. */
export function wasAddedAfter(
	{ changes = [] }: Assignment,
	{ edition, lesson, question }: { readonly edition: number; readonly lesson: string; readonly question: string },
): boolean {
	const later = changes.filter((change) => change.edition > edition);
	return later.find((change) => change.lesson === lesson && change.question === question)?.kind === "added";
}
