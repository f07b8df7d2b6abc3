/** Separates the shipped lessons that form the path from the exercises, which have other rules of content. */
import { lessonIds } from "../../src/main/run/lesson-catalog.ts";

const isExerciseId = (id: string): boolean => id.startsWith("exercise-");

export const pathLessonIds = (): readonly string[] => lessonIds().filter((id) => !isExerciseId(id));
export const exerciseIds = (): readonly string[] => lessonIds().filter(isExerciseId);
