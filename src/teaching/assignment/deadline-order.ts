/** Stamps changes of the deadline, which make no new edition, so that an older file cannot undo them. Pure. */
import type { Assignment, AssignmentKey } from "./assignment.ts";

/** Zero for a deadline that has never changed. */
export const rescheduledMsOf = ({ rescheduledMs = 0 }: Assignment): number => rescheduledMs;

/** Never lowers the stamp. */
export function withDeadlineStamp(key: AssignmentKey, rescheduledMs: number): AssignmentKey {
	const { assignment } = key;
	if (rescheduledMs <= rescheduledMsOf(assignment)) return key;
	return { ...key, assignment: { ...assignment, rescheduledMs } };
}

/** Makes the key's deadline win over the stamped ones of the other keys, whatever the clocks said. */
export function withLatestDeadline(key: AssignmentKey, others: readonly AssignmentKey[]): AssignmentKey {
	const stamps = others.map(({ assignment: { deadline, rescheduledMs } }) =>
		rescheduledMs === undefined ? 0 : rescheduledMs + Number(deadline !== key.assignment.deadline),
	);
	return withDeadlineStamp(key, Math.max(0, ...stamps));
}
