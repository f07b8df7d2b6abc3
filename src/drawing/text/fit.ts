/** Fits text in any script into a width, by wrapping it or by cutting it with an ellipsis. Pure. */
import type { Measure } from "./fonts.ts";

const ellipsis = "…";

/** A virama joins the next consonant, and a zero-width joiner the next emoji. */
const joinedCharacter = String.raw`[\u094d\u09cd\u0acd\u0b4d\u0c4d\u0d4d]\p{L}|\u200d\p{Extended_Pictographic}`;
/** Accents, skin tones, the tags of flags, joiners, and the vowels and finals of Thai, Lao and decomposed Korean. */
const extendingCharacter = String.raw`[\p{M}\p{Emoji_Modifier}\u{e0020}-\u{e007f}\u200c\u200d\u0e33\u0eb3\u1160-\u11ff]`;
/** Follows Unicode's annex 29. `Intl.Segmenter` would make a picture depend on the host's version of ICU. */
const grapheme = new RegExp(String.raw`(?:\p{RI}{2}|.)(?:${joinedCharacter}|${extendingCharacter})*`, "gsu");

/** The characters as a reader sees them: a letter with its accents, a flag, or an emoji of several parts. */
export const splitGraphemes = (text: string): readonly string[] => text.match(grapheme) ?? [];

/**
 * Cuts a text with an ellipsis if it is wider than `widthPx`.
 * @param kept the side of the text that remains
 * @returns an empty string if not even one character fits beside the ellipsis
 */
export function truncate(text: string, widthPx: number, measure: Measure, kept: "start" | "end" = "start"): string {
	if (measure(text) <= widthPx) return text;
	const characters = splitGraphemes(text);
	const cutTo = (count: number): string =>
		kept === "start"
			? characters.slice(0, count).join("").trimEnd() + ellipsis
			: ellipsis + characters.slice(-count).join("").trimStart();
	let fittingCount = 0;
	let tooWideCount = characters.length;
	while (tooWideCount - fittingCount > 1) {
		const count = Math.floor((fittingCount + tooWideCount) / 2);
		if (measure(cutTo(count)) <= widthPx) fittingCount = count;
		else tooWideCount = count;
	}
	return fittingCount === 0 ? "" : cutTo(fittingCount);
}

/** After spaces, except between a number and its unit. */
const wordStart = /(?<= )(?![ \p{M}])(?!(?<=\d )(?:[mµ]?s\b|×))/u;
const lineBreak = "\n";

/** Each word keeps the spaces after it. Blank lines are dropped, and `lineBreak` stands between the others. */
function splitWords(text: string): readonly string[] {
	const lines = text.split(lineBreak).map((line) => line.replaceAll("\t", " ").trim());
	return lines
		.filter((line) => line !== "")
		.flatMap((line) => [lineBreak, ...line.split(wordStart)])
		.slice(1);
}

/** The narrowest width at which `wrapWords` breaks no word. */
export function widestWordPx(text: string, measure: Measure): number {
	return splitWords(text).reduce((widestPx, word) => Math.max(widestPx, measure(word.trimEnd())), 0);
}

/**
 * Breaks a text at spaces and line breaks, and inside a word that is wider than a row, as in scripts without spaces.
 * A row is wider than `widthPx` only if it is a single character. A blank text has no rows.
 * @param rowsMax the last row ends with an ellipsis if the text needs more
 */
export function wrapWords(
	text: string,
	widthPx: number,
	measure: Measure,
	rowsMax = Number.POSITIVE_INFINITY,
): readonly string[] {
	const fits = (row: string): boolean => measure(row.trimEnd()) <= widthPx;
	const rows: string[] = [];
	let row = "";
	for (const word of splitWords(text)) {
		for (const piece of fits(word) ? [word] : splitGraphemes(word)) {
			if (piece !== lineBreak && (row === "" || piece === " " || fits(row + piece))) {
				row += piece;
				continue;
			}
			if (rows.length + 1 >= rowsMax) return [...rows, truncate((row + piece).trimEnd() + ellipsis, widthPx, measure)];
			rows.push(row.trimEnd());
			row = piece === lineBreak ? "" : piece;
		}
	}
	return row === "" ? rows : [...rows, row];
}
