/** Progress format 1, which stored a snapshot per lesson, and its conversion to logs. */

import { hexId, lessonKey, people } from "../../../contract/progress-calls.ts";
import { type Infer, list, text, timeUs, z } from "../../../shared/encoding/schema.ts";
import { assignmentId } from "../../../teaching/assignment/assignment.ts";
import { studentSchema } from "../../../teaching/assignment/hand-in.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { type RecoveredRun, votes } from "../../../teaching/lesson/progress/action-log.ts";
import { sha256Hex } from "../../files/hash.ts";
import type { LearnerRecord, LessonLogs } from "./learner-record.ts";
import { type LogEntry, wallMs } from "./log-entries.ts";

const runReference = z.strictObject({ session: text(100), branch: z.int().min(0), atUs: timeUs });
export type RunReference = Infer<typeof runReference>;

const answer = z.strictObject({
	chosen: list(z.int().min(0).max(lessonLimits.options), lessonLimits.options),
	text: text(lessonLimits.textChars),
	isGiven: z.boolean(),
	/** "Show me" was used. */
	wasShown: z.boolean(),
	/** Only in assignments. */
	run: runReference.optional(),
});

const step = z.int().min(0).max(lessonLimits.steps);
const snapshot = z.strictObject({
	step,
	reached: step,
	isDone: z.boolean(),
	answers: z.record(text(80), answer),
	hands: z.record(text(80), votes),
});
const lessons = z.record(lessonKey, snapshot);

export const format1File = z.strictObject({
	format: z.literal("quorate-progress"),
	version: z.literal(1),
	people,
	lesson: lessonKey.nullable(),
	lessons,
	assignments: z.record(assignmentId, z.strictObject({ student: studentSchema, work: hexId, lessons })).optional(),
	savedMs: wallMs,
});
export type Format1File = Infer<typeof format1File>;

type RecoverRun = (reference: RunReference) => RecoveredRun | null;

export const shortHash = (value: unknown): string => sha256Hex(JSON.stringify(value)).slice(0, 16);

/**
 * Format 1 has no ids. They are derived from the names and the time of saving, so the same file always gives the same
 * entries.
 */
export function convertFormat1(file: Format1File, recover: RecoverRun): LearnerRecord {
	const { people, lesson, savedMs, assignments = {} } = file;
	const id = shortHash([people, savedMs]);
	const toLogEntries = (saved: Infer<typeof snapshot>): readonly LogEntry[] => {
		const sessions = new Set<string>();
		const answers = Object.entries(saved.answers).map(([block, { run: reference, ...input }]) => {
			const run = reference === undefined ? null : recover(reference);
			if (reference !== undefined && run !== null) sessions.add(reference.session);
			return [block, { ...input, run }] as const;
		});
		const actions = [
			{ kind: "restore", ...saved, answers: Object.fromEntries(answers) } as const,
			...[...sessions].map((session) => ({ kind: "attach", session }) as const),
		];
		return actions.map((action) => ({ atMs: savedMs, writer: shortHash([id, action]), action }));
	};
	const toLessonLogs = (snapshots: Infer<typeof lessons>): LessonLogs =>
		Object.entries(snapshots).map(([lesson, saved]) => ({ lesson, entries: toLogEntries(saved) }));
	const works = Object.entries(assignments).map(([assignment, work]) => ({
		...work,
		assignment,
		isActive: true,
		lessons: toLessonLogs(work.lessons),
	}));
	return { id, people, lesson, savedMs, lessons: toLessonLogs(file.lessons), works };
}
