/**
 * Type-safe readers for the fields of facts (values that services publish). A session file is untrusted, so the readers
 * for numbers, strings, booleans and lists check the type at run time and fall back to a default; `readField` and the
 * items of `readList` stay unchecked. If the fact has a declared type, the compiler accepts only its field names. Pure.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import type { FactName } from "../../../shared/fact.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";

declare const declaredType: unique symbol;

/** A value whose declared type has not been validated. */
export type Unchecked<Value> = PlainValue & { readonly [declaredType]: Value };

export type TypedEntry<Name extends string> =
	Name extends FactName<infer Value> ? FactEntry & { readonly value: Unchecked<Value> } : FactEntry;

type KeysWith<Value, Field> = Value extends unknown
	? { [Key in keyof Value]-?: Extract<Value[Key], Field> extends never ? never : Key }[keyof Value] & string
	: never;

/** Names of the fields that can hold a `Field`; any string if the fact has no declared type. */
type FieldName<Value, Field> =
	NonNullable<Value> extends Unchecked<infer Declared> ? KeysWith<Declared, Field> : string;

/** The type of a field, or of the items of a list. */
type FieldType<Value, Name> =
	NonNullable<Value> extends Unchecked<infer Declared>
		? Unchecked<
				Declared extends { readonly [Key in Name & string]?: infer FieldValue } ? NonNullable<FieldValue> : never
			>
		: PlainValue;
type ItemType<List> =
	List extends Unchecked<infer Declared>
		? Unchecked<Declared extends readonly (infer Item)[] ? Item : never>
		: PlainValue;

function rawField(value: PlainValue | undefined, name: string): PlainValue | undefined {
	if (typeof value !== "object" || value === null || Array.isArray(value) || value instanceof Uint8Array)
		return undefined;
	return Object.hasOwn(value, name) ? (value as { readonly [name: string]: PlainValue })[name] : undefined;
}

export function readField<Value extends PlainValue | undefined, Name extends FieldName<Value, unknown>>(
	value: Value,
	name: Name,
): FieldType<Value, Name> | undefined {
	return rawField(value, name) as FieldType<Value, Name> | undefined;
}

export function readNumber<Value extends PlainValue | undefined>(
	value: Value,
	name: FieldName<Value, number>,
	fallback = 0,
): number {
	const field = rawField(value, name);
	return typeof field === "number" && Number.isFinite(field) ? field : fallback;
}

export function readString<Value extends PlainValue | undefined>(
	value: Value,
	name: FieldName<Value, string>,
	fallback = "",
): string {
	const field = rawField(value, name);
	return typeof field === "string" ? field : fallback;
}

export function readBoolean<Value extends PlainValue | undefined>(
	value: Value,
	name: FieldName<Value, boolean>,
): boolean {
	return rawField(value, name) === true;
}

function rawList(value: PlainValue | undefined, name: string): readonly PlainValue[] {
	const field = rawField(value, name);
	return Array.isArray(field) ? field : [];
}

export function readList<Value extends PlainValue | undefined, Name extends FieldName<Value, readonly PlainValue[]>>(
	value: Value,
	name: Name,
): readonly ItemType<FieldType<Value, Name>>[] {
	return rawList(value, name) as readonly ItemType<FieldType<Value, Name>>[];
}

export function readStrings<Value extends PlainValue | undefined>(
	value: Value,
	name: FieldName<Value, readonly PlainValue[]>,
): readonly string[] {
	return rawList(value, name).filter((item) => typeof item === "string");
}

export function readNumbers<Value extends PlainValue | undefined>(
	value: Value,
	name: FieldName<Value, readonly PlainValue[]>,
): readonly number[] {
	return rawList(value, name).filter((item) => typeof item === "number");
}

/** Groups entries by publishing node. */
export function groupByNode<Entry extends FactEntry>(entries: readonly Entry[]): ReadonlyMap<number, readonly Entry[]> {
	const groups = new Map<number, Entry[]>();
	for (const entry of entries) {
		const group = groups.get(entry.node);
		if (group === undefined) groups.set(entry.node, [entry]);
		else group.push(entry);
	}
	return groups;
}
