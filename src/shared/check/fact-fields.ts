/** Matches the value of a fact against the field conditions of a check. Pure. */
import type { PlainValue } from "../codec.ts";
import type { FieldCondition } from "./check.ts";

/** Looks up a dotted path such as `role` or `was.order`. Returns undefined if it does not exist. */
export function getFieldByPath(value: PlainValue, path: string): PlainValue | undefined {
	let current: PlainValue | undefined = value;
	for (const name of path.split(".")) {
		if (
			typeof current !== "object" ||
			current === null ||
			current instanceof Uint8Array ||
			!Object.hasOwn(current, name)
		)
			return undefined;
		current = (current as { readonly [field: string]: PlainValue })[name];
	}
	return current;
}

export function matchesFields(value: PlainValue, fields: readonly FieldCondition[]): boolean {
	return fields.every(({ field, value: expected }) => {
		const actual = getFieldByPath(value, field);
		return expected === null ? isSet(actual) : actual !== undefined && String(actual) === expected;
	});
}

/** Truthy, and not an empty list or byte array. */
function isSet(value: PlainValue | undefined): boolean {
	return Array.isArray(value) || value instanceof Uint8Array ? value.length > 0 : Boolean(value);
}
