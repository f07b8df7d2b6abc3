/** Tells a student which of their work a new edition of the lesson has affected. */

import type { ReactElement } from "react";
import type { BlockProgress } from "../../../teaching/lesson/progress/progress.ts";
import { findKind } from "../../../teaching/lesson/questions/question-kinds.ts";
import { strings } from "../../strings.ts";
import { Feedback } from "./blocks/Feedback.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { listPendingSteps } from "./state/lesson-state.ts";

const labels = strings.lesson.changes;

/** Stays until the new answer is submitted, so that the student can copy from the old one. */
export function FormerAnswer({ progress }: { readonly progress: BlockProgress }): ReactElement | null {
	const { work } = useLessonState((state) => state);
	const former = work.formerAnswers.get(progress.key);
	if (former === undefined || progress.status === "done") return null;
	const hasItems = findKind(progress.block)?.arrangesOptions === true;
	const reason = former.reason === "options" && hasItems ? "items" : former.reason;
	return (
		<Feedback tone="neutral" title={labels.outdated[reason]}>
			{progress.status === "open" && labels.answerAgain}
			{former.text !== "" && <p className="former-answer">{labels.formerText(former.text)}</p>}
		</Feedback>
	);
}

export function PendingStepNotice(): ReactElement | null {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const [pending] = listPendingSteps(state);
	if (pending === undefined || (pending.step.index === state.step.index && !state.isOnSummary)) return null;
	const { index, isOptional } = pending.step;
	const isSkipped = pending.reason === "missed" && state.work.hasSkippedAhead === true;
	// The student chose to begin with the extra part.
	if (isSkipped && state.step.isOptional) return null;
	return (
		<p className="lesson-pending" role="status">
			{labels.pending[isSkipped ? "skipped" : pending.reason](isOptional ? labels.extraStep : labels.step(index + 1))}
			<button type="button" className="button" onClick={() => void lesson.openStep(index)}>
				{labels.openStep}
			</button>
		</p>
	);
}
