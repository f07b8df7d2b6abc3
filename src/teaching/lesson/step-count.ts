/** The step count shown to students. Pure. */
import type { LessonStep } from "./lesson.ts";

/** The opening question and the steps of the extra part have no numbers, and are not counted. */
export const requiredStepCount = (steps: readonly LessonStep[]): number =>
	steps.filter(({ isOptional }) => !isOptional).length;

/** The steps that a lesson requires, or those after them. */
export type LessonPart = "required" | "extra";
