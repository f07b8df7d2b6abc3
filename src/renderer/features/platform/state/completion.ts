/** Decides when a course counts as completed on a learning platform. Pure. */
import type { Capability } from "../../../../contract/capabilities.ts";
import { builtInNeeds } from "../../../../contract/material-needs.ts";
import type { AssignmentSummary, LearnerView } from "../../../../contract/progress-calls.ts";
import type { CourseItem } from "../../../../teaching/course/course.ts";

export interface CourseMaterial {
	readonly items: readonly CourseItem[];
	readonly assignments: readonly Pick<AssignmentSummary, "id" | "lessonCount">[];
	readonly lacks: readonly Capability[];
}

/** Every lesson is finished, also those of assignments. Labs have no end, and so a course of only labs has none. */
export function isCourseCompleted({ items, assignments, lacks }: CourseMaterial, learner: LearnerView): boolean {
	const isFinished = ({ kind, id }: CourseItem): boolean => {
		if (kind === "lesson") return learner.lessons.some(({ lesson, isDone }) => lesson === id && isDone);
		const work = learner.works.find(({ assignment, isActive }) => assignment === id && isActive);
		const lessonCount = assignments.find((assignment) => assignment.id === id)?.lessonCount ?? Infinity;
		return work !== undefined && work.lessons.filter(({ isDone }) => isDone).length >= lessonCount;
	};
	const isOffered = ({ id }: CourseItem): boolean => !builtInNeeds(id).some((need) => lacks.includes(need));
	const required = items.filter((item) => item.kind !== "lab" && isOffered(item));
	return required.length > 0 && required.every(isFinished);
}
