/**
 * Facts are values that programs publish about their state. A fact is declared once, with its name and schema. The name
 * is branded with the schema's type, so the compiler checks the publishing service against the invariants and views
 * that read the fact. Views also validate each value, because it may come from a file. Pure.
 */
import type { PlainValue } from "./codec.ts";
import { matchesSchema, type Schema, type SchemaType } from "./encoding/value-schema.ts";

declare const valueType: unique symbol;
declare const hasSchema: unique symbol;

export type FactName<Value extends PlainValue = PlainValue> = string & { readonly [valueType]: Value };

/** The name of a fact that was declared with a schema. */
export type ValidatedFactName<Value extends PlainValue> = FactName<Value> & { readonly [hasSchema]: true };

/** The value type of a fact name; `PlainValue` for an unbranded string. */
export type FactValue<Name extends string> = Name extends FactName<infer Value> ? Value : PlainValue;

/** Tombstone: publishing it removes the fact from the fact table. */
export type Gone = { readonly gone: true };

/** A name is a plain string, as in plans and events, so it cannot carry its schema. */
const schemas = new Map<string, Schema>();

/** Declares a fact. Make a field optional if sessions of earlier releases lack it. */
export function factName<Declared extends Schema>(
	name: string,
	schema: Declared,
): ValidatedFactName<Extract<SchemaType<Declared>, PlainValue>>;
/** Declares a fact by its type only. Views receive its values unvalidated. */
export function factName<Value extends PlainValue>(name: string): FactName<Value>;
export function factName(name: string, schema?: Schema): string {
	if (schema !== undefined) schemas.set(name, schema);
	return name;
}

/** Whether the value violates the schema of the fact with this name. False if the fact has no schema. */
export function isMalformedFact(name: string, value: PlainValue): boolean {
	const schema = schemas.get(name);
	return schema !== undefined && !matchesSchema(schema, value);
}

/**
 * Narrows a fact by name. The value is not validated, so use it only for live facts, not for facts read from a file.
 */
export function isFact<Value extends PlainValue, Fact extends { readonly name: string; readonly value: PlainValue }>(
	fact: Fact,
	name: FactName<Value>,
): fact is Fact & { readonly value: Value } {
	return fact.name === name;
}
