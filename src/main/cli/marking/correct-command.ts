/** `quorate assignment correct`: shows the answers of a key, or corrects one question, the deadline or whole lessons. */

import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { editionOf } from "../../../teaching/assignment/assignment.ts";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import {
	type CorrectableQuestion,
	describeVersion,
	type EarlierVersion,
	listCorrectableQuestions,
	type QuestionCase,
} from "../../../teaching/marking/correctable-questions.ts";
import { correctKey, type KeyCorrection } from "../../../teaching/marking/key-correction.ts";
import { correctKeyFile, readKeyFile } from "../../teaching/marking/key-file.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import type { Terminal } from "../terminal.ts";
import { parseDeadlineOption } from "./assignment-command.ts";
import { correctLessonsCommand, type LessonCorrectionFlags, writeStudentsFile } from "./correct-lessons.ts";
import { backupCommand, type JoinFlags, joinCommand, undoJoinCommand } from "./join-command.ts";
import { withLibraryKey } from "./library-key.ts";

export type CorrectFlags = Omit<KeyCorrection, "question" | "decision"> &
	LessonCorrectionFlags &
	JoinFlags & { readonly deadline?: string };

function correctDeadline(
	path: string,
	{ deadline: argument = "", ...flags }: CorrectFlags,
	terminal: Terminal,
): ExitCode {
	const deadline = parseDeadlineOption(argument, terminal);
	const backup = correctKeyFile(path, { deadline });
	const assignmentFile = writeStudentsFile(path, flags);
	terminal.line(`Deadline: ${deadline === null ? "none" : formatDeadline(deadline)}`);
	if (backup !== null) terminal.line(`${path} is corrected; the old key is ${backup}.`);
	terminal.line(
		`Give ${assignmentFile} to your students again; they keep their work. Change the platform's deadline too.`,
	);
	return exitCodes.ok;
}

function printCases(
	cases: readonly QuestionCase[],
	{ indent, withPremise }: { readonly indent: string; readonly withPremise: boolean },
	terminal: Terminal,
): void {
	for (const [index, { premise, text, options, answer, answerInWords, tolerance }] of cases.entries()) {
		if (withPremise) terminal.line(`${indent}above it: ${premise.replaceAll("\n", " / ")}`);
		terminal.line(`${indent}${cases.length > 1 ? `case ${index + 1}: ` : ""}${text.replaceAll("\n", " ")}`);
		for (const [position, option] of options.entries()) terminal.line(`${indent}  ${position + 1}. ${option}`);
		const details = options.length > 0 ? ` (${answerInWords})` : tolerance === null ? "" : `, tolerance: ${tolerance}`;
		if (answer !== null) terminal.line(`${indent}  answer: ${answer}${details}`);
	}
}

function describeDecision({ decision, hasOwnAnswer }: EarlierVersion): string {
	const marking = hasOwnAnswer ? "marked with its own answer" : "marked with the later answer";
	if (decision === "undecided") return `${marking} until you say --key-was-wrong or --new-question`;
	return `${decision === "wrongKey" ? "the key was wrong" : "another question"}, so ${marking}`;
}

function printQuestion({ name, points, hasFullPoints, cases, earlier }: CorrectableQuestion, terminal: Terminal): void {
	terminal.line(
		`${terminal.style(name, "bold")}: ${pluraliseUngrouped(points, "point")}${hasFullPoints ? " for everybody" : ""}`,
	);
	const withPremise = earlier.some((version) => version.cases[0]?.premise !== cases[0]?.premise);
	printCases(cases, { indent: "  ", withPremise }, terminal);
	for (const [index, version] of earlier.entries()) {
		terminal.line(`  earlier version ${index + 1}, ${describeVersion(version)}: ${describeDecision(version)}`);
		if (version.decision !== "wrongKey") printCases(version.cases, { indent: "    ", withPremise }, terminal);
	}
}

/** The question can follow the key, or the option that decides on it. */
function readDecision(
	question: string | undefined,
	{ keyWasWrong, newQuestion }: LessonCorrectionFlags,
): Partial<Pick<KeyCorrection, "question" | "decision">> {
	if (keyWasWrong !== undefined && newQuestion !== undefined)
		throw new QuorateError("usage", "Give either --key-was-wrong or --new-question");
	const named = keyWasWrong ?? newQuestion;
	const [name, other] = new Set([
		...(question === undefined ? [] : [question]),
		...(named === true ? [] : (named ?? [])),
	]);
	if (other !== undefined) throw new QuorateError("usage", "Correct one question at a time, unless you give --lesson");
	const decision = keyWasWrong === undefined ? "newQuestion" : "wrongKey";
	return { ...(name !== undefined && { question: name }), ...(named !== undefined && { decision }) };
}

function correctQuestion(
	path: string,
	correction: Partial<KeyCorrection>,
	flags: LibraryFlag,
	terminal: Terminal,
): ExitCode {
	const { question, ...changes } = correction;
	const hasChange = Object.keys(changes).length > 0;
	if (question === undefined && hasChange)
		throw new QuorateError("usage", "Expected the question to correct, such as load-balancer/spare");
	const former = readKeyFile(path);
	// Without a change, this only checks that the question exists.
	if (question !== undefined && !hasChange) correctKey(former, { question });
	const backup = question === undefined || !hasChange ? null : correctKeyFile(path, { ...changes, question });
	const key = readKeyFile(path);
	for (const listed of listCorrectableQuestions(key))
		if (listed.name === (question ?? listed.name)) printQuestion(listed, terminal);
	if (backup !== null)
		terminal.line(`${path} is corrected; the old key is ${backup}. Mark again to see whose points change.`);
	else if (hasChange) terminal.line(`${path} already has these values.`);
	if (editionOf(key.assignment) > editionOf(former.assignment))
		terminal.line(
			`Give ${writeStudentsFile(path, flags)} to your students. It is edition ${editionOf(key.assignment)}, and asks the question again.`,
		);
	return exitCodes.ok;
}

/** @throws QuorateError `usage` */
export async function correctCommand(
	path: string,
	question: string | undefined,
	allFlags: CorrectFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	const {
		deadline,
		join,
		take,
		undoJoin,
		backup,
		library: _,
		lesson,
		title,
		add,
		withdraw,
		same,
		yes: __,
		keyWasWrong,
		newQuestion,
		...flags
	} = allFlags;
	const decides = lesson === undefined && (keyWasWrong ?? newQuestion) !== undefined;
	const correctsQuestion = question !== undefined || Object.keys(flags).length > 0 || decides;
	const correctsLessons = [lesson, title, add, withdraw, same].some((flag) => flag !== undefined);
	const exchanges = [join, undoJoin, backup].filter((flag) => flag !== undefined);
	if (exchanges.length > 1) throw new QuorateError("usage", "Give only one of --join, --undo-join and --backup");
	if (exchanges.length > 0 && (correctsQuestion || correctsLessons || deadline !== undefined))
		throw new QuorateError("usage", "Join or save the key with one command, and correct it with another");
	if (take !== undefined && join === undefined) throw new QuorateError("usage", "Expected the file too, after --join");
	if (deadline !== undefined && correctsQuestion)
		throw new QuorateError("usage", "Correct the deadline and a question with separate commands");
	if (correctsLessons && (correctsQuestion || deadline !== undefined))
		throw new QuorateError(
			"usage",
			"Correct lessons with one command, and the deadline or a question's points with another",
		);
	if (lesson === undefined && (add ?? withdraw ?? same) !== undefined)
		throw new QuorateError("usage", "Expected the lesson too, after --lesson");
	const correct = (): ExitCode | Promise<ExitCode> => {
		if (join !== undefined) return joinCommand(path, allFlags, terminal);
		if (undoJoin !== undefined) return undoJoinCommand(path, terminal);
		if (backup !== undefined) return backupCommand(path, backup, terminal);
		if (correctsLessons) return correctLessonsCommand(path, allFlags, terminal);
		if (deadline !== undefined) return correctDeadline(path, allFlags, terminal);
		return correctQuestion(path, { ...flags, ...readDecision(question, allFlags) }, allFlags, terminal);
	};
	return withLibraryKey(
		{ path, library: libraryOf(allFlags), terminal, isMerge: (join ?? undoJoin) !== undefined },
		correct,
	);
}
