/** Reads and writes the right answers of a key as the teacher sees them. Pure. */
import { QuorateError } from "../../../shared/errors.ts";
import { plainLine } from "../text/lesson-text.ts";

export const quote = (markdown: string): string => `“${plainLine(markdown, 100)}”`;

/** One field of a three-way merge: the teacher's correction stays unless the lesson has changed the field. */
export const mergeField = <Block, Field extends keyof Block>(
	field: Field,
	[edited, written, inKey]: readonly [Block, Block, Block],
): Block[Field] => (edited[field] === written[field] ? inKey[field] : edited[field]);

/** The error's `kept` text tells the user which data is unaffected. */
export function rejectCorrection(message: string): never {
	throw new QuorateError("usage", message, { kept: "The key was not changed." });
}

/** Parses 1-based option numbers such as `2, 3` into 0-based indexes. */
export function parseIndexList(answer: string, count: number): readonly number[] {
	const indexes = answer.split(/[\s,;]+/).map((number) => Number(number) - 1);
	const isValid =
		new Set(indexes).size === indexes.length &&
		indexes.every((index) => Number.isInteger(index) && index >= 0 && index < count);
	return isValid ? indexes : rejectCorrection(`Expected different numbers from 1 to ${count}; found "${answer}"`);
}

export function normaliseDecimalComma(typed: string): string {
	if (/^[+-]?[1-9]\d{0,2},\d{3}$/.test(typed))
		rejectCorrection(`"${typed}" is not clear. Write ${typed.replace(",", "")} or ${typed.replace(",", ".")}`);
	return /^[+-]?\d+,\d+$/.test(typed) ? typed.replace(",", ".") : typed;
}
