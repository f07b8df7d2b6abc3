/** `quorate assignment correct`: shows the answers of a key, or corrects one question, the deadline or whole lessons. */

import { formatDeadline } from "../../../application/assignment/deadline.ts";
import {
	correctKey,
	type KeyCorrection,
	listCorrectableQuestions,
} from "../../../application/marking/key-correction.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { correctKeyFile, readKeyFile } from "../../marking/key-file.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import type { Terminal } from "../terminal.ts";
import { parseDeadlineOption } from "./assignment-command.ts";
import { correctLessonsCommand, type LessonCorrectionFlags, writeStudentsFile } from "./correct-lessons.ts";

export type CorrectFlags = Omit<KeyCorrection, "question"> & LessonCorrectionFlags & { readonly deadline?: string };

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

/** @throws QuorateError `usage` */
export async function correctCommand(
	path: string,
	question: string | undefined,
	allFlags: CorrectFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	const { deadline, library: _, lesson, title, add, withdraw, same, yes: __, ...flags } = allFlags;
	const hasChange = Object.keys(flags).length > 0;
	const correctsQuestion = question !== undefined || hasChange;
	const correctsLessons = [lesson, title, add, withdraw, same].some((flag) => flag !== undefined);
	if (deadline !== undefined && correctsQuestion)
		throw new QuorateError("usage", "Correct the deadline and a question with separate commands");
	if (correctsLessons && (correctsQuestion || deadline !== undefined))
		throw new QuorateError(
			"usage",
			"Correct lessons with one command, and the deadline or a question's points with another",
		);
	if (lesson === undefined && (add ?? withdraw ?? same) !== undefined)
		throw new QuorateError("usage", "Expected the lesson too, after --lesson");
	if (correctsLessons) return correctLessonsCommand(path, allFlags, terminal);
	if (deadline !== undefined) return correctDeadline(path, allFlags, terminal);
	if (question === undefined && hasChange)
		throw new QuorateError("usage", "Expected the question to correct, such as load-balancer/spare");
	// Without a change, this only checks that the question exists.
	if (question !== undefined && !hasChange) correctKey(readKeyFile(path), { question });
	const backup = question === undefined || !hasChange ? null : correctKeyFile(path, { ...flags, question });
	for (const { name, points, cases } of listCorrectableQuestions(readKeyFile(path)).filter(
		(entry) => entry.name === (question ?? entry.name),
	)) {
		terminal.line(`${terminal.style(name, "bold")}: ${pluraliseUngrouped(points, "point")}`);
		for (const [index, { text, options, answer, tolerance }] of cases.entries()) {
			terminal.line(`  ${cases.length > 1 ? `case ${index + 1}: ` : ""}${text.replaceAll("\n", " ")}`);
			for (const [position, option] of options.entries()) terminal.line(`    ${position + 1}. ${option}`);
			if (answer !== null)
				terminal.line(`    answer: ${answer}${tolerance === null ? "" : `, tolerance: ${tolerance}`}`);
		}
	}
	if (backup !== null)
		terminal.line(`${path} is corrected; the old key is ${backup}. Mark again to see whose points change.`);
	else if (hasChange) terminal.line(`${path} already has these values.`);
	return exitCodes.ok;
}
