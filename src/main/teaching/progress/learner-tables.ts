/**
 * Reads and writes the rows of learners, works and logs, within the caller's transaction. A work is one student's
 * attempt at an assignment. Validates rows and enforces the limits.
 */

import {
	type LearnerView,
	type LessonProgress,
	type LogKey,
	learnerView,
	progressLimits,
} from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { identityOf, type Student } from "../../../teaching/assignment/student.ts";
import { hasFailingRequiredWork, hasFailingWork } from "../../../teaching/lesson/exercise.ts";
import { logLimits } from "../../../teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../teaching/lesson/progress/lesson-work.ts";
import type { Database, Row } from "../../database/database.ts";
import { savedWorkIsSafe } from "../../database/transactional-database.ts";
import type { LearnerRecord, LessonLogs } from "./learner-record.ts";
import { entryId, type LogEntry, logEntry, wallMsMax } from "./log-entries.ts";

type Work = LearnerView["works"][number];

/** The `work` column of practice logs, which belong to no assignment. NULL would bypass the unique index. */
const practiceWorkId = "";

export function learnerRemovedError(): QuorateError {
	return new QuorateError("usage", "Your progress was removed from this computer, perhaps in another window.", {
		advice: "Go to the start page. Then begin again, or continue with your progress file.",
	});
}

function requireAtMost(count: unknown, max: number, { of, per }: { readonly of: string; readonly per: string }): void {
	if (Number(count) > max)
		throw new QuorateError(
			"usage",
			`The progress cannot be saved: the limit is ${max.toLocaleString("en")} ${of}s per ${per}.`,
			{ kept: savedWorkIsSafe },
		);
}

function readOutcome(
	database: Database,
	{ id, learner, work, lesson, is_done }: Row,
): Pick<LessonProgress, "isDone" | "isFailing"> {
	// Most logs have no failed test, and need not be parsed.
	const failures = database.prepare(`SELECT 1 FROM entries WHERE log = ? AND action LIKE '%"isPassed":false%'`);
	if (is_done !== 1 || failures.get(Number(id)) === undefined) return { isDone: is_done === 1 };
	const entries = readEntries(database, { learner: String(learner), work: String(work), lesson: String(lesson) });
	const log = entries.map(({ action }) => action);
	const isFailing = work === practiceWorkId ? hasFailingRequiredWork(log) : hasFailingWork(foldLog(log));
	return isFailing ? { isDone: false, isFailing: true } : { isDone: true };
}

function readLearnerView(database: Database, row: Row): LearnerView {
	const id = String(row.id);
	const logs = Map.groupBy(
		database.prepare("SELECT * FROM logs WHERE learner = ? ORDER BY work, lesson").all(id),
		({ work }) => work,
	);
	const lessonsOf = (work: unknown) =>
		(logs.get(work) ?? []).map((log) => ({ lesson: log.lesson, step: log.step, ...readOutcome(database, log) }));
	const works = database
		.prepare("SELECT * FROM works WHERE learner = ? ORDER BY work")
		.all(id)
		.map(({ assignment, work, name, number, is_active }) => ({
			assignment,
			work,
			student: { name, number },
			isActive: is_active === 1,
			lessons: lessonsOf(work),
		}));
	return learnerView.parse({
		id,
		people: JSON.parse(String(row.people)),
		lesson: row.lesson,
		savedMs: row.saved_ms,
		lessons: lessonsOf(practiceWorkId),
		works,
	});
}

export function listLearners(database: Database): readonly LearnerView[] {
	const rows = database.prepare("SELECT * FROM learners ORDER BY saved_ms DESC, id").all();
	return rows.map((row) => readLearnerView(database, row));
}

export function findLearner(database: Database, id: string): LearnerView | undefined {
	const row = database.prepare("SELECT * FROM learners WHERE id = ?").get(id);
	return row === undefined ? undefined : readLearnerView(database, row);
}

/** @throws QuorateError if the learner was removed */
export function getLearner(database: Database, id: string): LearnerView {
	const learner = findLearner(database, id);
	if (learner === undefined) throw learnerRemovedError();
	return learner;
}

export function putLearner(
	database: Database,
	{ id, people, lesson, savedMs }: Omit<LearnerView, "lessons" | "works">,
): void {
	database
		.prepare(
			"INSERT INTO learners VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE SET people = excluded.people, lesson = excluded.lesson, saved_ms = excluded.saved_ms",
		)
		.run(id, JSON.stringify(people), lesson, savedMs);
	requireAtMost(database.prepare("SELECT count(*) AS n FROM learners").get()?.n, progressLimits.learners, {
		of: "learner",
		per: "session folder",
	});
}

export function deleteLearner(database: Database, id: string): void {
	database.prepare("DELETE FROM learners WHERE id = ?").run(id);
}

export function deletePracticeLogs(database: Database, learner: string): void {
	database.prepare("DELETE FROM logs WHERE learner = ? AND work = ?").run(learner, practiceWorkId);
}

/** Finds the work on this assignment with the same student identity, and therefore the same seeds. */
export function findWork({ works }: LearnerView, assignment: string, student: Student): Work | undefined {
	return works.find((work) => work.assignment === assignment && identityOf(work.student) === identityOf(student));
}

export function putWork(
	database: Database,
	learner: string,
	{ work, assignment, student }: Pick<Work, "work" | "assignment" | "student">,
): void {
	database
		.prepare(
			"INSERT INTO works VALUES (?, ?, ?, ?, ?, 0) ON CONFLICT DO UPDATE SET name = excluded.name, number = excluded.number",
		)
		.run(learner, work, assignment, student.name, student.number);
	requireAtMost(
		database.prepare("SELECT count(*) AS n FROM works WHERE learner = ?").get(learner)?.n,
		progressLimits.works,
		{
			of: "assignment",
			per: "learner",
		},
	);
}

export function deleteWork(database: Database, learner: string, work: string): void {
	database.prepare("DELETE FROM works WHERE learner = ? AND work = ?").run(learner, work);
}

export function activateWork(
	database: Database,
	learner: string,
	{ assignment, work }: { readonly assignment: string; readonly work: string | null },
): void {
	database
		.prepare("UPDATE works SET is_active = (work IS ?) WHERE learner = ? AND assignment = ?")
		.run(work, learner, assignment);
}

export function readEntries(database: Database, { learner, work, lesson }: LogKey): readonly LogEntry[] {
	return database
		.prepare(
			"SELECT at_ms, writer, action FROM entries JOIN logs ON log = id WHERE learner = ? AND work = ? AND lesson = ? ORDER BY at_ms, writer",
		)
		.all(learner, work ?? practiceWorkId, lesson)
		.map((row) => logEntry.parse({ atMs: row.at_ms, writer: row.writer, action: JSON.parse(String(row.action)) }));
}

/** Writes only the entries that `update` adds or drops, and caches the log's position for lists of learners. */
export function updateLog(
	database: Database,
	key: LogKey,
	update: (entries: readonly LogEntry[]) => readonly LogEntry[],
): readonly LogEntry[] {
	const before = readEntries(database, key);
	const after = update(before);
	const actions = after.map(({ action }) => action);
	requireAtMost(actions.length, logLimits.actions, { of: "action", per: "lesson" });
	requireAtMost(JSON.stringify(actions).length, progressLimits.logChars, { of: "character", per: "lesson" });
	requireAtMost(after.at(-1)?.atMs ?? 0, wallMsMax, { of: "millisecond", per: "timestamp" });
	const { step, isDone } = foldLog(actions);
	const scope = [key.learner, key.work ?? practiceWorkId];
	const row = database
		.prepare(
			"INSERT INTO logs VALUES (NULL, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET step = excluded.step, is_done = excluded.is_done RETURNING id",
		)
		.get(...scope, key.lesson, step, Number(isDone));
	const logCount = database.prepare("SELECT count(*) AS n FROM logs WHERE learner = ? AND work = ?").get(...scope)?.n;
	requireAtMost(logCount, progressLimits.lessons, { of: "lesson", per: "learner" });
	const logId = Number(row?.id);
	const dropped = new Map(before.map((entry) => [entryId(entry), entry]));
	for (const entry of after) {
		if (!dropped.delete(entryId(entry)))
			database
				.prepare("INSERT INTO entries VALUES (?, ?, ?, ?)")
				.run(logId, entry.atMs, entry.writer, JSON.stringify(entry.action));
	}
	for (const { atMs, writer } of dropped.values())
		database.prepare("DELETE FROM entries WHERE log = ? AND at_ms = ? AND writer = ?").run(logId, atMs, writer);
	return after;
}

/** @throws QuorateError if the learner was removed */
export function readRecord(database: Database, learner: string): LearnerRecord {
	const view = getLearner(database, learner);
	const readLogs = (work: string | null, lessons: LearnerView["lessons"]): LessonLogs =>
		lessons.map(({ lesson }) => ({ lesson, entries: readEntries(database, { learner, work, lesson }) }));
	return {
		...view,
		lessons: readLogs(null, view.lessons),
		works: view.works.map((work) => ({ ...work, lessons: readLogs(work.work, work.lessons) })),
	};
}
