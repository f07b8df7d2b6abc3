/** UI strings for the deadlock lesson drawing, in which resources are numbered accounts. */
import { pluralise } from "../../../shared/plural.ts";

export const lessonDeadlockStrings = {
	finished: (count: number) => `${pluralise(count, "transfer")} finished`,
	gaveUp: (count: number) => `gave up ${pluralise(count, "time")}`,
} as const;
