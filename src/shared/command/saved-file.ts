/** Recognises the line with which the Unix shell receives a file of the user's real computer. Pure. */

const savePattern = /^\s*save\s+(?:--\s+)?((?:[^\s'"\\|&;<>]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+)\s*$/s;
const quotedPattern = /\\(.)|'([^']*)'|"((?:[^"\\]|\\.)*)"/gs;

/** `b c.txt` for `save 'docs/b c.txt'`; undefined for any other line. */
export function savedFileName(request: string): string | undefined {
	const path = savePattern
		.exec(request)?.[1]
		?.replace(
			quotedPattern,
			(_, escaped?: string, single?: string, double = "") => escaped ?? single ?? double.replace(/\\([$`"\\])/g, "$1"),
		);
	return path?.split("/").at(-1) || undefined;
}
