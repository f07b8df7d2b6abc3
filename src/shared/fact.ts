/**
 * Facts are values that programs publish about their state. A fact name is branded with its value type, so the compiler
 * checks the publishing service against the invariants and views that read the fact. Pure.
 */
import type { PlainValue } from "./codec.ts";

declare const valueType: unique symbol;

export type FactName<Value extends PlainValue = PlainValue> = string & { readonly [valueType]: Value };

/** The value type of a fact name; `PlainValue` for an unbranded string. */
export type FactValue<Name extends string> = Name extends FactName<infer Value> ? Value : PlainValue;

/** Tombstone: publishing it removes the fact from the fact table. */
export type Gone = { readonly gone: true };

export function factName<Value extends PlainValue>(name: string): FactName<Value> {
	return name as FactName<Value>;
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
