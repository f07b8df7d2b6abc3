/**
 * Field names for message bodies. Many bodies are sent as compact positional tuples; a service declares their shape
 * next to its code, and viewers use it to label the values. Service-independent and pure. Bodies come from the network
 * and may not match their shape.
 */
import type { PlainValue } from "../codec.ts";

/** Describes a value. A plain string names a scalar. */
export type BodyShape =
	| string
	/** An enum: the number is an index into `words`. */
	| { readonly name: string; readonly words: readonly string[] }
	/** A tuple. */
	| { readonly name?: string; readonly parts: readonly BodyShape[] }
	/** A homogeneous list. */
	| { readonly name?: string; readonly each: BodyShape }
	/** An object, with shapes for the fields that need them. */
	| { readonly name?: string; readonly within: { readonly [field: string]: BodyShape } };

export interface MessageShape {
	readonly body?: BodyShape;
	readonly answer?: BodyShape;
}

/** Keyed by message name. Unlisted messages have named fields already, or no body. */
export type MessageShapes = { readonly [message: string]: MessageShape };

/** One shape per element of the tuple type. */
export type PartsOf<Body extends readonly unknown[]> = { readonly [Index in keyof Body]: BodyShape };

/** Maximum nesting depth of shapes. */
export const shapeDepthMax = 6;

function nameOf(shape: BodyShape): string | undefined {
	return typeof shape === "string" ? shape : shape.name;
}

function isList(value: PlainValue): value is readonly PlainValue[] {
	return Array.isArray(value);
}

function applyShape(value: PlainValue, shape: BodyShape): PlainValue {
	if (typeof shape === "string") return value;
	if ("words" in shape) return typeof value === "number" ? (shape.words[value] ?? value) : value;
	if ("each" in shape) return isList(value) ? value.map((item) => applyShape(item, shape.each)) : value;
	if ("parts" in shape) {
		if (!isList(value) || value.length !== shape.parts.length) return value;
		return Object.fromEntries(
			shape.parts.map((part, index) => [nameOf(part) ?? String(index), applyShape(value[index] as PlainValue, part)]),
		);
	}
	if (typeof value !== "object" || value === null || isList(value) || value instanceof Uint8Array) return value;
	const { within } = shape;
	return Object.fromEntries(
		Object.entries(value).map(([field, item]) => [
			field,
			Object.hasOwn(within, field) ? applyShape(item, within[field] as BodyShape) : item,
		]),
	);
}

/** Labels `value` according to `shape`. Parts that do not match the shape are left unchanged. */
export function labelBody(value: PlainValue, shape: BodyShape | undefined): PlainValue {
	if (shape === undefined || value === null) return value;
	const name = nameOf(shape);
	const contents = applyShape(value, shape);
	return name === undefined ? contents : { [name]: contents };
}
