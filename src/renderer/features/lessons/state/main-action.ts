/** Translates a press of a step's main button into actions for the student's log. Pure. */
import type { ActionLog, LessonAction } from "../../../../teaching/lesson/progress/action-log.ts";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";
import { buildNextStepActions, buildRestartActions } from "../../../../teaching/lesson/progress/student-actions.ts";
import { currentInput, findSkippedStep, type LessonState, type MainAction } from "./lesson-state.ts";

/** Empty if there is nothing to submit. */
export function buildMainActions(state: LessonState, action: MainAction): ActionLog {
	const { lesson, step } = state;
	const toAnswerAction = (target: BlockProgress): LessonAction => ({
		kind: "answer",
		block: target.key,
		...currentInput(state, target),
	});
	switch (action.kind) {
		case "next": {
			const skipped = findSkippedStep(state);
			return skipped === undefined ? buildNextStepActions(state, step) : [{ kind: "back", to: skipped }];
		}
		case "submit":
			return [toAnswerAction(action.target)];
		case "run":
			return [
				...(action.prediction === null ? [] : [toAnswerAction(action.prediction)]),
				{ kind: "run", block: action.target.key },
				// The next step explains the run, so advance to it automatically.
				...(step.index < lesson.steps.length - 1 ? buildNextStepActions(state, step) : []),
			];
		case "restart":
			return buildRestartActions(step);
		case "skip":
			return [{ kind: "skip", block: action.target.key }];
		case "walk":
		case "incomplete":
		case "rejected":
			return [];
	}
}
