/** The measures that the parts of a state timeline share. An export is 700 units wide, so its text has 8 pt on 180 mm. */
import { estimateWidth, fonts } from "../text/fonts.ts";

export const textPx = 11;
export const windowTextPx = 13;
export const linePx = 13;

/** The width of a text of size `textPx`, or in the window `windowTextPx`. */
export type MeasureText = (text: string, isBold?: boolean) => number;

export const measurePrintText: MeasureText = (text, isBold = false) =>
	estimateWidth(text, textPx, isBold ? fonts.print.bold : fonts.print.regular);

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
