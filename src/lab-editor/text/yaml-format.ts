/**
 * Writes values as YAML in the style of the shipped labs. Strings are quoted whenever they could be read as anything
 * else. Pure.
 */

import { parseDocument, type Scalar } from "yaml";
import type { PlainValue } from "../../shared/codec.ts";
import { parserOptions } from "../../shared/lab/source.ts";
import { normaliseText } from "../../shared/text/typed-text.ts";
import { asMap, isRawList, isRawMap } from "../raw-data.ts";

export interface InlineStyle {
	/** Within `{ }` or `[ ]`. */
	readonly isInFlow: boolean;
	/** The style of the value that is replaced. */
	readonly quoting?: Scalar["type"];
}

/** Columns by which nested block collections are indented. */
export interface Indentation {
	readonly map: number;
	readonly list: number;
}

/** Characters that YAML cannot hold literally, or that the compiler would normalise. */
const needsEscape = (text: string): boolean =>
	/[\p{Cc}\p{Cs}\ufffe\uffff]/u.test(text) || normaliseText(text).text !== text;

function doubleQuoted(text: string): string {
	const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
	return JSON.stringify(text).replace(/[^ -~]/gu, (character) =>
		needsEscape(character) ? escaped(character) : character,
	);
}

function canBePlain(text: string, isInFlow: boolean): boolean {
	// YAML 1.1 tools read these words as booleans.
	if (/^(on|off|yes|no)$/i.test(text) || (isInFlow && /[,[\]{}]/.test(text))) return false;
	if (!/^[\p{L}\p{N}$+/-]/u.test(text) || /^-(\s|$)|^---|:(\s|$)|\s#|\s$/.test(text)) return false;
	return (parseDocument(text, parserOptions).contents as Scalar | null)?.value === text;
}

export function formatInline(value: PlainValue, { isInFlow, quoting }: InlineStyle): string {
	const inner = (item: PlainValue): string => formatInline(item, { isInFlow: true });
	if (isRawList(value)) return `[${value.map(inner).join(", ")}]`;
	if (isRawMap(value)) {
		const pairs = Object.entries(value).map(([key, item]) => `${inner(key)}: ${inner(item)}`);
		return pairs.length === 0 ? "{}" : `{ ${pairs.join(", ")} }`;
	}
	if (typeof value !== "string") return String(value);
	if (quoting === "QUOTE_DOUBLE" || needsEscape(value)) return doubleQuoted(value);
	if (quoting === "QUOTE_SINGLE") return `'${value.replaceAll("'", "''")}'`;
	return canBePlain(value, isInFlow) ? value : doubleQuoted(value);
}

/** Lists of names and points stay on one line. Maps, and lists of maps or of lines, get a line per item. */
export function prefersBlock(value: PlainValue): boolean {
	if (isRawList(value)) return value.some((item) => isRawMap(item) || (typeof item === "string" && item.includes(" ")));
	// A member of a group is short, and there may be many.
	if (typeof asMap(value).number === "number") return false;
	const isPoint = (item: PlainValue): boolean => isRawList(item) && item.every((part) => typeof part === "number");
	return !Object.values(asMap(value)).every(isPoint);
}

/** The unindented lines of a value that `prefersBlock`, including the indentation below its key. */
export function nestedLines(value: PlainValue, indentation: Indentation): readonly string[] {
	const indent = " ".repeat(isRawList(value) ? indentation.list : indentation.map);
	return blockLines(value, indentation).map((line) => indent + line);
}

function blockLines(value: PlainValue, indentation: Indentation): readonly string[] {
	if (isRawList(value)) return value.flatMap((item) => itemLines(item, indentation));
	return Object.entries(asMap(value)).flatMap(([key, item]) => pairLines(key, item, indentation));
}

export function pairLines(key: string, value: PlainValue, indentation: Indentation): readonly string[] {
	const head = `${formatInline(key, { isInFlow: true })}:`;
	return prefersBlock(value)
		? [head, ...nestedLines(value, indentation)]
		: [`${head} ${formatInline(value, { isInFlow: false })}`];
}

export function itemLines(value: PlainValue, indentation: Indentation): readonly string[] {
	const lines = prefersBlock(value) ? blockLines(value, indentation) : [formatInline(value, { isInFlow: false })];
	return lines.map((line, index) => (index === 0 ? "- " : "  ") + line);
}
