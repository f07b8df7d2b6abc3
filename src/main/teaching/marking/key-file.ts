/**
 * Reads, writes and corrects the file with an assignment's answer key ("key" in this module). Each replacement backs up
 * the previous key as `NAME.before-N.json`.
 */

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseValue } from "../../../shared/check/check-grammar.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import { type AssignmentKey, editionOf, readKey } from "../../../teaching/assignment/assignment.ts";
import { withWritten } from "../../../teaching/assignment/correction/stored-part.ts";
import { withDeadlineStamp, withLatestDeadline } from "../../../teaching/assignment/deadline-order.ts";
import { reviseKey } from "../../../teaching/assignment/lineage.ts";
import { findQuestion, isGradable, qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { parseSelectionCondition } from "../../../teaching/lesson/progress/selection.ts";
import { isExpression } from "../../../teaching/lesson/text/expression-syntax.ts";
import { type Correction, correctKey, withDeadline } from "../../../teaching/marking/key-correction.ts";
import { type Backup, backupBytesMax, formatBackup, readBackup } from "../../../teaching/marking/merge/backup.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { renameDurablySync } from "../../files/durable-folder.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { readTextFile } from "../../files/text-file.ts";
import { createPlanCache } from "../lesson-catalog/lesson-catalog.ts";

/** @throws QuorateError */
export const readBackupFile = (path: string, fileName = path): Backup =>
	readBackup(readTextFile(path, { fileName, bytesMax: backupBytesMax, expected: "key" }), fileName);

/** @throws QuorateError */
export const readKeyFile = (path: string, fileName = path): AssignmentKey => readBackupFile(path, fileName).key;

const backupPath = (path: string, number: number): string => `${path.replace(/\.json$/i, "")}.before-${number}.json`;

/** Paths of the key file's backups, oldest first. */
export function listKeyBackups(path: string): readonly string[] {
	const backups: string[] = [];
	while (existsSync(backupPath(path, backups.length + 1))) backups.push(backupPath(path, backups.length + 1));
	return backups;
}

/** Undefined for a missing or damaged file, so that a valid key can replace it. */
function readBackupIfValid(path: string): Backup | undefined {
	try {
		return readBackupFile(path);
	} catch (error) {
		if (error instanceof QuorateError) return undefined;
		throw error;
	}
}

export const readKeyIfValid = (path: string): AssignmentKey | undefined => readBackupIfValid(path)?.key;

/**
 * Keeps the marks that the file has beside its key.
 * @returns the path of the backup; null if the file did not exist or already contained this key
 */
export function saveKey(path: string, key: AssignmentKey): string | null {
	const changes = readBackupIfValid(path)?.changes ?? [];
	const backup = existsSync(path) && !hasKey(path, key) ? backupPath(path, listKeyBackups(path).length + 1) : null;
	if (backup !== null) writeFileSync(backup, readFileSync(path), { flag: "wx", flush: true, mode: privateFileMode });
	replaceFileSync(path, formatBackup({ key, changes }));
	return backup;
}

export const hasKey = (path: string, key: AssignmentKey): boolean =>
	canonicalJson(readKeyIfValid(path) ?? null) === canonicalJson(key);

/** The name of a key in the same folder with a later edition of this assignment. */
export function findLaterKey(path: string, { assignment }: AssignmentKey): string | undefined {
	const isLater = (name: string): boolean => {
		const other = readKeyIfValid(join(dirname(path), name))?.assignment;
		return other?.id === assignment.id && editionOf(other) > editionOf(assignment);
	};
	return readdirSync(dirname(path))
		.filter((name) => /key.*\.json$/i.test(name))
		.toSorted()
		.findLast(isLater);
}

/**
 * Reads a key for correcting it. A key from before format 11 does not record which answers were corrected in it, so
 * they are taken from the first backup of its edition.
 * @throws QuorateError
 */
export function readKeyToCorrect(path: string): AssignmentKey {
	const key = readKeyFile(path);
	if (key.version >= 11) return key;
	const original = listKeyBackups(path)
		.map(readKeyIfValid)
		.find(
			(backup) => backup?.assignment.id === key.assignment.id && backup.assignment.edition === key.assignment.edition,
		);
	const parts = key.parts.map((part, position) =>
		withWritten(part, (index, id) => findQuestion(original?.parts[position]?.cases[index] ?? { steps: [] }, id)),
	);
	return reviseKey({ ...key, parts }, key);
}

/** The last backup, unless it is of an earlier edition: students may have the later one, and need its key. */
export function undoableBackup(path: string): string | undefined {
	const backup = listKeyBackups(path).at(-1);
	const editionIn = (file: string): number | undefined => readKeyIfValid(file)?.assignment.edition;
	return backup !== undefined && editionIn(backup) === editionIn(path) ? backup : undefined;
}

export function restorePreviousKey(path: string): void {
	const backup = undoableBackup(path);
	if (backup === undefined) return;
	const undone = readKeyIfValid(path);
	renameDurablySync(backup, path);
	if (undone?.assignment.rescheduledMs === undefined) return;
	// Students may have the file with the deadline that is taken back.
	const restored = readKeyToCorrect(path);
	const key = reviseKey(withLatestDeadline(restored, [undone]), restored);
	if (key !== restored) replaceFileSync(path, formatBackup({ ...readBackupFile(path), key }));
}

const answerError = (problem: string, advice: string): QuorateError =>
	new QuorateError("usage", problem, { kept: "The key was not changed.", advice });

const notANumberError = (typed: string): QuorateError =>
	answerError(`“${typed}” is not a number`, "Type one without its unit, such as 6 or 0.5.");

/**
 * Checks the syntax of an answer that is an expression about the simulation run, against the last lab that starts
 * before the question.
 */
function checkAnswerSyntax(lesson: Lesson, questionId: string): void {
	const blocks = lesson.steps.flatMap((step) => step.blocks);
	const index = blocks.findIndex(
		(block) => isGradable(block) && qualifiedQuestionId(lesson.id, block.id) === questionId,
	);
	const question = blocks[index];
	if (question?.kind !== "select" && !(question?.kind === "number" && isExpression(question.answer))) return;
	const typed = question.kind === "select" ? question.condition : question.answer;
	const labBlock = blocks.slice(0, index).findLast((block) => "lab" in block && block.kind !== "program");
	if (labBlock === undefined) throw notANumberError(typed);
	const { lab, variant, parameters, commands } = labBlock;
	const plan = createPlanCache()({ lab, variant, parameters, commands, labText: lesson.labs?.[lab] });
	try {
		if (question.kind === "select") parseSelectionCondition(question.condition, plan);
		else parseValue(question.answer, plan);
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		// The grammar's complaint helps only a teacher who has tried to name a value of the run, such as "p99 of visit".
		if (question.kind === "number" && !/^[a-z]\w*[ .]+[a-z]/i.test(typed)) throw notANumberError(typed);
		throw answerError(`“${typed}” cannot be read: ${error.complaint}`, "Write the answer as in a lesson file.");
	}
}

/** The key in the file, with the correction. Writes nothing. @throws QuorateError `usage` */
export function readCorrectedKey(path: string, correction: Correction): AssignmentKey {
	if ("deadline" in correction) {
		const stored = readKeyFile(path);
		if (correction.deadline === (stored.assignment.deadline ?? null)) return stored;
		const former = readKeyToCorrect(path);
		return reviseKey(withDeadlineStamp(withDeadline(former, correction.deadline), Date.now()), former);
	}
	if ("questions" in correction) return correction.questions.reduce(correctKey, readKeyToCorrect(path));
	const key = readKey(JSON.stringify(correctKey(readKeyToCorrect(path), correction)), "The corrected key");
	const lessons = key.parts.flatMap(({ cases, superseded = [], parallel = [] }) => {
		if (correction.earlier === undefined) return cases;
		const earlier = [...superseded, ...parallel].flatMap((version) => version.cases);
		return earlier.map(({ solved }) => ({ ...solved, labs: { ...cases[0]?.labs, ...solved.labs } }));
	});
	if (correction.answer !== undefined) for (const lesson of lessons) checkAnswerSyntax(lesson, correction.question);
	return key;
}

/**
 * @returns the path of the backup; null if the key is unchanged
 * @throws QuorateError `usage`
 */
export const correctKeyFile = (path: string, correction: Correction): string | null =>
	saveKey(path, readCorrectedKey(path, correction));
