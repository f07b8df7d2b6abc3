/**
 * Parses a line that a user typed: command, arguments, quotes, options. Returns a message if the line has a mistake.
 * Pure.
 */
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { splitWords, type Token } from "../../../shared/text/terminal-words.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Command, Option, Options } from "./command.ts";

export type Parsed =
	| { readonly ok: true; readonly word: Command; readonly given: readonly string[]; readonly options: Options }
	| { readonly ok: false; readonly why: string };

const lineLengthMax = 4_096;
export const nameLengthMax = 255;
const shownMax = 40;

function isPrintable(character: string): boolean {
	const code = character.charCodeAt(0);
	return code >= 0x20 && code !== 0x7f;
}

/** @returns what is wrong with a file's name, or null */
export function findNameProblem(name: string, folders: boolean): string | null {
	if (name === "") return "the name of the file is empty";
	if (name.length > nameLengthMax) return `the name has ${name.length} characters; the maximum is ${nameLengthMax}`;
	if (!folders && name.includes("/")) return "this lab has no folders: a name must not contain a slash";
	return [...name].every(isPrintable) ? null : "the name contains a control character";
}

/** @param words in the order of `help` */
export function parseLine(line: string, words: readonly Command[]): Parsed {
	const refuse = (why: string): Parsed => ({ ok: false, why });
	if (line.length > lineLengthMax)
		return refuse(`the line is too long: the maximum is ${formatThousands(lineLengthMax)} characters`);
	const tokens = splitWords(line);
	if (tokens === undefined) return refuse("a closing quotation mark is missing");
	const [first, ...rest] = tokens;
	if (first === undefined) return refuse("type help to list the commands");
	const word = words.find((candidate) => candidate.word === first.text);
	if (word === undefined) {
		const shown = first.text.slice(0, shownMax);
		const known = words.map((candidate) => candidate.word);
		return refuse(`unknown command "${shown}"${suggestionHint(shown, known)}`);
	}
	const taken = takeOptions(rest, word);
	if (typeof taken === "string") return refuse(taken);
	if (taken.given.length > word.argumentsMax)
		return refuse(`too many arguments for ${word.word}; put a name with spaces in quotes`);
	return { ok: true, word, ...taken };
}

/**
 * Separates options such as `--copies 3` and `--copies=3` from the arguments.
 * @returns an error text if they are invalid
 */
function takeOptions(
	tokens: readonly Token[],
	{ word, options = [] }: Command,
): { readonly given: string[]; readonly options: Options } | string {
	const given: string[] = [];
	const found = new Map<string, string>();
	for (let at = 0; at < tokens.length; at++) {
		const { text, isQuoted } = tokens[at] as Token;
		if (isQuoted || !text.startsWith("--")) {
			given.push(text);
			continue;
		}
		const [, name = "", value] = /^--([^=]*)(?:=(.*))?$/.exec(text) ?? [];
		const option = options.find((candidate) => candidate.name === name);
		if (option === undefined) return unknownOptionMessage(word, name, options);
		const follows = value ?? tokens[++at]?.text;
		if (follows === undefined || follows === "") return `--${name} needs a value: --${name} ${option.value}`;
		if (found.has(name)) return `--${name} is given twice`;
		found.set(name, follows);
	}
	return { given, options: found };
}

function unknownOptionMessage(word: string, name: string, options: readonly Option[]): string {
	const shown = `--${name.slice(0, shownMax)}`;
	if (options.length === 0) return `${word} has no options; put a name that begins with -- in quotes`;
	return `${word} has no option ${shown}${suggestionHint(
		shown,
		options.map((option) => `--${option.name}`),
	)}`;
}

/** `save FILE [SIZE] [--copies N] [--layout LAYOUT]` */
function usageOf({ word, usage, options = [] }: Command): string {
	return [word, usage, ...options.map(({ name, value }) => `[--${name} ${value}]`)]
		.filter((part) => part !== "")
		.join(" ");
}

export function helpText(words: readonly Command[]): string {
	const lines = words.map((word) => [usageOf(word), word.means] as const);
	const width = Math.max(...lines.map(([left]) => left.length));
	return lines.map(([left, means]) => `${left.padEnd(width + 3)}${means}`).join("\n");
}

/** The help for one command, with all its options. */
export function helpOf(word: Command): string {
	return [
		`${usageOf(word)}: ${word.means}`,
		...(word.options ?? []).map(({ name, value, means }) => `  --${name} ${value}: ${means}`),
	].join("\n");
}
