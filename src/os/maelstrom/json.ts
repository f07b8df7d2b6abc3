/**
 * Reads and writes the JSON bodies of programs, which are untrusted. Integers beyond 2^53, such as Snowflake IDs from
 * Go or Python, keep all their digits. Pure.
 */
import type { MaelstromBody } from "../../shared/program/message.ts";

/** In a parsed value, a long integer is a string of this prefix and its digits. */
const longIntegerTag = "\u0000integer ";
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Deeper values are refused, because recursion over them would depend on the host's stack. */
export const depthMax = 200;

function tagLongIntegers(json: string): string {
	if (!/\d{16}/.test(json)) return json;
	return json.replace(stringOrNumber, (token) =>
		/^-?[1-9]\d*$/.test(token) && !Number.isSafeInteger(Number(token)) ? JSON.stringify(longIntegerTag + token) : token,
	);
}

/**
 * @returns null unless the message is a `ProgramMessage` whose JSON is an object. A missing `type` becomes the empty
 * string.
 */
export function parseBody(message: unknown): MaelstromBody | null {
	const json: unknown = Array.isArray(message) ? message[1] : null;
	if (typeof json !== "string") return null;
	try {
		const body: unknown = JSON.parse(tagLongIntegers(json));
		if (typeof body !== "object" || body === null || Array.isArray(body)) return null;
		return ("type" in body && typeof body.type === "string" ? body : { ...body, type: "" }) as MaelstromBody;
	} catch {
		return null;
	}
}

export function isTooDeep(value: unknown, depthLeft = depthMax): boolean {
	if (typeof value !== "object" || value === null) return false;
	return depthLeft === 0 || Object.values(value).some((item) => isTooDeep(item, depthLeft - 1));
}

/** Canonical JSON of a parsed value that is not too deep: equal values have equal texts. */
export function jsonText(value: unknown): string {
	if (
		typeof value === "string" &&
		value.startsWith(longIntegerTag) &&
		/^-?[1-9]\d*$/.test(value.slice(longIntegerTag.length))
	)
		return value.slice(longIntegerTag.length);
	if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "null";
	if (Array.isArray(value)) return `[${value.map(jsonText).join(",")}]`;
	const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
	return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${jsonText(item)}`).join(",")}}`;
}

/** Shortens a program's text for an explanation, and removes control characters. */
export function excerpt(text: string, lengthMax = 120): string {
	const start = text.slice(0, lengthMax).replace(/[\p{Cc}\p{Cs}]/gu, " ");
	return text.length > lengthMax ? `${start}…` : start;
}
