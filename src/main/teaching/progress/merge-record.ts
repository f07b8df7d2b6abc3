/** Merges a progress file into the database, within the caller's transaction. Never deletes work. */
import { randomBytes } from "node:crypto";
import type { LearnerView } from "../../../contract/progress-calls.ts";
import { identityOf } from "../../../teaching/assignment/student.ts";
import { isProgramAction } from "../../../teaching/lesson/progress/action-log.ts";
import type { Database } from "../../database/database.ts";
import { listHandIns, mergeHandIns } from "./hand-in-table.ts";
import { allLogs, type LearnerRecord, type LessonLogs } from "./learner-record.ts";
import {
	activateWork,
	findLearner,
	findWork,
	getLearner,
	putLearner,
	putWork,
	readRecord,
	updateLog,
} from "./learner-tables.ts";
import { entryId, type LogEntry, mergeEntries } from "./log-entries.ts";

const allEntries = (record: LearnerRecord): readonly LogEntry[] => allLogs(record).flatMap(({ entries }) => entries);
const nameKey = ({ people }: Pick<LearnerView, "people">): string => identityOf({ name: people.join(","), number: "" });

/**
 * True if `record` has every entry of `other`. Ignores what later typing replaces: drafts, and code of a writer that
 * `record` knows.
 */
export function includesEntries(record: LearnerRecord, other: LearnerRecord): boolean {
	const ids = new Set(allEntries(record).map(entryId));
	const writers = new Set(allEntries(record).map(({ writer }) => writer));
	const isReplaceable = ({ writer, action }: LogEntry): boolean =>
		action.kind === "draft" || (isProgramAction(action) && writers.has(writer));
	return allEntries(other).every((entry) => isReplaceable(entry) || ids.has(entryId(entry)));
}

/** Learners that share history with the record: its id, an assigned work or a writer. */
function relatedLearners(database: Database, record: LearnerRecord): readonly LearnerRecord[] {
	const works = record.works.map(({ work }) => work);
	const writers = [...new Set(allEntries(record).map(({ writer }) => writer))];
	return database
		.prepare(`SELECT id FROM learners WHERE id = ?
			OR id IN (SELECT learner FROM works WHERE work IN (SELECT value FROM json_each(?)))
			OR id IN (SELECT learner FROM entries JOIN logs ON log = logs.id WHERE writer IN (SELECT value FROM json_each(?)))
			ORDER BY id = ? DESC, saved_ms DESC`)
		.all(record.id, JSON.stringify(works), JSON.stringify(writers), record.id)
		.map(({ id }) => readRecord(database, String(id)));
}

/**
 * Decides which learner a file belongs to. Equal names alone are not enough, because of namesakes. Copies that differ
 * in both names and work stay apart: they come from a group that has split up.
 */
export function resolveOwnerId(database: Database, record: LearnerRecord): string {
	const related = relatedLearners(database, record);
	const owner =
		related.find((local) => nameKey(local) === nameKey(record)) ??
		related.find((local) => includesEntries(local, record) || includesEntries(record, local));
	if (owner !== undefined) return owner.id;
	return related.some(({ id }) => id === record.id) ? randomBytes(16).toString("hex") : record.id;
}

/** Logs merge by union. Names, the last lesson and the active work come from the copy that was saved later. */
export function mergeRecord(database: Database, record: LearnerRecord): LearnerView {
	const learner = record.id;
	const local = findLearner(database, learner);
	const isNewer = local === undefined || record.savedMs > local.savedMs;
	putLearner(database, isNewer ? record : { ...local, lesson: local.lesson ?? record.lesson });
	const mergeLogs = (work: string | null, logs: LessonLogs): void => {
		for (const { lesson, entries } of logs)
			updateLog(database, { learner, work, lesson }, (stored) => mergeEntries(stored, entries));
	};
	mergeLogs(null, record.lessons);
	let merged = getLearner(database, learner);
	for (const incoming of record.works) {
		const existingWork = findWork(merged, incoming.assignment, incoming.student);
		const isIdTaken = merged.works.some(({ work }) => work === incoming.work);
		const work = {
			...incoming,
			work: existingWork?.work ?? (isIdTaken ? randomBytes(8).toString("hex") : incoming.work),
		};
		if (existingWork === undefined || isNewer) putWork(database, learner, work);
		const hasLocalWork = merged.works.some(
			({ assignment, isActive, lessons }) => assignment === work.assignment && isActive && lessons.length > 0,
		);
		if (work.isActive && (!hasLocalWork || (isNewer && work.lessons.length > 0))) activateWork(database, learner, work);
		mergeLogs(work.work, work.lessons);
		if (existingWork === undefined) merged = { ...merged, works: [...merged.works, { ...work, lessons: [] }] };
	}
	return getLearner(database, learner);
}

/** Adds the work of the learner `from` to that of `learner`, who keeps their names. */
export function copyWork(database: Database, { learner, from }: Record<"learner" | "from", string>): LearnerView {
	const { id, people } = getLearner(database, learner);
	const merged = mergeRecord(database, { ...readRecord(database, from), id, people });
	mergeHandIns(database, listHandIns(database, from), { own: getLearner(database, from), merged });
	return merged;
}
