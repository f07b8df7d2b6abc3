/**
 * Turns a command's output into the plain text that a terminal would show. Pure.
 *
 * @source ECMA-48, sections 5.4 (control sequences), 5.6 (control strings) and 8.3.41 (erase in line)
 */

const controlCharacter = /[^\P{Cc}\t\n]/u;

/** Each sequence may lack its end, because the output is cut or still arrives. */
const escapeSequences = [
	String.raw`\x1b\[[0-?]*[ -/]*[@-~]?`,
	String.raw`\x1b[\]PX^_][^\x07\x1b]*\x07?`,
	String.raw`\x1b[ -/]*[0-~]?`,
];
const unitPattern = new RegExp([...escapeSequences, "."].join("|"), "gsu");

/** A progress bar returns to the start of its line, and overwrites or erases it. */
function overwrite(line: string): string {
	if (!controlCharacter.test(line)) return line;
	const cells: string[] = [];
	let column = 0;
	for (const [unit] of line.matchAll(unitPattern)) {
		if (unit === "\r") column = 0;
		else if (unit === "\b") column = Math.max(0, column - 1);
		else if (unit === "\x1b[K" || unit === "\x1b[0K") cells.length = column;
		else if (unit === "\x1b[2K") cells.fill(" ").splice(column);
		else if (!controlCharacter.test(unit)) cells[column++] = unit;
	}
	return cells.join("");
}

/** Colours and other escape sequences are dropped. Of the control characters, only tabs and line ends remain. */
export function screenText(output: string): string {
	return controlCharacter.test(output) ? output.split("\n").map(overwrite).join("\n") : output;
}

const excerptLimits = { lines: 10, chars: 1_000 } as const;

/** The beginning of a typed text that would fill the screen, with an ellipsis. A shorter text is returned whole. */
export function typedExcerpt(text: string): string {
	const head = text.slice(0, excerptLimits.chars).split("\n", excerptLimits.lines).join("\n");
	return head.length === text.length ? text : `${head.replace(/\p{Surrogate}$/u, "")} …`;
}
