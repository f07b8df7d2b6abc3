/** Joins words into a POSIX shell command line, quoting them where necessary. Pure. */
export function joinShellWords(words: readonly string[]): string {
	return words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(" ");
}
