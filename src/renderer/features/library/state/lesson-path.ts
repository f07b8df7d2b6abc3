/** Orders the lessons for the start screen's lesson path. Pure. */
import type { LessonSummary } from "../../../../application/lesson/lesson.ts";

type OrderedLesson = Pick<LessonSummary, "number"> & {
	readonly isOwn?: true | undefined;
	readonly isExercise?: true | undefined;
};

/**
 * Exercises follow the lessons. In both groups, those from the library come last, so that the shipped ones keep their
 * numbers.
 */
export function lessonPath<Listed extends OrderedLesson>(lessons: readonly Listed[]): readonly Listed[] {
	return [...lessons].sort(
		(a, b) =>
			Number(a.isExercise ?? false) - Number(b.isExercise ?? false) ||
			Number(a.isOwn ?? false) - Number(b.isOwn ?? false) ||
			(a.number ?? Number.MAX_SAFE_INTEGER) - (b.number ?? Number.MAX_SAFE_INTEGER),
	);
}

/**
 * The displayed lesson number: its position on the path, from 1, without gaps. 0 for an exercise, and for an unlisted
 * lesson.
 */
export const positionOnPath = (lessons: readonly (LessonSummary & OrderedLesson)[], lesson: string): number =>
	lessonPath(lessons).findIndex(({ id, isExercise }) => id === lesson && !isExercise) + 1;
