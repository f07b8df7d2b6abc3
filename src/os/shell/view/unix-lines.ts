/** What Enter sends to the Unix shell, and the lines that need something of the window: a file or a dialog. Pure. */
import { parseShell } from "../../../shared/shell/parse.ts";
import { literalOf } from "../../../shared/shell/tree.ts";
import { quote } from "../../../shared/text/unix-tokens.ts";
import { editorWords } from "./unix-words.ts";

/** The words of a text that is one plain command, with null for a computed word; otherwise none. */
function wordsOfOnlyCommand(text: string): readonly (string | null)[] {
	const parsed = parseShell(text);
	const [statement, ...others] = parsed.kind === "script" ? parsed.statements : [];
	if (statement === undefined || others.length > 0 || statement.isBackground || statement.isTimed) return [];
	const [command, ...piped] = statement.commands;
	const isPlain = command?.kind === "simple" && piped.length === 0 && command.redirects.length === 0;
	return isPlain ? command.words.map(literalOf) : [];
}

/** Whether the line is `save FILE`. For any other use of `save`, the shell explains the mistake without a file. */
export function needsFile(line: string): boolean {
	const [word, ...operands] = wordsOfOnlyCommand(line);
	if (word !== "save") return false;
	return operands[0] === "--" ? operands.length === 2 : operands.length === 1 && !/^-./.test(operands[0] ?? "");
}

export const isDownloadLine = (line: string): boolean => wordsOfOnlyCommand(line)[0] === "download";

export const isEditLine = (line: string): boolean => editorWords.includes(wordsOfOnlyCommand(line)[0] ?? "");

/** The path is absolute, because a `cd` may still wait in the queue. */
const pathWord = (path: string): string => quote(`/${path}`, { isWhole: true });

export const editLine = (path: string): string => `edit ${pathWord(path)}`;

/** Saves the editor's text, unless the file no longer has the version from which the user began. */
export const replaceLine = (path: string, version: string): string => `save ${pathWord(path)} -r ${version}`;

/**
 * The line that saves a file of the real computer under a name that the user can type. macOS stores accents apart from
 * their letters, and puts a narrow space into the names of screenshots.
 */
export function saveLine(fileName: string): string {
	const name = fileName
		.toWellFormed()
		.normalize("NFC")
		.replace(/\p{Z}/gu, " ")
		.replace(/[\p{Cc}/]/gu, "_");
	return `save ${quote(name.startsWith("-") ? `./${name}` : name, { isWhole: true })}`;
}

export interface Submission {
	readonly lines: readonly string[];
	/** The index of the line for which the user must choose a file first; null if there is none. */
	readonly saveIndex: number | null;
	/** What stays at the prompt. */
	readonly rest: readonly string[];
}

const isUnfinished = (text: string): boolean => parseShell(text).kind === "unfinished";

/** The shell runs these only as the one command of a request. */
const standsAlone = (line: string): boolean =>
	/^[ \t]*(save|download|clear|edit|nano|vi)(\s|$)/.test(line) && wordsOfOnlyCommand(line).length > 0;

/** For each, the text before it is parsed once more. */
const loneLinesMax = 50;

/** Gives each line that must stand alone its own request, unless it is part of a here-document, a quote or a loop. */
function splitAtLoneLines(text: string): readonly string[] {
	// Nothing of a text with a mistake may run.
	if (parseShell(text).kind !== "script") return [text];
	const requests: string[] = [];
	let lines: string[] = [];
	let loneCount = 0;
	for (const line of text.split("\n")) {
		if (standsAlone(line) && ++loneCount <= loneLinesMax && !isUnfinished(`${lines.join("\n")}\n`)) {
			requests.push(lines.join("\n"), line);
			lines = [];
		} else lines.push(line);
	}
	return [...requests, lines.join("\n")].filter((request) => request.trim() !== "");
}

/**
 * What Enter sends. A program gets its input line by line, and the shell its commands as a whole. A browser opens only
 * one dialog for each key press, so a second `save` has to wait for the next Enter.
 * @returns null if the text is unfinished, and the terminal has to ask for more
 */
export function planSubmission(typed: string, { isInput }: { readonly isInput: boolean }): Submission | null {
	// The line end of a pasted text is no further line.
	const text = typed.replace(/\n$/, "");
	if (isInput) return { lines: text.split("\n"), saveIndex: null, rest: [] };
	if (isUnfinished(`${typed}\n`)) return null;
	// Only the empty line has ended a text whose last character is a backslash.
	const requests = splitAtLoneLines(typed !== text && isUnfinished(text) ? `${typed}\n` : text);
	const [saveIndex = null, end = requests.length] = requests.flatMap((line, index) => (needsFile(line) ? index : []));
	return { lines: requests.slice(0, end), saveIndex, rest: requests.slice(end) };
}
