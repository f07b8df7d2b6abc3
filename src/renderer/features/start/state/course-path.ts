/** The order of lessons in a student's courses, which takes precedence over the built-in path, and opening dates. */
import type { CourseView } from "../../../../contract/course-calls.ts";
import { type CourseItem, hasItem } from "../../../../teaching/course/course.ts";
import type { LessonSummary } from "../../../../teaching/lesson/lesson.ts";
import { readStored, writeStored } from "../../../state/session-storage.ts";
import type { Learners } from "../../learners/state/learner.ts";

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

type ScheduledItem = CourseItem & { readonly opens: string };

export const isScheduled = (item: CourseItem): item is ScheduledItem =>
	item.opens !== undefined && Date.now() < Date.parse(item.opens);

/** The item with its earliest opening date; undefined if a course has it open, or if the learner has begun it. */
export function findClosedItem(
	{ state, learners }: { readonly state: { readonly courses: readonly CourseView[] }; readonly learners: Learners },
	{ kind, id }: Pick<CourseItem, "kind" | "id">,
): ScheduledItem | undefined {
	// After a restart nobody is working yet, and the start page shows the learner who worked last.
	const learner = learners.current ?? learners.store.get().all[0];
	if (kind === "lesson" && learner?.lessons.some(({ lesson }) => lesson === id)) return undefined;
	if (kind === "assignment" && learner?.works.some(({ assignment }) => assignment === id)) return undefined;
	const items = state.courses.flatMap((course) => course.items).filter((item) => item.kind === kind && item.id === id);
	return items.every(isScheduled) ? items.toSorted((a, b) => Date.parse(a.opens) - Date.parse(b.opens))[0] : undefined;
}
