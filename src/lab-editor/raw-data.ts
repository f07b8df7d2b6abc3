/** Tolerant access to the unvalidated data of a lab file. Pure. */
import type { PlainValue } from "../shared/codec.ts";
import type { Path } from "../shared/lab/problems.ts";

export type RawMap = { readonly [key: string]: PlainValue };

export function isRawMap(value: PlainValue | undefined): value is RawMap {
	return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

export function isRawList(value: PlainValue | undefined): value is readonly PlainValue[] {
	return Array.isArray(value);
}

export const asMap = (value: PlainValue | undefined): RawMap => (isRawMap(value) ? value : {});
export const asList = (value: PlainValue | undefined): readonly PlainValue[] => (isRawList(value) ? value : []);
export const asText = (value: PlainValue | undefined): string =>
	value === undefined || typeof value === "object" ? "" : String(value);

export function rawAt(data: PlainValue | undefined, path: Path): PlainValue | undefined {
	let value = data;
	for (const segment of path) {
		if (typeof segment === "number") value = asList(value)[segment];
		else value = isRawMap(value) && Object.hasOwn(value, segment) ? value[segment] : undefined;
	}
	return value;
}

export interface Located<Value> {
	readonly value: Value;
	readonly path: Path;
}

/** The items of the list at `path`, as maps. */
export function mapsAt(data: PlainValue, path: Path): readonly Located<RawMap>[] {
	return asList(rawAt(data, path)).map((item, index) => ({ value: asMap(item), path: [...path, index] }));
}

/** The variants, free play and the card: the maps that can replace parameters, settings or links. */
export function changeSets(data: PlainValue): readonly Located<RawMap>[] {
	const sections = [["freePlay"], ["card"]].flatMap((path) => {
		const value = rawAt(data, path);
		return isRawMap(value) ? [{ value, path }] : [];
	});
	return [...mapsAt(data, ["variants"]), ...sections];
}

/** The string at `path`, or the strings of the list there. */
export function stringsAt(data: PlainValue, path: Path): readonly Located<string>[] {
	const value = rawAt(data, path);
	if (typeof value === "string") return [{ value, path }];
	return asList(value).flatMap((item, index) =>
		typeof item === "string" ? [{ value: item, path: [...path, index] }] : [],
	);
}

/** All strings within a value, at any depth. */
export function stringsWithin(value: PlainValue | undefined, path: Path = []): readonly Located<string>[] {
	if (typeof value === "string") return [{ value, path }];
	if (isRawList(value)) return value.flatMap((item, index) => stringsWithin(item, [...path, index]));
	return Object.entries(asMap(value)).flatMap(([key, item]) => stringsWithin(item, [...path, key]));
}

/** Deep equality that ignores the order of keys. */
export function isSameValue(a: PlainValue | undefined, b: PlainValue | undefined): boolean {
	if (isRawList(a) && isRawList(b))
		return a.length === b.length && a.every((item, index) => isSameValue(item, b[index]));
	if (!isRawMap(a) || !isRawMap(b)) return a === b;
	return (
		Object.keys(a).length === Object.keys(b).length &&
		Object.keys(a).every((key) => Object.hasOwn(b, key) && isSameValue(a[key], b[key]))
	);
}

/** A copy of `data` with `value` at `path`; undefined removes the key or list item. */
export function withValue(
	data: PlainValue | undefined,
	path: Path,
	value: PlainValue | undefined,
): PlainValue | undefined {
	const [segment, ...rest] = path;
	if (segment === undefined) return value;
	const child = withValue(rawAt(data, [segment]), rest, value);
	if (typeof segment === "number")
		return child === undefined ? asList(data).toSpliced(segment, 1) : asList(data).toSpliced(segment, 1, child);
	const { [segment]: _replaced, ...others } = asMap(data);
	return child === undefined ? others : { ...others, [segment]: child };
}

/** A lab or a variant may spell a scenario key in two ways. @returns the one that it uses, by default the first */
export function scenarioKeyOf(owner: RawMap, keys: readonly [string, string] = ["scenario", "story"]): string {
	return owner[keys[0]] === undefined && owner[keys[1]] !== undefined ? keys[1] : keys[0];
}
