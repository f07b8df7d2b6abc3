/** Where a lesson opens for the start page's entries of its two parts. No rendering. */
import { type LessonPart, requiredStepCount } from "../../../../teaching/lesson/step-count.ts";
import type { LessonState } from "./lesson-state.ts";

/** Undefined if the lesson should stay where the student left it. */
export function findStepOfPart({ lesson, work, step }: LessonState, part: LessonPart): number | undefined {
	if (part === "extra") return Math.max(requiredStepCount(lesson.steps), work.reached);
	return work.hasSkippedAhead && step.isOptional ? work.missedSteps[0] : undefined;
}
