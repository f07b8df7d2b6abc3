/** The oldest formats of assignments and courses that can hold a lesson. Pure. */
import { isOptionalStage } from "./exercise.ts";
import { type Lesson, type LessonBlock, pauseConditionOf } from "./lesson.ts";
import { hiddenNodeExpression } from "./progress/selection.ts";
import { findKind } from "./questions/question-kinds.ts";
import { expressionsInTexts } from "./text/expression-syntax.ts";
import { expressionsInLesson } from "./text/expressions.ts";

export interface Formats {
	readonly assignmentVersion: number;
	readonly courseVersion: number;
}

const terminalFormats: Formats = { assignmentVersion: 12, courseVersion: 4 };
const fixedOrderFormats: Formats = { assignmentVersion: 13, courseVersion: 5 };

function isMadeForTerminal(block: LessonBlock): boolean {
	if (block.kind === "show") return block.view === "terminal";
	if (block.kind !== "wait" && block.kind !== "task") return false;
	return block.lineTurnUs !== undefined || expressionsInTexts([block.condition, ...block.solution]).length > 0;
}

function formatsOfBlock(block: LessonBlock): Formats | undefined {
	if (pauseConditionOf(block) !== null || isMadeForTerminal(block) || isOptionalStage(block)) return terminalFormats;
	if ("hasFixedOrder" in block) return fixedOrderFormats;
	return findKind(block)?.since;
}

/** One entry for each block or value that has a minimum format. */
export function formatsNeededBy({ earlier, steps }: Lesson): readonly Formats[] {
	const blocks = [...(earlier === null ? [] : [earlier.question]), ...steps.flatMap((step) => step.blocks)];
	const namesHiddenNode = expressionsInLesson({ steps }).includes(hiddenNodeExpression);
	return [...blocks.flatMap((block) => formatsOfBlock(block) ?? []), ...(namesHiddenNode ? [terminalFormats] : [])];
}
