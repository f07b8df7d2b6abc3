/** Detects an answer that does not count, because another tab answered its question first. Pure. */
import { type ActionLog, isSameAnswer } from "../../../../application/lesson/progress/action-log.ts";
import type { LessonProgress } from "../../../../application/lesson/progress/progress.ts";

/** @param progress derived from a log that includes `actions` */
export function hasSupersededAnswer(actions: ActionLog, progress: LessonProgress): boolean {
	const blocks = progress.flatMap((step) => step.blocks);
	return actions.some((action) => {
		if (action.kind !== "answer") return false;
		const accepted = blocks.find(({ key }) => key === action.block)?.answer ?? null;
		return accepted !== null && !isSameAnswer(accepted, action);
	});
}
