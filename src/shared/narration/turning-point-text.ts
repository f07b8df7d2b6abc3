/** Lists and quotations as the account of a run writes them. Pure. */

import { joinWithAnd } from "../command/wording.ts";
import { firstLine, oneLine } from "../events/preview.ts";
import { screenText } from "../text/screen-text.ts";
import { formatThousands } from "../units.ts";
import type { TurningPoint } from "./turning-point.ts";

/** A line as the window, the report and the command line show it: `web-3 crashed (user)`. */
export function turningPointText({ text, owner }: Pick<TurningPoint, "text" | "owner">): string {
	return owner === null ? text : `${text} (${owner})`;
}

const listCharsMax = 60;
const abridgedListCharsMax = 30;
const nameCharsMax = 160;

/** `a, b and c`, or for a long list `a, b and 12 more nodes`. */
export function listText(names: readonly string[], pluralNoun = "nodes"): string {
	const shown = names.slice(0, listCharsMax).map((name) => oneLine(name, nameCharsMax));
	const fits = (count: number, charsMax: number): boolean => shown.slice(0, count).join(", ").length <= charsMax;
	if (names.length <= 2 || fits(names.length, listCharsMax)) return joinWithAnd(shown);
	let count = 1;
	while (count < names.length - 2 && fits(count + 1, abridgedListCharsMax)) count++;
	return `${shown.slice(0, count).join(", ")} and ${formatThousands(names.length - count)} more ${pluralNoun}`;
}

const lineSeparator = " / ";

/**
 * All lines of an answer on one line, in quotation marks. One that is too long keeps its beginning and its last line,
 * where a program prints its result or its error, and is followed by the number of its lines.
 */
export function quotedAnswer(answer: string, charsMax: number): string {
	const lines = screenText(answer)
		.split("\n")
		.map((line) => line.trim())
		.filter((line) => line !== "");
	// A line that ends with a colon introduces the next.
	const whole = lines.join(lineSeparator).replaceAll(`:${lineSeparator}`, ": ");
	if (whole.length <= charsMax || lines.length === 1) return `“${oneLine(whole, charsMax)}”`;
	const last = oneLine(lines.at(-1) ?? "", Math.floor(charsMax / 2));
	const beginning = oneLine(whole, charsMax - last.length - lineSeparator.length);
	return `“${beginning}${lineSeparator}${last}” (${formatThousands(lines.length)} lines)`;
}

/** The first line of a text from a user or a program, in quotation marks. */
export function quoted(text: string, charsMax = 100): string {
	return `“${firstLine(text, charsMax)}”`;
}
