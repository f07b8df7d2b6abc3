/** Decides whether a student gets a lesson's opening question, which is repeated from an earlier lesson. Pure. */

import type { EarlierQuestion, Lesson } from "../lesson.ts";
import type { ActionLog } from "./action-log.ts";
import { foldLog } from "./lesson-work.ts";

/** The index of the step that holds the opening question. */
export const earlierStepIndex = -1;

/** The question's key in the action log. The prefix keeps it apart from the lesson's own questions. */
export const earlierQuestionKey = ({ id }: EarlierQuestion): string => `earlier-${id}`;

/** A lesson that the student worked on within this time was "a moment ago". */
export const recentWorkMs = 30 * 60_000;

interface History {
	isFinished(lessonId: string): boolean;
	/** The lesson that the student worked on last, if that was within `recentWorkMs`. */
	readonly recent: { readonly lesson: string; readonly log: ActionLog } | null;
}

function isDue({ lesson, question }: NonNullable<Lesson["earlier"]>, { isFinished, recent }: History): boolean {
	const key = recent?.lesson === lesson ? question.id : earlierQuestionKey(question);
	return isFinished(lesson) && !foldLog(recent?.log ?? []).blocks.has(key);
}

/**
 * Removes the opening question unless the student has finished its lesson, and has not just answered it. Once this
 * lesson is begun, its log decides, so that the question neither appears nor disappears later. A repeated lesson has
 * none.
 */
export function withApplicableOpening(lesson: Lesson, log: ActionLog, history: History): Lesson {
	const { earlier } = lesson;
	if (earlier === null) return lesson;
	const wasOpened =
		foldLog(log).blocks.has(earlierQuestionKey(earlier.question)) ||
		log.some(
			(action) =>
				("to" in action && action.to === earlierStepIndex) ||
				(action.kind === "restore" && action.step === earlierStepIndex),
		);
	const applies = log.length === 0 ? isDue(earlier, history) : wasOpened && !log.some(({ kind }) => kind === "repeat");
	return applies ? lesson : { ...lesson, earlier: null };
}
