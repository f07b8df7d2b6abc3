/**
 * Validates plain data against a zod schema and reports each issue with its location and the expected and actual value.
 * Pure.
 */
import type { z } from "zod";
import { nameOfType } from "../encoding/issue-text.ts";
import { numberHint } from "../text/typed-text.ts";
import type { Path } from "./problems.ts";
import type { LabSource } from "./source.ts";
import { otherReadings } from "./value-repair.ts";

const previewCharsMax = 40;

/** Short description of a value for an error message. */
export function describeValue(value: unknown): string {
	if (value === undefined) return "nothing";
	if (value === null) return "nothing";
	if (Array.isArray(value)) return "a list";
	if (typeof value === "object") return "a map";
	const text = typeof value === "string" ? JSON.stringify(value) : String(value);
	return text.length > previewCharsMax ? `${text.slice(0, previewCharsMax)}...` : text;
}

/** The value at `path`, or undefined. */
export function valueAt(data: unknown, path: Path): unknown {
	let value = data;
	for (const segment of path) {
		if (typeof value !== "object" || value === null || !Object.hasOwn(value, segment)) return undefined;
		value = (value as { readonly [key: string]: unknown })[segment];
	}
	return value;
}

/** Replaces zod's default messages with ones for lab authors. */
function defaultErrorMessage(issue: z.core.$ZodRawIssue): string {
	switch (issue.code) {
		case "invalid_type":
			return `expected ${nameOfType(issue.expected)}`;
		case "invalid_value":
			return `expected ${issue.values.map(String).join(", ")}`;
		case "too_small":
			return `expected at least ${issue.minimum}`;
		case "too_big":
			return `expected at most ${issue.maximum}`;
		default:
			return "expected something else here";
	}
}

/** True if the key exists in a different case, which is reported separately. */
function hasKeyInOtherCase(parent: unknown, key: string | number | undefined): boolean {
	if (typeof parent !== "object" || parent === null || typeof key !== "string") return false;
	return Object.keys(parent).some((existing) => existing.toLowerCase() === key.toLowerCase());
}

function withValueAt(data: unknown, [segment, ...rest]: Path, value: unknown): unknown {
	if (segment === undefined) return value;
	const inner = withValueAt(valueAt(data, [segment]), rest, value);
	return Array.isArray(data)
		? data.map((item, index) => (index === segment ? inner : item))
		: { ...(data as object), [segment]: inner };
}

const pathOf = (issue: z.core.$ZodIssue): Path =>
	issue.path.map((segment) => (typeof segment === "symbol" ? String(segment) : segment));

/** Each tried value costs a validation of its whole entry. */
const repairsMax = 24;
/** A file with more problems is not a lab with a few slips, and is rejected without the cost of repairs. */
const repairedProblemsMax = 100;

/**
 * Replaces each rejected value by the first other reading that the schema accepts in its place, such as 0.5 for "0,5".
 */
function repairRejected(schema: z.ZodType, data: unknown, written: unknown): unknown {
	const findRejected = (value: unknown): readonly Path[] =>
		(schema.safeParse(value).error?.issues ?? []).filter(({ code }) => code !== "unrecognized_keys").map(pathOf);
	const tried = new Set<string>();
	let repaired = data;
	let rejected = findRejected(data);
	while (tried.size < repairsMax) {
		const path = rejected.find((candidate) => !tried.has(candidate.join()));
		if (path === undefined) break;
		tried.add(path.join());
		for (const reading of otherReadings(valueAt(repaired, path), path.at(-1), valueAt(written, path))) {
			const candidate = withValueAt(repaired, path, reading);
			const remaining = findRejected(candidate);
			if (remaining.some((other) => path.every((segment, index) => other[index] === segment))) continue;
			repaired = candidate;
			rejected = remaining;
			break;
		}
	}
	return repaired;
}

/**
 * Validates `input`, which is located at `path` in the file.
 * @returns the parsed value, or undefined after reporting every problem
 */
export function readShape<Schema extends z.ZodType>(
	source: LabSource,
	schema: Schema,
	input: unknown,
	path: Path,
): z.output<Schema> | undefined {
	const asWritten = schema.safeParse(input);
	if (asWritten.success) return asWritten.data;
	const data =
		source.problems.count > repairedProblemsMax ? input : repairRejected(schema, input, valueAt(source.data, path));
	const result = schema.safeParse(data, { error: defaultErrorMessage });
	if (result.success) return result.data;
	for (const issue of result.error.issues) {
		const innerPath = pathOf(issue);
		const fullPath = [...path, ...innerPath];
		const value = valueAt(data, innerPath);
		if (issue.code === "unrecognized_keys")
			for (const key of issue.keys.slice(0, 1)) source.reportKey(fullPath, key, issue.message);
		else if (source.problems.count > 0 && typeof value === "string" && /\$\{.*\}/.test(value))
			continue; // the parameter's own problem is already reported
		else if (value === undefined && hasKeyInOtherCase(valueAt(data, innerPath.slice(0, -1)), innerPath.at(-1)))
			continue;
		else if (value === undefined && innerPath.length > 0)
			source.report(fullPath, `"${innerPath.at(-1)}" is missing; ${issue.message}`);
		else
			source.report(
				fullPath,
				`${issue.message}; found ${describeValue(value)}${/number/.test(issue.message) ? numberHint(value) : ""}`,
			);
	}
	return undefined;
}

/** A list entry and its path in the file. */
export interface Entry<Value> {
	readonly value: Value;
	readonly path: Path;
}

export interface Entries<Value> {
	readonly entries: readonly Entry<Value>[];
	/** False if invalid entries were skipped. */
	readonly isComplete: boolean;
}

/** Validates a list entry by entry, so that one invalid entry does not hide problems in the others. */
export function readEntries<Schema extends z.ZodType>(
	source: LabSource,
	schema: Schema,
	list: unknown,
	path: Path,
	entriesMax: number,
): Entries<z.output<Schema>> {
	if (list === undefined) return { entries: [], isComplete: true };
	if (!Array.isArray(list)) {
		source.report(path, `expected a list; found ${describeValue(list)}`);
		return { entries: [], isComplete: false };
	}
	if (list.length > entriesMax)
		source.report([...path, entriesMax], `expected at most ${entriesMax} entries; found ${list.length}`);
	const entries: Entry<z.output<Schema>>[] = [];
	for (const [index, item] of list.slice(0, entriesMax).entries()) {
		const value = readShape(source, schema, item, [...path, index]);
		if (value !== undefined) entries.push({ value, path: [...path, index] });
	}
	return { entries, isComplete: entries.length === list.length };
}
