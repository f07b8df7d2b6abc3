/**
 * Memoises view rows by deep comparison of props. A view rebuilds its model on every update, so rows receive new
 * objects with mostly equal content; comparing them is much cheaper than rendering and reconciling.
 *
 * Pass a row only what it displays: the current time or a fresh closure defeats the memoisation. The selection arrives
 * through context (`FactLink.tsx`), which still updates memoised rows.
 */
import { type FunctionComponent, isValidElement, memo, type NamedExoticComponent } from "react";

export function memoRow<Props extends object>(row: FunctionComponent<Props>): NamedExoticComponent<Props> {
	return memo(row, isDeepEqual);
}

/** Deep equality for plain objects, arrays, maps, sets and React elements; identity for everything else. */
export function isDeepEqual(before: unknown, after: unknown): boolean {
	if (Object.is(before, after)) return true;
	if (typeof before !== "object" || typeof after !== "object" || before === null || after === null) return false;
	if (isValidElement(before))
		return (
			isValidElement(after) &&
			before.type === after.type &&
			before.key === after.key &&
			isDeepEqual(before.props, after.props)
		);
	if (Array.isArray(before)) return Array.isArray(after) && areListsEqual(before, after);
	if (before instanceof Map) return after instanceof Map && areListsEqual([...before], [...after]);
	if (before instanceof Set) return after instanceof Set && areListsEqual([...before], [...after]);
	return isPlain(before) && isPlain(after) && areRecordsEqual(before, after);
}

function areListsEqual(before: readonly unknown[], after: readonly unknown[]): boolean {
	return before.length === after.length && before.every((item, index) => isDeepEqual(item, after[index]));
}

function areRecordsEqual(before: Readonly<Record<string, unknown>>, after: Readonly<Record<string, unknown>>): boolean {
	const names = Object.keys(before);
	return (
		names.length === Object.keys(after).length &&
		names.every((name) => Object.hasOwn(after, name) && isDeepEqual(before[name], after[name]))
	);
}

function isPlain(value: object): value is Readonly<Record<string, unknown>> {
	const prototype: unknown = Object.getPrototypeOf(value);
	return prototype === Object.prototype || prototype === null;
}
