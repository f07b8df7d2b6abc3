/** The lines of the Unix shell that need something of the window: a file or a dialog. Pure. */
import { isOperator, quote, runsPython, tokensOf, unquote } from "../../../shared/text/unix-tokens.ts";

/** Whether the line is `save FILE`. For any other use of `save`, the shell explains the mistake without a file. */
export function needsFile(line: string): boolean {
	const tokens = tokensOf(line);
	const [word, ...operands] = tokens.map(unquote);
	if (word !== "save" || tokens.some(isOperator)) return false;
	return operands[0] === "--" ? operands.length === 2 : operands.length === 1 && !/^-./.test(operands[0] ?? "");
}

export const isDownloadLine = (line: string): boolean => unquote(tokensOf(line)[0] ?? "") === "download";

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

const startsReader = (line: string): boolean => runsPython(line) && tokensOf(line).at(-1) !== "&";

/**
 * What one Enter sends. A program may read the lines that follow its own, so those are sent as they are, even empty
 * ones. A browser opens only one dialog for each key press, so a second `save` has to wait for the next Enter.
 */
export function planSubmission(draft: string, { isInput }: { readonly isInput: boolean }): Submission {
	// The line end of a pasted text is no further line.
	const typed = draft.replace(/\n$/, "").split("\n");
	const lines: string[] = [];
	let saveIndex: number | null = null;
	let mayBeInput = isInput;
	for (const [index, line] of typed.entries()) {
		if (!mayBeInput && line.trim() === "") continue;
		if (!mayBeInput && needsFile(line)) {
			if (saveIndex !== null) return { lines, saveIndex, rest: typed.slice(index) };
			saveIndex = lines.length;
		}
		lines.push(line);
		mayBeInput ||= startsReader(line);
	}
	return { lines, saveIndex, rest: [] };
}
