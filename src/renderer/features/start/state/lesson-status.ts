/** The status text of a lesson in a list. */
import type { LessonProgress } from "../../../../contract/progress-calls.ts";
import { strings } from "../../../strings.ts";

const labels = strings.startPage;

/** The stored step's number may be from another edition, so it is not displayed. */
export const isBegun = (progress: LessonProgress | null): boolean => (progress?.step ?? 0) > 0;

export function lessonStatus(progress: LessonProgress | null, { minutes }: { readonly minutes: number }): string {
	if (progress?.isDone === true) return labels.isDone;
	if (progress?.isFailing === true) return labels.isFailing;
	return isBegun(progress) ? labels.isBegun : labels.minutes(minutes);
}
