import { expect, test } from "vitest";
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";
import { withDistinctTitles } from "./course-titles.ts";

const lessons = [
	{ id: "quiz", title: "Quiz", isOwn: true },
	{ id: "quiz-2", title: "Quiz", isOwn: true },
	{ id: "other", title: "Other", isOwn: true },
	{ id: "built-in", title: "Quiz" },
] as const;

/** A course with one assignment, which is edited in these lessons. */
function course(title: string, lessonIds: readonly string[]): readonly TeachingItem[] {
	const assignments = [{ id: `${title} week`, title: "Week" }];
	const items: readonly Partial<TeachingItem>[] = [
		{ kind: "course", id: title, title, assignments, lessons: [] },
		{ kind: "assignment", ...assignments[0], assignments, lessons: lessonIds },
	];
	return items as readonly TeachingItem[];
}

test.each([
	["their courses", [...course("Autumn", ["quiz-2"]), ...course("Spring", ["quiz", "other"])], "Spring", "Autumn"],
	["their ids without a course", course("Spring", ["quiz"]), "Spring", "quiz-2"],
	["their ids within one course", course("Spring", ["quiz", "quiz-2"]), "quiz", "quiz-2"],
])("the library's lessons with the same title are distinguished by %s", (_, items, first, second) => {
	const titles = withDistinctTitles(lessons, items).map(({ title }) => title);
	expect(titles).toEqual([`Quiz · ${first}`, `Quiz · ${second}`, "Other", "Quiz"]);
});
