/** Decides whether a student gets a lesson's opening question, which is repeated from an earlier lesson. Pure. */
import type { ActionLog } from "./action-log.ts";
import type { EarlierQuestion, Lesson } from "./lesson.ts";
import { foldLog } from "./lesson-work.ts";

/** The index of the step that holds the opening question. */
export const earlierStepIndex = -1;

/** The question's key in the action log. The prefix keeps it apart from the lesson's own questions. */
export const earlierQuestionKey = ({ id }: EarlierQuestion): string => `earlier-${id}`;

/**
 * Removes the opening question unless the student has finished its lesson. Once this lesson is begun, its log decides,
 * so that the question neither appears nor disappears later.
 */
export function withApplicableOpening(
	lesson: Lesson,
	log: ActionLog,
	isFinished: (lessonId: string) => boolean,
): Lesson {
	const { earlier } = lesson;
	if (earlier === null) return lesson;
	const wasOpened =
		foldLog(log).blocks.has(earlierQuestionKey(earlier.question)) ||
		log.some(
			(action) =>
				("to" in action && action.to === earlierStepIndex) ||
				(action.kind === "restore" && action.step === earlierStepIndex),
		);
	const applies = log.length === 0 ? isFinished(earlier.lesson) : wasOpened;
	return applies ? lesson : { ...lesson, earlier: null };
}
