/** Everything that is stored about one learner. This is the content of a progress file from format 2 on. Pure. */
import { assignedWorkView, learnerView, lessonKey, progressLimits } from "../../../contract/progress-calls.ts";
import { type Infer, list, z } from "../../../shared/encoding/schema.ts";
import { logLimits } from "../../../teaching/lesson/progress/action-log.ts";
import { logEntry, wallMs } from "./log-entries.ts";

const lessons = list(
	z.strictObject({ lesson: lessonKey, entries: list(logEntry, logLimits.actions) }),
	progressLimits.lessons,
);

export const learnerRecord = learnerView.extend({
	savedMs: wallMs,
	lessons,
	works: list(assignedWorkView.extend({ lessons }), progressLimits.works),
});
export type LearnerRecord = Infer<typeof learnerRecord>;
export type LessonLogs = LearnerRecord["lessons"];

export const allLogs = (record: LearnerRecord): LessonLogs => [
	...record.lessons,
	...record.works.flatMap((work) => work.lessons),
];
