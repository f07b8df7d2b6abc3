/**
 * Warns about a table that was read as Windows-1252. A spreadsheet's plain "CSV" has the code page of its computer, and
 * the bytes do not say which one, so only the teacher can tell whether the names are right.
 */
import type { TableFile } from "./tables.ts";

const nonAscii = /\P{ASCII}/u;
/** From the most telling: the letters that Turkish replaces, and those that Central European code pages replace. */
const telltales = [/[ðýþ]/iu, /[^\p{ASCII}áâäçéëíîóôöúüßšž]/iu, nonAscii];
const exampleCharsMax = 60;

/** "Novák" is the same in Windows-1250, so it would suggest that "Dvoøák" is right too. */
function findExample(texts: readonly string[]): string | undefined {
	for (const pattern of telltales) {
		const text = texts.find((candidate) => pattern.test(candidate));
		if (text === undefined) continue;
		const start = text.length <= exampleCharsMax ? 0 : Math.max(0, text.search(pattern) - exampleCharsMax / 2);
		return text.slice(start, start + exampleCharsMax).replaceAll(/\s+/g, " ");
	}
	return undefined;
}

/** @param used the texts that Quorate takes from the table, such as its names; other cells are a worse example */
export function encodingWarnings({ encoding, fileName, table }: TableFile, used: readonly string[]): readonly string[] {
	const example = encoding === "windows-1252" ? (findExample(used) ?? findExample(table.flat())) : undefined;
	if (example === undefined) return [];
	return [
		`${fileName} is not in UTF-8, so Quorate read it as Windows-1252 (Western European). Check the letters in “${example}”. If they are wrong, use Save As in your spreadsheet, select “CSV UTF-8”, and open that file.`,
	];
}
