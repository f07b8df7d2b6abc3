/** Wraps text that a user has written, in any script, for a drawing. Pure. */

export interface WrapOptions {
	readonly widthPx: number;
	readonly linesMax: number;
	measure(text: string): number;
}

const rightToLeftLetter = /[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]/u;
/** A character with its accents. */
const character = /\P{M}\p{M}*/gu;

/** By its first letter, as `dir="auto"` decides. */
export function isRightToLeft(text: string): boolean {
	return rightToLeftLetter.test(/\p{L}/u.exec(text)?.[0] ?? "");
}

/** Breaks at spaces, and inside a word that is wider than a line, as in scripts without spaces. */
function* breakLines(text: string, { widthPx, measure }: WrapOptions): Generator<string> {
	for (const paragraph of text.split(/\s*\n\s*/)) {
		let line = "";
		for (const [word] of paragraph.matchAll(/\S+\s*/g)) {
			const pieces = measure(word.trimEnd()) <= widthPx ? [word] : (word.match(character) ?? []);
			for (const piece of pieces) {
				if (line !== "" && measure((line + piece).trimEnd()) > widthPx) {
					yield line.trimEnd();
					line = "";
				}
				line += piece;
			}
		}
		yield line.trimEnd();
	}
}

/** A text with too many lines ends with an ellipsis. */
export function wrapUserText(
	text: string,
	options: WrapOptions,
): { readonly lines: readonly string[]; readonly isShortened: boolean } {
	const lines: string[] = [];
	for (const line of breakLines(text, options)) {
		if (lines.length === options.linesMax) return { lines: lines.with(-1, `${lines.at(-1)}…`), isShortened: true };
		lines.push(line);
	}
	return { lines, isShortened: false };
}
