/** Arranges the teacher's list: each course with its assignments, then the assignments that are in no course. Pure. */
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";

export interface TeachingGroup {
	readonly item: TeachingItem;
	/** Those of a course, in the course's order. An assignment of several courses is in each of their groups. */
	readonly assignments: readonly TeachingItem[];
}

export function groupByCourse(items: readonly TeachingItem[]): readonly TeachingGroup[] {
	const { course: courses = [], assignment: assignments = [] } = Object.groupBy(items, ({ kind }) => kind);
	const assignmentsById = new Map(assignments.map((item) => [item.id, item]));
	const groups = courses.map((item) => ({
		item,
		assignments: item.assignments.flatMap(({ id }) => assignmentsById.get(id) ?? []),
	}));
	const nested = new Set(groups.flatMap((group) => group.assignments));
	return [...groups, ...assignments.filter((item) => !nested.has(item)).map((item) => ({ item, assignments: [] }))];
}
