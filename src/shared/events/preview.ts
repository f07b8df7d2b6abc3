/** One-line, length-bounded previews of plain data, for display only. Pure. */
import { decode, type PlainValue } from "../codec.ts";
import { withoutVersion } from "../shell/file-version.ts";
import { withoutNoPythonMark } from "../shell/no-python-mark.ts";

interface Style {
	readonly depthMax: number;
	readonly entriesMax: number;
	readonly charsMax: number;
	readonly spell: Spelling;
}

/** Replaces control characters with spaces and truncates with an ellipsis. */
export function oneLine(text: string, charsMax: number): string {
	const flat = text.slice(0, charsMax + 1).replace(/\p{Cc}/gu, " ");
	return flat.length <= charsMax ? flat : `${flat.slice(0, charsMax - 1)}…`;
}

/** Like `oneLine`, but with an ellipsis in place of all lines after the first. A host's `noPythonMark` is no line. */
export function firstLine(text: string, charsMax: number): string {
	const [first = "", ...others] = withoutVersion(withoutNoPythonMark(text)).trim().split("\n", 2);
	return oneLine(others.length > 0 ? `${first} …` : first, charsMax);
}

function entriesText(entries: readonly string[], omittedCount: number, open: string, close: string): string {
	return `${open}${entries.join(", ")}${omittedCount > 0 ? `, … ${omittedCount} more` : ""}${close}`;
}

/** How a language writes its constants. */
export type Spelling = (constant: boolean | null) => string;

function formatValue(value: PlainValue, depth: number, style: Style): string {
	const { depthMax, entriesMax, charsMax, spell } = style;
	if (value === null || typeof value === "boolean") return spell(value);
	if (typeof value === "number") return String(value);
	if (typeof value === "string") return JSON.stringify(value.slice(0, charsMax));
	if (value instanceof Uint8Array) return `<${value.length} bytes>`;
	if (depth >= depthMax) return "…";
	if (isList(value)) {
		const entryTexts = value.slice(0, entriesMax).map((item) => formatValue(item, depth + 1, style));
		return entriesText(entryTexts, value.length - entryTexts.length, "[", "]");
	}
	const keys = Object.keys(value);
	const entryTexts = keys
		.slice(0, entriesMax)
		.map((key) => `${oneLine(key, 40)}: ${formatValue(value[key] as PlainValue, depth + 1, style)}`);
	return entriesText(entryTexts, keys.length - entryTexts.length, "{ ", " }");
}

function isList(value: PlainValue): value is readonly PlainValue[] {
	return Array.isArray(value);
}

/** @returns at most `charsMax` characters */
export function preview(value: PlainValue, charsMax = 120, spell: Spelling = String): string {
	return oneLine(formatValue(value, 0, { depthMax: 4, entriesMax: 12, charsMax, spell }), charsMax);
}

/** Like `preview`, within limits that only hostile data reaches. */
export function wholeText(value: PlainValue, spell: Spelling): string {
	const charsMax = 100_000;
	return oneLine(formatValue(value, 0, { depthMax: 50, entriesMax: charsMax, charsMax, spell }), charsMax);
}

/** Decodes untrusted bytes; null if they are empty or invalid. */
export function decodeOrNull(bytes: Uint8Array): PlainValue {
	if (bytes.length === 0) return null;
	try {
		return decode(bytes);
	} catch {
		return null; // the event is still shown, without its damaged body
	}
}
