/** Names the courses of an assignment or a lesson, which tell it from its copies for other terms. Pure. */
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";
import { strings } from "../../../strings.ts";

export const coursesWith = (items: readonly TeachingItem[], assignment: string): readonly string[] =>
	items
		.filter(({ kind, assignments }) => kind === "course" && assignments.some(({ id }) => id === assignment))
		.map(({ title }) => title || strings.coursePlan.untitled);

interface TitledLesson {
	readonly id: string;
	readonly title: string;
	readonly isOwn?: true | undefined;
}

function coursesWithLesson(items: readonly TeachingItem[], lesson: string): string {
	const assignments = items.filter(({ lessons }) => lessons.includes(lesson));
	return [...new Set(assignments.flatMap(({ id }) => coursesWith(items, id)))].join(", ");
}

/**
 * Adds a remark to the title of each of the library's lessons that shares it with another there: its courses, or its id
 * if they do not tell the two apart.
 */
export function withDistinctTitles<Lesson extends TitledLesson>(
	lessons: readonly Lesson[],
	items: readonly TeachingItem[],
): readonly Lesson[] {
	return lessons.map((lesson) => {
		const namesakes = lessons.filter((other) => other !== lesson && other.isOwn && other.title === lesson.title);
		if (!lesson.isOwn || namesakes.length === 0) return lesson;
		const courses = coursesWithLesson(items, lesson.id);
		const isDistinct = courses !== "" && namesakes.every(({ id }) => coursesWithLesson(items, id) !== courses);
		return { ...lesson, title: `${lesson.title} · ${isDistinct ? courses : lesson.id}` };
	});
}
