/** Decides where a line that the student types at a lesson's terminal goes. Pure. */
import { type BlockProgress, findOpenBlock } from "../../../../teaching/lesson/progress/progress.ts";
import type { LessonState } from "./lesson-state.ts";

/**
 * The open task, or the step's `typing` once its tasks are done. An earlier step takes no further lines, because they
 * would change the run under the steps that follow. Undefined if the terminal has no prompt.
 */
export function findLineTarget({ step, progress }: Pick<LessonState, "step" | "progress">): BlockProgress | undefined {
	const typing = step.index === progress.at(-1)?.index ? step.typing : undefined;
	const target = typing ?? findOpenBlock(step);
	return target?.clock?.isExhausted === false ? target : undefined;
}

export const canType = (state: LessonState): boolean => state.walk === null && findLineTarget(state) !== undefined;
