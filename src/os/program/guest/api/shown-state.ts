/**
 * `node.show`. The service asks for the state in a copy of the sandbox, so the program's function cannot affect the
 * run.
 */
import type { JsonObject } from "../../protocol.ts";
import { type Callback, reportError, requireFunction } from "../errors.ts";
import { inspect } from "../format.ts";
import { emit } from "../host.ts";

const depthMax = 8;
const itemsMax = 200;
const valuesMax = 2_000;
const textLengthMax = 200;

let describeState: Callback | null = null;
let valueCount = 0;

export function show(describe: unknown): void {
	describeState = requireFunction(describe, "the argument of node.show");
}

/** Converts items up to the limits, and says how many are left out. */
function takeSome<Item, Shown>(
	items: Iterable<Item>,
	count: number,
	convert: (item: Item) => Shown,
	describeRest: (text: string) => Shown,
): Shown[] {
	const shown: Shown[] = [];
	for (const item of items) {
		if (shown.length === itemsMax || valueCount > valuesMax)
			return [...shown, describeRest(`${count - shown.length} more`)];
		shown.push(convert(item));
	}
	return shown;
}

/** Sets become arrays, maps become objects, and what JSON cannot hold becomes text. */
function toShown(value: unknown, depth: number): unknown {
	valueCount++;
	if (typeof value === "string") return value.length > textLengthMax ? `${value.slice(0, textLengthMax)}…` : value;
	if (value === undefined || value === null) return null;
	if (typeof value === "boolean" || Number.isFinite(value)) return value;
	if (typeof value !== "object" || value instanceof Error || value instanceof Date || value instanceof Promise)
		return inspect(value);
	if (depth === depthMax) return "…";
	const convert = (item: unknown): unknown => toShown(item, depth + 1);
	if (Symbol.iterator in value && !(value instanceof Map)) {
		const items = Array.isArray(value) ? value : [...(value as Iterable<unknown>)];
		return takeSome(items, items.length, convert, (text) => `… ${text}`);
	}
	const entries: (readonly [unknown, unknown])[] = value instanceof Map ? [...value] : Object.entries(value);
	const toEntry = ([key, item]: readonly [unknown, unknown]): [string, unknown] => [
		typeof key === "string" ? key : inspect(key),
		convert(item),
	];
	return Object.fromEntries(takeSome(entries, entries.length, toEntry, (text): [string, unknown] => ["…", text]));
}

export function emitShownState(): void {
	if (describeState === null) return;
	try {
		const shown = toShown(describeState(), 0);
		emit([
			"shown",
			typeof shown === "object" && shown !== null && !Array.isArray(shown) ? (shown as JsonObject) : { state: shown },
		]);
	} catch (error) {
		reportError(error, describeState);
	}
}
