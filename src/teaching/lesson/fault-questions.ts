/** A lesson's questions about a hidden fault. Pure. */
import { runLabIds } from "./lab-ids.ts";
import type { Lesson } from "./lesson.ts";
import type { LessonProgress } from "./progress/progress.ts";
import { asksForHiddenFault } from "./progress/selection.ts";

/** A question that was not reached, or has only wrong answers, is open. */
export function hasOpenFaultQuestion({ steps }: Lesson, progress: LessonProgress): boolean {
	const closedKeys = new Set(
		progress.flatMap(({ blocks }) => blocks.filter(({ status }) => status !== "open").map(({ key }) => key)),
	);
	return steps.some(({ blocks }) =>
		blocks.some((block) => "id" in block && asksForHiddenFault(block) && !closedKeys.has(block.id)),
	);
}

/** Drops the steps after the last such question, whose runs cannot change its status. */
export function untilLastFaultQuestion(lesson: Lesson): Lesson {
	const lastIndex = lesson.steps.findLastIndex(({ blocks }) => blocks.some(asksForHiddenFault));
	return { ...lesson, steps: lesson.steps.slice(0, lastIndex + 1) };
}

/** The ids of the labs that such a question can be about. */
export function hiddenFaultLabIds(lesson: Lesson): readonly string[] {
	const blocks = untilLastFaultQuestion(lesson).steps.flatMap((step) => step.blocks);
	return blocks.flatMap((block) => ("lab" in block ? runLabIds(lesson, block.lab) : []));
}
