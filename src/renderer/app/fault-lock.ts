/** Decides whether a run with a hidden fault may be shown outside of its lesson. */
import { type AssignmentLockHost, findBlockingAssignment } from "../features/assignments/state/assignment-locks.ts";
import { findBlockingLesson } from "../features/lessons/state/blocking-lesson.ts";
import { strings } from "../strings.ts";

/**
 * @returns the reason to show to the student; null if the run may be shown, as it always may on the teachers' pages
 * @throws QuorateError
 */
export async function findFaultLock(host: AssignmentLockHost, labId: string): Promise<string | null> {
	if (host.state.page === "teacher" || host.state.page === "marking") return null;
	const assignment = await findBlockingAssignment(host, labId);
	if (assignment !== null) return strings.lesson.runLockedByAssignment(assignment);
	const lesson = await findBlockingLesson(host, labId);
	return lesson === null ? null : strings.lesson.runLockedByTask(lesson);
}
