/**
 * Splits a line into words as the Unix shell does, and quotes a word for it. Unlike the shell's parser, it accepts a
 * line that is unfinished or wrong. Pure.
 */

/** An operator, or a word whose last quotation mark may still be missing. */
export const tokenPattern = />>?|[|&]|(?:"(?:\\.?|[^"\\])*"?|'[^']*'?|\\.?|[^ \t|>&"'\\])+/gs;

export const tokensOf = (line: string): readonly string[] => line.match(tokenPattern) ?? [];

export const isOperator = (token: string): boolean => /^[|>&]/.test(token);

export function unquote(token: string): string {
	return token.replace(
		/"((?:\\.?|[^"\\])*)"?|'([^']*)'?|\\(.?)/gs,
		(_, inDouble?: string, inSingle?: string, escaped?: string) =>
			inDouble?.replace(/\\(["\\$`])/g, "$1") ?? inSingle ?? escaped ?? "",
	);
}

/** The shell's syntax, and the characters that it refuses because they look like a space, a quote or a dash. */
const needsQuotes = /[\s|<>&;#$*?"'`\\()[{~\p{Cf}\p{Pi}\p{Pf}‚„\u2010-\u2015\u2212]/u;

/** @param isWhole false leaves the quotes open, because the user goes on typing */
export function quote(word: string, { isWhole }: { readonly isWhole: boolean }): string {
	if (!needsQuotes.test(word)) return word;
	const mark = /["$`\\]/.test(word) && !word.includes("'") ? "'" : '"';
	const text = mark === '"' ? word.replace(/["$`\\]/g, "\\$&") : word;
	return `${mark}${text}${isWhole ? mark : ""}`;
}

/** A command with a slash names a program's file. The shell turns a leading `~` into a slash. */
const isPythonCommand = (word: string): boolean => ["python", "python3", "~"].includes(word) || word.includes("/");

/** Also true of a line that the shell would refuse for a mistake. */
export function runsPython(line: string): boolean {
	const tokens = tokensOf(line);
	return tokens.some((token, index) => (index === 0 || tokens[index - 1] === "|") && isPythonCommand(unquote(token)));
}
