/** Hints for common YAML syntax errors. Independent of the lab format. Pure. */
import { isScalar, isSeq, type Node } from "yaml";
import { findTypo, type Typo } from "../text/typed-text.ts";

/** The line that contains an offset, and its start. */
function lineAt(text: string, offset: number): { readonly line: string; readonly start: number } {
	const start = offset === 0 ? 0 : text.lastIndexOf("\n", offset - 1) + 1;
	const end = text.indexOf("\n", start);
	return { line: text.slice(start, end < 0 ? undefined : end), start };
}

/** Hints by pattern of the offending line; the first match wins. */
const adviceByPattern: readonly (readonly [line: RegExp, advice: string])[] = [
	[/^\s*```/, "remove this line; it is not part of the lab file"],
	[/^\s*\*\s/, "type - instead of *"],
	[/[[,:]\s*\*/, "put quotes around a name that begins with *"],
	[/^\s*-[A-Za-z{]/, "type a space after the -"],
	[/^[\s-]*[\w-]+:[^\s]/, "type a space after the colon"],
	[/^[\s-]*[\w-]+\s*=/, "type a colon and a space instead of ="],
	[/^[\s-]*[\w-]+: [^"'{[#]*: /, "put quotes around a text that has a colon and a space in it"],
	[/^\s+\S/, "keys of the same level must start in the same column"],
];

/** Suffix for a parse error at `offset`, such as ` (type a space after the colon)`, or empty. */
export function yamlAdvice(text: string, offset: number): string {
	const isInWord = text[offset] === "{" && offset > 0 && !/\s/.test(text[offset - 1] as string);
	if (isInWord) return " (within { } or [ ], put quotes around a text that has braces in it)";
	const { line } = lineAt(text, offset);
	const advice = adviceByPattern.find(([pattern]) => pattern.test(line))?.[1];
	return advice === undefined ? "" : ` (${advice})`;
}

/** Characters that are mistaken for YAML syntax: tabs, typographic dashes and quotes, full-width punctuation. */
const lookAlikePattern =
	/^ *(?<tab>\t)|^\s*(?<dash>[‒–—―•·◦▪‣●○])\s|(?:^|[:,{[-])\s*(?<quote>[“”„«‘’‚])|(?<wide>[：，｛｝［］])/u;

/** Finds a look-alike character in the line of a parse error. */
export function findTypoInLine(text: string, offset: number): Typo | undefined {
	const { line, start } = lineAt(text, offset);
	const match = lookAlikePattern.exec(line);
	const groups = match?.groups;
	if (match === null || groups === undefined) return undefined;
	if (groups.tab !== undefined) return { at: start + line.indexOf("\t"), message: "tab found; type spaces instead" };
	const character = (groups.dash ?? groups.quote ?? groups.wide) as string;
	const typo = findTypo(character);
	return typo && { at: start + line.indexOf(character, match.index), message: typo.message };
}

/**
 * Detects a decimal comma in a flow map, where `rate: 0,5` parses as a rate of 0 and a key `5`.
 * @param offset start of that key
 */
export function findDecimalComma(text: string, offset: number): Typo | undefined {
	const digitsBefore = /\d+,$/.exec(text.slice(Math.max(0, offset - 20), offset))?.[0];
	const digitsAfter = /^\d[\d,]*/.exec(text.slice(offset, offset + 20))?.[0];
	if (digitsBefore === undefined || digitsAfter === undefined) return undefined;
	const typo = findTypo(digitsBefore + digitsAfter);
	return typo && { at: offset - 1, message: typo.message };
}

/** Longer lists are not searched, because every item can have a problem. */
const searchedItemsMax = 100;

/**
 * Detects a comma between digits in a flow list, where `[0,5]` is two items.
 * @param rejected the list, or one of its items; then the comma must be next to that item
 */
export function findCommaInList(text: string, list: Node | null, rejected: Node | null): Typo | undefined {
	if (!isSeq(list) || list.flow !== true) return undefined;
	for (const [index, item] of list.items.slice(0, searchedItemsMax).entries()) {
		if (!isScalar(item) || !item.range || ![list, item, list.items[index + 1]].includes(rejected)) continue;
		const at = item.range[1];
		const whole = /\d+$/.exec(text.slice(Math.max(0, at - 20), at))?.[0];
		const fraction = /^,(\d+)/.exec(text.slice(at, at + 20))?.[1];
		if (whole !== undefined && fraction !== undefined)
			return { at, message: `within [ ] a comma separates values; for one number type ${whole}.${fraction}` };
	}
	return undefined;
}
