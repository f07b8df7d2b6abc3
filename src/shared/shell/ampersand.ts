/** The line as it would run in the foreground. Pure. */
export const withoutAmpersand = (line: string): string =>
	line
		.trim()
		.replace(/(?<![&\\])&$/, "")
		.trimEnd();
