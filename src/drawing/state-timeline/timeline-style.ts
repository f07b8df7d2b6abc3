/** The measures that the parts of a state timeline share. An export is 700 units wide, so its text has 8 pt on 180 mm. */

export const textPx = 11;
export const linePx = 13;

/** The width of a text of size `textPx`. */
export type MeasureText = (text: string, isBold?: boolean) => number;

/** The spaces that do not stand between a number and its unit. */
const breaks = /(?<!\d) | (?![mµ]?s\b|×)/;

/** A row is wider than `widthPx` only if it is a single word. */
export function wrapWords(text: string, widthPx: number, measure: MeasureText): readonly string[] {
	const rows: string[] = [];
	for (const word of text.split(breaks)) {
		const longer = `${rows.at(-1)} ${word}`;
		if (rows.length > 0 && measure(longer) <= widthPx) rows[rows.length - 1] = longer;
		else rows.push(word);
	}
	return rows;
}

/** Cuts a text with an ellipsis, if it is wider than `widthPx`. */
export function truncate(text: string, widthPx: number, measure: MeasureText): string {
	const fullPx = measure(text);
	if (fullPx <= widthPx) return text;
	const characters = [...text];
	for (let count = Math.ceil((characters.length * widthPx) / fullPx); count > 0; count--) {
		const shortened = `${characters.slice(0, count).join("").trimEnd()}…`;
		if (measure(shortened) <= widthPx) return shortened;
	}
	return "";
}

/** The most even split into two rows, after a clause if the text has several. A single word stays one row. */
export function splitInTwo(text: string, measure: MeasureText): readonly string[] {
	const separator = [" / ", ", ", ": "].find((each) => text.includes(each)) ?? " ";
	const ending = separator === ", " ? "" : separator.trimEnd();
	const parts = text.split(separator);
	const splits = parts
		.slice(1)
		.map((_, i) => [parts.slice(0, i + 1).join(separator) + ending, parts.slice(i + 1).join(separator)]);
	return splits.reduce((best, rows) => (widestPx(rows, measure) < widestPx(best, measure) ? rows : best), [text]);
}

export const widestPx = (rows: readonly string[], measure: MeasureText): number =>
	Math.max(...rows.map((row) => measure(row)));
