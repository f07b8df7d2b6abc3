/** Turns off "Find a failure" in a new assignment whose tasks it could solve. Pure. */
import type { AssignmentKey } from "./assignment.ts";
import { qualifiedQuestionId, questionsOf } from "./questions.ts";

function hasPointsForTask({ parts, points }: AssignmentKey): boolean {
	const lessons = parts.flatMap(({ cases }) => cases);
	return lessons.some((lesson) =>
		questionsOf(lesson).some(({ kind, id }) => kind === "task" && points[qualifiedQuestionId(lesson.id, id)] !== 0),
	);
}

export function withSearchLock(key: AssignmentKey): AssignmentKey {
	const { assignment } = key;
	if (assignment.areSolversOff === true || !hasPointsForTask(key)) return key;
	return { ...key, assignment: { ...assignment, isSearchOff: true } };
}
