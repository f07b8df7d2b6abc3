/** Finds the command for a name, and refuses a text with anything that this shell lacks before a part of it runs. Pure. */
import { lineLabelOf, parseShell } from "../../../shared/shell/parse.ts";
import {
	allStatementsOf,
	commandsOf,
	literalOf,
	type SimpleCommand,
	type Statement,
	type Word,
} from "../../../shared/shell/tree.ts";
import { describeLookalike } from "../../../shared/shell/words.ts";
import { Call, type CallContext, type UnixCommand } from "./call.ts";
import { findCommand, manualOf } from "./commands/help.ts";
import { fileCommand } from "./commands/script.ts";
import { notFoundStatus, ShellError, shown, unsupported } from "./shell-error.ts";

const syntaxStatus = 2;
/** Stands for a word whose value is not known yet. It is no option. */
const unknownWord = "1";

/** The command that answers `COMMAND --help`. */
function helpFor(command: UnixCommand): UnixCommand {
	const { word, usage, means } = command;
	const start = (): never => unsupported(`${word}: --help cannot run in the background`);
	return { word, usage, means, options: "raw", argumentsMax: 1, start, run: () => manualOf(command) };
}

/** @throws ShellError that ends the line, because bash may have the command */
export function commandFor([name = "", ...words]: readonly string[], commands: readonly UnixCommand[]): UnixCommand {
	if (name.includes("/")) return fileCommand(name);
	if (words[0] === "=" && !commands.some(({ word }) => word === name))
		throw new ShellError(
			"unsupported",
			`${shown(name)}: command not found; set a variable without spaces around =`,
			notFoundStatus,
		);
	try {
		const command = findCommand(name, commands);
		return !command.takesText && words.length === 1 && words[0] === "--help" ? helpFor(command) : command;
	} catch (error) {
		throw error instanceof ShellError ? new ShellError("unsupported", error.message, notFoundStatus) : error;
	}
}

/** @throws ShellError if the command cannot stand there */
export function checkPlace(
	command: UnixCommand,
	place: { readonly isAlone: boolean; readonly isBackground: boolean },
	commands: readonly UnixCommand[],
): void {
	if (command.isAlone && !place.isAlone) unsupported(`${command.word}: this command must be typed alone on its line`);
	if (!place.isBackground || command.start !== undefined) return;
	const programs = commands.filter(({ start }) => start !== undefined).map(({ word }) => word);
	unsupported(`${command.word}: & works only with these programs: ${programs.join(", ")}`);
}

function checkLookalike(word: Word): void {
	const problem = describeLookalike(word);
	if (problem !== null) unsupported(`sh: ${problem}`);
}

function checkCommand({ words }: SimpleCommand, place: Parameters<typeof checkPlace>[1], context: CallContext): void {
	const [first, ...rest] = words;
	if (first === undefined || literalOf(first) === null) return;
	checkLookalike(first);
	const literals = words.map(literalOf);
	const texts = literals.map((text) => text ?? unknownWord);
	const command = commandFor(texts, context.commands);
	if (!command.takesText) rest.forEach(checkLookalike);
	checkPlace(command, place, context.commands);
	const { check: _needsValues, ...withoutCheck } = command;
	try {
		new Call(literals.includes(null) ? withoutCheck : command, texts.slice(1), context);
	} catch (error) {
		// A mistake that fails in bash too ends only its own command, when that runs.
		if (!(error instanceof ShellError && error.code === "refused")) throw error;
	}
}

export function isOneCommand(statements: readonly Statement[]): boolean {
	const [statement, ...others] = statements;
	const [command, ...piped] = statement?.commands ?? [];
	return others.length === 0 && piped.length === 0 && command?.kind === "simple" && command.redirects.length === 0;
}

/**
 * @param script the name of the file that has the text, or null for a typed line
 * @throws ShellError
 */
export function prepare(text: string, script: string | null, context: CallContext): readonly Statement[] {
	const label = script === null ? "" : `${shown(script)}: `;
	const parsed = parseShell(text);
	const hasLines = script !== null || text.trimEnd().includes("\n");
	const remark = script === null ? "\nNothing was run." : "\nNothing of this script was run, nor any command after it.";
	if (parsed.kind !== "script")
		throw new ShellError("unsupported", `${label || "sh: "}${parsed.message}${hasLines ? remark : ""}`, syntaxStatus);
	const { statements } = parsed;
	for (const { commands, isBackground, source } of allStatementsOf(statements)) {
		const isAlone = script === null && isOneCommand(statements) && commands === statements[0]?.commands;
		try {
			for (const command of commands)
				if (command.kind === "simple") checkCommand(command, { isAlone, isBackground }, context);
		} catch (error) {
			if (!(error instanceof ShellError) || (!hasLines && commandsOf(statements).length === commands.length))
				throw error;
			throw new ShellError(
				"unsupported",
				label + lineLabelOf(text, text.indexOf(source)) + error.message + remark,
				error.status,
			);
		}
	}
	return statements;
}
