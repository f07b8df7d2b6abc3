/** `quorate assignment correct`: shows the answers of a key, or corrects one question or the deadline. */

import { formatDeadline } from "../../../application/assignment/deadline.ts";
import {
	correctKey,
	type KeyCorrection,
	listCorrectableQuestions,
} from "../../../application/marking/key-correction.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { backUp } from "../../assignment/output-files.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { correctKeyFile, readKeyFile } from "../../marking/key-file.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import type { Terminal } from "../terminal.ts";
import { parseDeadlineOption } from "./assignment-command.ts";

export type CorrectFlags = Omit<KeyCorrection, "question"> & { readonly deadline?: string };

function correctDeadline(path: string, deadline: string | null, terminal: Terminal): ExitCode {
	const backup = correctKeyFile(path, { deadline });
	const assignmentFile = `${path.replace(/(\.key)?\.json$/i, "")}.assignment.json`;
	backUp([assignmentFile]);
	replaceFileSync(assignmentFile, `${JSON.stringify(readKeyFile(path).assignment)}\n`);
	terminal.line(`Deadline: ${deadline === null ? "none" : formatDeadline(deadline)}`);
	if (backup !== null) terminal.line(`${path} is corrected; the old key is ${backup}.`);
	terminal.line(
		`Give ${assignmentFile} to your students again; they keep their work. Change the platform's deadline too.`,
	);
	return exitCodes.ok;
}

/** @throws QuorateError `usage` */
export function correctCommand(
	path: string,
	question: string | undefined,
	{ deadline, ...flags }: CorrectFlags,
	terminal: Terminal,
): ExitCode {
	const hasChange = Object.keys(flags).length > 0;
	if (deadline !== undefined && (question !== undefined || hasChange))
		throw new QuorateError("usage", "Correct the deadline and a question with separate commands");
	if (deadline !== undefined) return correctDeadline(path, parseDeadlineOption(deadline, terminal), terminal);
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
