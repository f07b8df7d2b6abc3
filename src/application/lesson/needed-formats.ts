/** The oldest formats of assignments and courses that can hold a lesson. Pure. */
import { type Lesson, type LessonBlock, pauseConditionOf } from "./lesson.ts";
import { findKind } from "./questions/question-kinds.ts";

export interface Formats {
	readonly assignmentVersion: number;
	readonly courseVersion: number;
}

function formatsOfBlock(block: LessonBlock): Formats | undefined {
	if (pauseConditionOf(block) !== null) return { assignmentVersion: 12, courseVersion: 4 };
	return findKind(block)?.since;
}

/** One entry for each block that has a minimum format. */
export function formatsNeededBy({ earlier, steps }: Lesson): readonly Formats[] {
	const blocks = [...(earlier === null ? [] : [earlier.question]), ...steps.flatMap((step) => step.blocks)];
	return blocks.flatMap((block) => formatsOfBlock(block) ?? []);
}
