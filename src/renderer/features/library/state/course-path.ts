/** The order of lessons in a student's courses, which takes precedence over the built-in path. */
import type { CourseView } from "../../../../application/contract/course-calls.ts";
import { hasItem } from "../../../../application/course/course.ts";
import type { LessonSummary } from "../../../../application/lesson/lesson.ts";
import { readStored, writeStored } from "../../../state/session-storage.ts";

const followedKey = "quorate.course";

/** Two courses can share a built-in lesson. The one that this window used last then decides what comes next. */
export const followCourse = (id: string): void => void writeStored(followedKey, id);

/** Leaves out built-in lessons that this release lacks. */
export function lessonsInCourse(course: CourseView, listed: readonly LessonSummary[]): readonly LessonSummary[] {
	const known = [...course.lessons, ...listed];
	return course.items.flatMap(({ kind, id }) => (kind === "lesson" && known.find((lesson) => lesson.id === id)) || []);
}

/** The lessons of the course that has this lesson; undefined if no course has it. */
export function coursePath(
	{ courses, lessons }: { readonly courses: readonly CourseView[]; readonly lessons: readonly LessonSummary[] },
	lesson: string,
): readonly LessonSummary[] | undefined {
	const candidates = courses.filter(({ items }) => hasItem(items, { kind: "lesson", id: lesson }));
	const course = candidates.find(({ id }) => id === readStored(followedKey)) ?? candidates[0];
	return course && lessonsInCourse(course, lessons);
}
