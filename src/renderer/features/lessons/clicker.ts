/** What a presenter's clicker does in a lesson once the text on the screen has been shown. No DOM. */
import type { LessonController } from "./state/lesson-controller.ts";
import { chooseMainAction, isAtEnd, type LessonState } from "./state/lesson-state.ts";
import { walkPosition } from "./state/walk.ts";

/**
 * Whether an open question or task stops the clicker. It submits only an answer that was entered in the class view:
 * elsewhere the key may be meant to scroll, and an untouched order question can be submitted but is nobody's answer.
 */
export function awaitsAnswer(state: LessonState): boolean {
	if (state.walk !== null || state.isOnSummary || state.activity === "running") return false;
	const action = chooseMainAction(state);
	if (action.kind !== "run" && action.kind !== "submit") return action.kind !== "next" && action.kind !== "walk";
	const question = action.kind === "run" ? action.prediction : action.target;
	return question !== null && !(state.isClassView && state.work.blocks.get(question.key)?.draft != null);
}

export async function stepForwards(lesson: LessonController): Promise<void> {
	const { state } = lesson;
	const isOver = state.isOnSummary || (state.isAssigned && isAtEnd(state) && state.walk === null);
	if (state.activity === "running") lesson.player.skip();
	else if (!isOver && !awaitsAnswer(state)) await lesson.performMainAction();
}

/** Stops at a walkthrough's first sentence, because leaving would mark the unseen ones as shown. */
export async function stepBackwards(lesson: LessonController): Promise<void> {
	const { walk } = lesson.state;
	if (walk === null) await lesson.back();
	else lesson.walkthrough.goTo(walkPosition(walk) - 1);
}
