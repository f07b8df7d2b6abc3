/**
 * Deterministic JSON (sorted keys, no whitespace), so that plans, headers and check results can be compared and hashed
 * as text.
 */
import { assert } from "../errors.ts";

/** Undefined properties are omitted on serialisation. */
export type JsonValue =
	null | boolean | number | string | readonly JsonValue[] | { readonly [key: string]: JsonValue | undefined };

/**
 * Keys are sorted by UTF-16 code units; numbers use ECMAScript formatting (-0 becomes 0).
 * @throws QuorateError `internal` for values that JSON cannot represent: bytes, functions, NaN and infinities
 */
export function canonicalJson(value: unknown): string {
	if (value === null || typeof value === "boolean" || typeof value === "string") return JSON.stringify(value);
	if (typeof value === "number") {
		assert(Number.isFinite(value), "canonical JSON holds finite numbers only");
		return JSON.stringify(value);
	}
	if (Array.isArray(value)) return `[${value.map(canonicalJson).join(",")}]`;
	assert(
		typeof value === "object" && Object.getPrototypeOf(value) === Object.prototype,
		"canonical JSON holds plain data only",
	);
	const properties: string[] = [];
	for (const key of Object.keys(value).sort()) {
		const property = (value as { [key: string]: unknown })[key];
		if (property !== undefined) properties.push(`${JSON.stringify(key)}:${canonicalJson(property)}`);
	}
	return `{${properties.join(",")}}`;
}
