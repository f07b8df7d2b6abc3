/** Replaces feedback in an assignment: confirms that the answer is saved, and offers to change it. */
import type { ReactElement } from "react";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";

const labels = strings.assignment;

export function SavedAnswer({ progress }: { readonly progress: BlockProgress }): ReactElement | null {
	const lesson = useLesson();
	const { isAssigned, saveError } = useLessonState((state) => state);
	const { status, warning } = progress;
	if (!isAssigned || status === "open") return null;
	return (
		<p className="discussion" role="status">
			{warning !== null ? (
				<strong>{labels.warnings[warning]}</strong>
			) : status !== "done" ? (
				strings.lesson.status.skipped
			) : (
				saveError === null && labels.answerSaved
			)}
			<button type="button" className="button" onClick={() => void lesson.reopen(progress)}>
				{status === "done" ? labels.change : labels.answerNow}
			</button>
		</p>
	);
}
