/** Serialisable data without object identity, as used in messages, files and attributes. */
export type PlainValue = null | boolean | number | string | Uint8Array | readonly PlainValue[] | PlainMap;

export type PlainMap = { readonly [key: string]: PlainValue };

/** Does not check the map's values. */
export function isPlainMap(value: unknown): value is PlainMap {
	return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

/** Anything but a map has no fields. */
export const asMap = (value: PlainValue | undefined): PlainMap => (isPlainMap(value) ? value : {});
