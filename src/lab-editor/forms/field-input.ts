/**
 * Converts between a value in a lab and the text of its form field. Input that does not fit the type stays text, for
 * the compiler to report. Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import { isAmbiguousNumber, normaliseLine } from "../../shared/text/typed-text.ts";
import type { FieldType } from "../model.ts";
import { asMap, isRawList, isRawMap } from "../raw-data.ts";
import { formatInline } from "../text/yaml-format.ts";
import { readTree } from "../text/yaml-tree.ts";

const listKinds: readonly FieldType["kind"][] = ["texts", "nodes", "servers"];

export function formatInput(value: PlainValue | undefined, { kind }: FieldType): string {
	if (value === undefined || value === null) return "";
	if (typeof value !== "object") return String(value);
	const isSimple = (item: PlainValue): boolean => typeof item === "string" && /^[^,[\s]([^,]*[^,\s])?$/.test(item);
	if (listKinds.includes(kind) && isRawList(value) && value.length > 0 && value.every(isSimple))
		return value.join(", ");
	const flow = formatInline(value, { isInFlow: false });
	return isRawMap(value) && (kind === "weights" || kind === "serverWeights") ? flow.slice(1, -1).trim() : flow;
}

function toNumber(text: string): number | undefined {
	return /^[+-]?\d{1,15}(\.\d{1,15})?$/.test(text) && !isAmbiguousNumber(text) ? Number(text) : undefined;
}

const toBoolean = (text: string): boolean | undefined =>
	/^(true|false)$/i.test(text) ? text.toLowerCase() === "true" : undefined;

function toCollection(text: string): PlainValue | undefined {
	return /^(\[.*\]|\{.*\})$/.test(text) ? (asMap(readTree(`value: ${text}`)?.data).value ?? undefined) : undefined;
}

/** Quotation marks around a whole value, as copied from a handout or a lab file. */
const enclosingQuotes = /^["'“”„‘’‚«»]([^"'“”„‘’‚«»]+)["'“”„‘’‚«»]$/;

/** @param input not blank */
export function parseInput(input: string, { kind }: FieldType, old: PlainValue | undefined): PlainValue {
	const line = normaliseLine(input).trim();
	const text = kind === "texts" || kind === "yaml" ? line : line.replace(enclosingQuotes, "$1");
	switch (kind) {
		case "text":
			return input;
		case "integer":
		case "number":
			return toNumber(text) ?? text;
		case "boolean":
			return toBoolean(text) ?? text;
		case "texts":
		case "nodes":
		case "servers": {
			const items = text.split(kind === "texts" ? /\s*,\s*/ : /[\s,]+/).filter((item) => item !== "");
			return toCollection(text) ?? (items.length === 1 && !isRawList(old) ? (items[0] as string) : items);
		}
		case "weights":
		case "serverWeights":
			return toCollection(text) ?? (text.includes(": ") ? toCollection(`{ ${text} }`) : undefined) ?? text;
		case "yaml":
			return toCollection(text) ?? toNumber(text) ?? toBoolean(text) ?? text;
		default:
			// A bare number stays text even as a duration, which services would read as microseconds.
			return text;
	}
}
