/** `structuredClone`, which QuickJS lacks. */
import { inspect } from "./format.ts";

function createEmptyCopy(value: object): object {
	if (Array.isArray(value)) return new Array(value.length);
	if (value instanceof Map) return new Map();
	if (value instanceof Set) return new Set();
	if (value instanceof Date) return new Date(value.getTime());
	if (value instanceof RegExp) return new RegExp(value);
	if (value instanceof Error) return new Error(value.message);
	if (value instanceof ArrayBuffer) return value.slice(0);
	return ArrayBuffer.isView(value) ? Uint8Array.prototype.slice.call(value) : {};
}

function clone(value: unknown, copies: Map<object, object>): unknown {
	if (typeof value === "function" || typeof value === "symbol" || value instanceof Promise)
		throw new TypeError(`${inspect(value)} could not be cloned`);
	if (typeof value !== "object" || value === null) return value;
	const known = copies.get(value);
	if (known !== undefined) return known;
	const copy = createEmptyCopy(value);
	copies.set(value, copy);
	if (value instanceof Map)
		for (const [key, item] of value) (copy as Map<unknown, unknown>).set(clone(key, copies), clone(item, copies));
	else if (value instanceof Set) for (const item of value) (copy as Set<unknown>).add(clone(item, copies));
	else for (const [key, item] of Object.entries(value)) Reflect.set(copy, key, clone(item, copies));
	return copy;
}

export const structuredClone = (value: unknown): unknown => clone(value, new Map());
