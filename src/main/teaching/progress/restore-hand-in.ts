/**
 * Merges a hand-in into the database, within the caller's transaction. Its logs are compacted and have no timestamps, so
 * a union with the entries that they came from would repeat commands. Instead, each log enters as a snapshot at the
 * time of saving, which first restarts the blocks that it has input for.
 */

import { type LearnerView, normaliseNames } from "../../../contract/progress-calls.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import type { HandInHeader } from "../../../teaching/assignment/hand-in.ts";
import { identityOf } from "../../../teaching/assignment/student.ts";
import type { ActionLog, LessonAction } from "../../../teaching/lesson/progress/action-log.ts";
import { compactLog, isEmptyInput } from "../../../teaching/lesson/progress/lesson-work.ts";
import type { Database } from "../../database/database.ts";
import { shortHash } from "./format-1.ts";
import { deleteWork, findWork, listLearners, readEntries } from "./learner-tables.ts";
import type { LogEntry } from "./log-entries.ts";
import { mergeRecord } from "./merge-record.ts";

export interface HandInBackup extends Pick<HandInHeader, "assignment" | "student" | "work"> {
	readonly savedMs: number;
	readonly lessons: readonly { readonly lesson: string; readonly log: ActionLog }[];
}

const indexDigits = 5;

function blocksWithInput(log: ActionLog): ReadonlySet<string> {
	const moves = log.filter((action) => action.kind === "command" || action.kind === "advance");
	const answers = log.filter((action) => action.kind === "draft" || action.kind === "answer");
	return new Set([...moves, ...answers.filter((input) => !isEmptyInput(input))].map(({ block }) => block));
}

/** @returns null if nothing of the action remains */
function withoutBlocks(action: LessonAction, blocks: ReadonlySet<string>): LessonAction | null {
	if (action.kind !== "restart") return "block" in action && blocks.has(action.block) ? null : action;
	const others = action.blocks.filter((block) => !blocks.has(block));
	return others.length === 0 ? null : { ...action, blocks: others };
}

/** The entries to add to `stored`. Blocks with later input are left out, and so is a log that `stored` has already. */
function snapshotEntries(log: ActionLog, savedMs: number, stored: readonly LogEntry[]): readonly LogEntry[] {
	const newerBlocks = blocksWithInput(stored.filter(({ atMs }) => atMs > savedMs).map(({ action }) => action));
	const earlierLog = stored.filter(({ atMs }) => atMs <= savedMs).map(({ action }) => action);
	const describe = (actions: ActionLog): string =>
		canonicalJson(compactLog(actions).flatMap((action) => withoutBlocks(action, newerBlocks) ?? []));
	if (describe(earlierLog) === describe(log)) return [];
	const restarts = [...blocksWithInput(log)].map((block): LessonAction => ({ kind: "restart", blocks: [block] }));
	// The writers order entries of one time, and the same file always gives the same ones.
	const writerPrefix = shortHash([savedMs, log]).slice(indexDigits);
	return [...restarts, ...log].flatMap((original, index) => {
		const action = withoutBlocks(original, newerBlocks);
		const writer = writerPrefix + String(index).padStart(indexDigits, "0");
		return action === null ? [] : { atMs: savedMs, writer, action };
	});
}

/** Equal names count only for the current learner, because of namesakes. */
function findOwner(
	learners: readonly LearnerView[],
	handIn: HandInBackup,
	currentId: string | null,
): LearnerView | undefined {
	const { assignment, student, work } = handIn;
	const authors = learners.filter((learner) => findWork(learner, assignment, student) !== undefined);
	const current = learners.find(({ id }) => id === currentId);
	const nameKey = (name: string): string => identityOf({ name, number: "" });
	const hasSameName = nameKey(current?.people.join(",") ?? "") === nameKey(student.name);
	return (
		authors.find((learner) => learner === current) ??
		authors.find(({ works }) => student.number !== "" || works.some((known) => known.work === work)) ??
		(hasSameName ? current : undefined)
	);
}

/** @param currentId the learner of the restoring window */
export function restoreHandIn(database: Database, handIn: HandInBackup, currentId: string | null): LearnerView {
	const { assignment, student, savedMs } = handIn;
	const owner = findOwner(listLearners(database), handIn, currentId);
	const id = owner?.id ?? shortHash([handIn.work, identityOf(student)]);
	const begun = owner && findWork(owner, assignment, student);
	// A student who has only entered their name on this computer gets the id of their earlier work back.
	if (begun?.lessons.length === 0) deleteWork(database, id, begun.work);
	const lessons = handIn.lessons.flatMap(({ lesson, log }) => {
		const stored = readEntries(database, { learner: id, work: begun?.work ?? handIn.work, lesson });
		return log.length === 0 ? [] : { lesson, entries: snapshotEntries(log, savedMs, stored) };
	});
	return mergeRecord(database, {
		id,
		people: owner?.people ?? normaliseNames(student.name.split(",")),
		lesson: owner?.lesson ?? null,
		savedMs,
		lessons: [],
		works: [{ assignment, work: handIn.work, student, isActive: true, lessons }],
	});
}
