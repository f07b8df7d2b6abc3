/** `quorate assignment`: creates an assignment, prints it for a student, and builds a hand-in without the window. */

import { randomBytes } from "node:crypto";
import { existsSync, mkdtempSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { type AssignmentKey, assignmentLimits } from "../../../teaching/assignment/assignment.ts";
import { describeChanges } from "../../../teaching/assignment/correction/change-text.ts";
import { formatDeadline, parseDeadline } from "../../../teaching/assignment/deadline.ts";
import {
	type HandInHeader,
	handInEditionOf,
	handInFileName,
	studentSchema,
} from "../../../teaching/assignment/hand-in.ts";
import { questionsOf } from "../../../teaching/assignment/questions.ts";
import {
	assignCases,
	describeGroupSize,
	exceedsGroupSize,
	fullNamesIn,
	identityOf,
} from "../../../teaching/assignment/student.ts";
import { lessonIdFor } from "../../../teaching/lesson/lesson-id.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import { acquireFileLock } from "../../database/file-lock.ts";
import { renameDurablySync } from "../../files/durable-folder.ts";
import { requireFolderName } from "../../files/file-type.ts";
import { removeSync } from "../../files/held-file.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { programVersion } from "../../files/program-folder.ts";
import { engineContext } from "../../run/engine-context.ts";
import { AnswerSheet } from "../../teaching/assignment/answer-sheet.ts";
import { openHandIn } from "../../teaching/assignment/hand-in-file.ts";
import { localOffsetMinutes } from "../../teaching/assignment/local-dates.ts";
import {
	type AssignedLesson,
	createSeedTester,
	listLessonWarnings,
	makeAssignment,
	questionsToAssign,
} from "../../teaching/assignment/new-assignment.ts";
import { backUp, makeOutputFolder, writeJson } from "../../teaching/assignment/output-files.ts";
import { saveHandIn } from "../../teaching/assignment/save-hand-in.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import { applyAnswerSheet } from "../../teaching/assignment/work-through.ts";
import { createPlanCache, lessonIds } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { type LanguageFlag, parseLanguage } from "../language-flag.ts";
import { readLessonArgument } from "../library/lesson-argument.ts";
import type { LibraryFlag } from "../library-flag.ts";
import { ownCommand } from "../own-command.ts";
import { Progress } from "../progress.ts";
import type { Terminal } from "../terminal.ts";

export interface NewAssignmentFlags extends LibraryFlag, LanguageFlag {
	readonly title?: string;
	readonly seeds: string;
	readonly groupSize: string;
	readonly deadline?: string;
	readonly solvers: boolean;
	readonly points: readonly string[];
	readonly out: string;
	readonly force?: boolean;
}

/**
 * Parses a lesson argument: `load-balancer`, `./mine/lesson.md`, or either with questions:
 * `load-balancer:spare,balancer`.
 */
function parseLessonArgument(argument: string, flags: LibraryFlag, terminal: Terminal): AssignedLesson {
	const [, name = argument, list = ""] = /^(.+?)(?::([a-z0-9,-]+))?$/.exec(argument) ?? [];
	const isOpen = lessonIds().includes(name);
	const text = readLessonArgument(name, flags, terminal);
	return { text, isOpen, questions: list.split(",").filter((question) => question !== "") };
}

/**
 * A lesson file's id is its folder name. If different files would share an id, each gets a unique id derived from its
 * path.
 */
function withDistinctIds(lessons: readonly AssignedLesson[]): readonly AssignedLesson[] {
	const collides = ({ text, isOpen }: AssignedLesson): boolean =>
		!isOpen &&
		lessons.some((other) => other.text.id === text.id && resolve(other.text.fileName) !== resolve(text.fileName));
	const usedIds = lessons.filter((lesson) => !collides(lesson)).map(({ text }) => text.id);
	return lessons.map((lesson) => {
		if (!collides(lesson)) return lesson;
		const path = resolve(lesson.text.fileName);
		const id = lessonIdFor(basename(basename(path) === "lesson.md" ? dirname(path) : path), usedIds);
		usedIds.push(id);
		return { ...lesson, text: { ...lesson.text, id } };
	});
}

function resolveTitle(lessons: readonly AssignedLesson[], titleOption: string | undefined): string {
	const title =
		titleOption ??
		questionsToAssign(lessons)
			.map((lesson) => lesson.title)
			.join(", ");
	if (title.trim() === "" || title.length > assignmentLimits.titleChars)
		throw new QuorateError("usage", `The title needs 1 to ${assignmentLimits.titleChars} characters`, {
			advice: "Give another one with --title.",
		});
	return title;
}

function parseIntegerOption(option: string, argument: string, max: number): number {
	const number = /^\d{1,9}$/.test(argument) ? Number(argument) : 0;
	if (number < 1 || number > max)
		throw new QuorateError("usage", `"${argument}" is not possible for ${option}; write 1 to ${max}`);
	return number;
}

function parsePointsOption(argument: readonly string[]): AssignmentKey["points"] {
	return Object.fromEntries(
		argument.map((entry) => {
			const [, name = "", points = ""] = /^([^=]+)=(\d{1,3}(?:\.5)?)$/.exec(entry) ?? [];
			if (name === "" || Number(points) > 100)
				throw new QuorateError("usage", `"${entry}" is not possible for --points; write load-balancer/spare=3`);
			return [name, Number(points)];
		}),
	);
}

/** A time without a zone is in this computer's, with the offset of that day. @throws QuorateError `usage` */
export function parseDeadlineOption(argument: string, terminal: Terminal): string | null {
	const deadline = parseDeadline(argument, localOffsetMinutes);
	if (deadline !== null && Date.parse(deadline) < Date.now())
		terminal.note(`quorate: the deadline ${formatDeadline(deadline)} is in the past. Check the date.`);
	return deadline;
}

const slugify = (title: string): string =>
	title
		.normalize("NFC")
		.toLowerCase()
		.replaceAll(/[^\p{L}\p{N}]+/gu, "-")
		.replaceAll(/^-|-$/g, "")
		.slice(0, 60) || "assignment";

/** @throws QuorateError `usage`, `lab-invalid` */
export async function newAssignmentCommand(
	names: readonly string[],
	flags: NewAssignmentFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	requireFolderName(flags.out);
	const lessons = withDistinctIds(names.map((name) => parseLessonArgument(name, flags, terminal)));
	const seeds = parseIntegerOption("--seeds", flags.seeds, 1_000);
	const groupSize = parseIntegerOption("--group-size", flags.groupSize, assignmentLimits.groupSize);
	const deadline = parseDeadlineOption(flags.deadline ?? "none", terminal);
	const language = parseLanguage(flags);
	const title = resolveTitle(lessons, flags.title);
	const [assignmentFile, keyFile] = ["assignment", "key"].map((kind) =>
		join(flags.out, `${slugify(title)}.${kind}.json`),
	) as [string, string];
	const existing = [assignmentFile, keyFile].find((path) => existsSync(path));
	if (existing !== undefined && flags.force !== true)
		throw new QuorateError("usage", `${existing} already exists`, {
			advice: `To correct it, use: ${ownCommand(["assignment", "correct", keyFile, "--lesson", "LESSON"])}\nFor a new assignment, use another title. Or use --force; the old files are kept as backups.`,
		});
	makeOutputFolder(flags.out);
	const pool = new WorkPool();
	const progress = new Progress(terminal, "seeds tested");
	try {
		const key = await makeAssignment(
			{
				title,
				lessons,
				seeds,
				groupSize,
				deadline,
				areSolversOff: !flags.solvers,
				points: parsePointsOption(flags.points),
				languages: language && [language],
			},
			createSeedTester(pool, (done, total) => progress.show(done, total)),
		);
		progress.end();
		for (const warning of listLessonWarnings(lessons, { namesFiles: true })) terminal.note(warning);
		const backups = backUp([keyFile, assignmentFile]);
		// The key comes first: an assignment without its key could not be marked.
		await writeJson(keyFile, key, { mode: privateFileMode });
		await writeJson(assignmentFile, key.assignment);
		const questions = key.parts.flatMap(({ cases }) => questionsOf(cases[0] ?? { steps: [] }));
		terminal.line(
			`${title}: ${pluraliseUngrouped(questions.length, "question")}, ${pluraliseUngrouped(seeds, "different run")}`,
		);
		if (deadline !== null) terminal.line(`Deadline: ${formatDeadline(deadline)}`);
		if (!flags.solvers)
			terminal.line("Turned off for students: Find a failure, Measure, sweeps and the search for causes");
		if (key.assignment.isSearchOff) terminal.line("Turned off for students: Find a failure, which could solve a task");
		terminal.line(`  ${assignmentFile}  for students; it has no answers`);
		terminal.line(`  ${keyFile}  your key; keep it`);
		if (backups.length > 0)
			terminal.note(
				`quorate: this is a new assignment. Hand-ins for the old one need the old key. Kept: ${backups.join(", ")}`,
			);
		const builtInTitles = key.parts.filter(({ isOpen }) => isOpen).map(({ cases }) => cases[0]?.title);
		if (builtInTitles.length > 0)
			terminal.note(
				`quorate: for practice only, because everybody can read the answers in Quorate: ${builtInTitles.join(", ")}`,
			);
		return exitCodes.ok;
	} finally {
		progress.end();
		await pool.close();
	}
}

export interface WorkFlags {
	readonly name: string;
	readonly number: string;
	readonly answers?: string;
	readonly out?: string;
}

/**
 * Prints the assignment with the answers so far; with `--out`, writes the hand-in instead.
 * @throws QuorateError `usage`
 */
export function workCommand(path: string, { name, number, answers, out }: WorkFlags, terminal: Terminal): ExitCode {
	requireFolderName(out);
	const assignment = readAssignmentFile({ path });
	const student = studentSchema.safeParse({ name: name.trim(), number: number.trim() });
	if (!student.success) throw new QuorateError("usage", "Expected your name after --name");
	const { groupSize } = assignment;
	if (groupSize !== undefined && exceedsGroupSize(student.data, groupSize))
		throw new QuorateError("usage", "Too many names after --name", { advice: describeGroupSize(groupSize) });
	if (groupSize === 1 && fullNamesIn(name).length > 1)
		terminal.note(`quorate: ${describeGroupSize(groupSize)} "${student.data.name}" counts as one name.`);
	const sheet = answers === undefined ? AnswerSheet.empty : AnswerSheet.read(answers);
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	const print = (text: string): void => {
		if (out === undefined) terminal.line(text);
	};
	if (assignment.deadline !== undefined) terminal.line(`Deadline: ${formatDeadline(assignment.deadline)}`);
	for (const { edition, sentences } of describeChanges(assignment))
		for (const sentence of sentences) print(`Edition ${edition}: ${sentence}`);
	const { lessons, missing, unsolved, failedTests } = applyAnswerSheet({
		cases: assignCases(assignment, student.data),
		sheet,
		simulator,
		print,
	});
	sheet.rejectUnknownQuestions();
	if (unsolved.length > 0) terminal.note(`quorate: the goal is not reached: ${unsolved.join(", ")}`);
	for (const failedTest of failedTests) terminal.note(`quorate: ${failedTest}`);
	if (out === undefined) return exitCodes.ok;
	const header = {
		assignment: assignment.id,
		...handInEditionOf(assignment),
		title: assignment.title,
		quorate: programVersion(),
		student: student.data,
		work: randomBytes(8).toString("hex"),
	};
	const target = join(out, handInFileName(header));
	makeOutputFolder(out);
	const work = existsSync(target) ? existingWorkId(target, header) : header.work;
	const staging = mkdtempSync(join(out, ".hand-in-"));
	try {
		const staged = join(staging, "partial");
		const counts = saveHandIn(
			staged,
			{ header: { ...header, work }, lessons, attachments: [], nowMs: Date.now() },
			simulator,
		);
		const backup = replaceHandIn({ staged, target });
		terminal.line(
			`${target}: ${pluraliseUngrouped(counts.answers, "answer")}, ${pluraliseUngrouped(counts.runs, "run")}`,
		);
		if (backup !== undefined) terminal.note(`quorate: your earlier hand-in is now ${backup}`);
	} finally {
		removeSync(staging, { recursive: true });
	}
	if (missing.length > 0) terminal.note(`quorate: without an answer: ${missing.join(", ")}`);
	return exitCodes.ok;
}

/**
 * The work id of the hand-in that is about to be replaced.
 * @throws QuorateError `usage` if the file is anything else
 */
function existingWorkId(path: string, { assignment, student }: HandInHeader): string {
	const { session, handIn } = openHandIn(path);
	session?.close();
	if (handIn?.assignment === assignment && identityOf(handIn.student) === identityOf(student)) return handIn.work;
	throw new QuorateError("usage", `${path} already exists, and is not your hand-in for this assignment`, {
		kept: "It was not changed.",
		advice: "Move it, or give another folder after --out.",
	});
}

/** @returns the backup of an earlier hand-in @throws QuorateError `session-locked` if that is being written */
function replaceHandIn({ staged, target }: { readonly staged: string; readonly target: string }): string | undefined {
	const lock = existsSync(target) ? acquireFileLock(target) : null;
	try {
		const [backup] = backUp([target]);
		renameDurablySync(staged, target);
		return backup;
	} finally {
		lock?.release();
	}
}
