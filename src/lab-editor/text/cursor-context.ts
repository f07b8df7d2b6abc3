/**
 * Finds what is being typed at a cursor. Half-typed YAML is often invalid, so the unfinished key or value is replaced
 * by a marker, whose place the parser then reports. Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { asMap, isRawList } from "../raw-data.ts";
import { lineEnd, lineStart, readTree } from "./yaml-tree.ts";

export interface CursorContext {
	/** The value at the cursor, or the map that gets the key. */
	readonly path: Path;
	/** From the start of the key or value to the cursor, without an opening quotation mark. */
	readonly typed: string;
	/** Both are true for a new list item, which may become a map or a line. */
	readonly mayBeKey: boolean;
	readonly mayBeValue: boolean;
	readonly isBeforeColon: boolean;
	/** Which rules apply to an inserted value; `never` within quotation marks. */
	readonly needsQuotes: "never" | "inBlock" | "inFlow";
	/** The text with the marker, which is readable unless there is an error elsewhere. */
	readonly repairedText: string;
}

const marker = "QuorateCursor";

function findMarker(value: PlainValue, path: Path): { readonly path: Path; readonly isKey: boolean } | undefined {
	if (value === marker) return { path, isKey: false };
	for (const [segment, item] of isRawList(value) ? value.entries() : Object.entries(asMap(value))) {
		const found = segment === marker ? { path, isKey: true } : findMarker(item, [...path, segment]);
		if (found !== undefined) return found;
	}
	return undefined;
}

interface LineState {
	/** The column at which the last key or value starts. */
	readonly start: number;
	/** Brackets that are open at the cursor, innermost first. */
	readonly closers: string;
	readonly quote: string;
	readonly isAfterColon: boolean;
}

/** @returns undefined within a comment */
function scanLine(line: string): LineState | undefined {
	let start = /^\s*(?:-\s+)*/.exec(line)?.[0].length ?? 0;
	let closers = "";
	let quote = "";
	let isAfterColon = false;
	for (let at = start; at < line.length; at++) {
		const character = line[at] as string;
		if (quote !== "") quote = character === quote && line[at - 1] !== "\\" ? "" : quote;
		else if (character === "#" && /^\s?$/.test(line[at - 1] ?? "")) return undefined;
		else if (at === start && /\s/.test(character)) start++;
		else if (at === start && /["']/.test(character)) quote = character;
		else if (at === start && /[[{]/.test(character)) {
			start = at + 1;
			closers = (character === "[" ? "]" : "}") + closers;
			isAfterColon = false;
		} else if (character === ":" && line[at + 1] === " ") {
			start = at + 1;
			isAfterColon = true;
		} else if (character === "," && closers !== "") {
			start = at + 1;
			isAfterColon = false;
		} else if (character === closers[0]) closers = closers.slice(1);
	}
	return { start, closers, quote, isAfterColon };
}

export function findCursorContext(text: string, offset: number): CursorContext | undefined {
	const from = lineStart(text, offset);
	const line = text.slice(from, offset);
	const state = scanLine(line);
	if (state === undefined) return undefined;
	const { start, closers, quote, isAfterColon } = state;
	const isItem = closers === "" ? /-\s+$/.test(line.slice(0, start)) : closers.startsWith("]");
	const isKey = !isAfterColon && !isItem;
	const end = lineEnd(text, offset);
	const head = text.slice(0, from + start) + (isKey ? `${marker}: ` : marker);
	// Prefer the rest of the line, then only the following lines, then only the text before the cursor.
	const restOfFlow = closers === "" ? [] : [text.slice(offset).replace(/^[^,\]}\n]*/, "")];
	const isNewMap = isItem && closers === "" ? [`: ${text.slice(end)}`] : [];
	const candidates = [...restOfFlow, closers + text.slice(end), ...isNewMap, closers].map((tail) => head + tail);
	for (const repairedText of candidates) {
		const found = findMarker(readTree(repairedText)?.data ?? null, []);
		if (found === undefined) continue;
		return {
			path: found.path,
			typed: line.slice(start + quote.length),
			mayBeKey: found.isKey || (isItem && closers === ""),
			mayBeValue: !found.isKey,
			isBeforeColon: /^\w*:/.test(text.slice(offset, end)),
			needsQuotes: quote !== "" ? "never" : closers === "" ? "inBlock" : "inFlow",
			repairedText,
		};
	}
	return undefined;
}
