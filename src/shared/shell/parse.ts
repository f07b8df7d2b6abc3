/**
 * Parses a line or a script of the Unix shell. `unbash` reads all of bash, so each construct is either in our tree or
 * refused by name, and never taken for plain text. Pure.
 */
import { formatThousands } from "../units.ts";
import { SyntaxProblem } from "./problem.ts";
import { readStatements } from "./statements.ts";
import type { Statement } from "./tree.ts";

/** Room for a here-document with a program of 128 KB, and for the commands around it. */
export const shellTextLengthMax = 140_000;

/** The parser reads the text again for each level of them. */
const substitutionsMax = 200;

export type ParsedShell =
	| { readonly kind: "script"; readonly statements: readonly Statement[] }
	/** `unfinished`: more lines could complete it. In a text of several lines, the message begins with the line's number. */
	| { readonly kind: "unfinished" | "refused"; readonly message: string };

export function lineLabelOf(text: string, at: number): string {
	return text.trimEnd().includes("\n") ? `line ${text.slice(0, at).split("\n").length}: ` : "";
}

function endsWithContinuation(source: string): boolean {
	const [backslashes = ""] = /(?<!\\)\\+\n$/.exec(source) ?? [];
	if (backslashes === "" || backslashes.length % 2 === 1) return false;
	// In a comment, the backslash means nothing, and a next line would be a statement of its own.
	return readStatements(`${source}x\n`).at(-1)?.source !== "x" || !source.includes("#");
}

export function parseShell(text: string): ParsedShell {
	if (text.length > shellTextLengthMax)
		return {
			kind: "refused",
			message: `the text is too long; the maximum is ${formatThousands(shellTextLengthMax)} characters`,
		};
	const source = text.endsWith("\n") ? text : `${text}\n`;
	try {
		const control = source.search(/[^\P{Cc}\t\n]/u);
		if (control >= 0) throw new SyntaxProblem("refused", control, "the line contains a control character");
		if (source.split("$(").length - 1 > substitutionsMax)
			return { kind: "refused", message: `the text has too many $(; the maximum is ${substitutionsMax}` };
		const statements = readStatements(source);
		if (endsWithContinuation(source)) throw new SyntaxProblem("unfinished", text.length - 1, "a line must follow \\");
		return { kind: "script", statements };
	} catch (error) {
		if (!(error instanceof SyntaxProblem)) throw error;
		return { kind: error.kind, message: lineLabelOf(text, error.at) + error.message };
	}
}
