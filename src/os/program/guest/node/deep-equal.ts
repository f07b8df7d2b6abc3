/** Structural equality for `node:assert` and `node:util`. */

type Compare = (a: unknown, b: unknown) => boolean;

/** Whether the items can be paired off, in any order. */
function haveSameItems(a: Iterable<unknown>, b: Iterable<unknown>, isEqual: Compare): boolean {
	const unmatched = [...b];
	for (const item of a) {
		const index = unmatched.findIndex((other) => isEqual(item, other));
		if (index < 0) return false;
		unmatched.splice(index, 1);
	}
	return unmatched.length === 0;
}

// biome-ignore lint/suspicious/noDoubleEquals: the legacy assertions are defined by it
export const isLooselyEqual: Compare = (a, b) => a == b || Object.is(a, b);

function createComparison(isSameValue: Compare): Compare {
	return function isEqual(a, b): boolean {
		if (typeof a !== "object" || typeof b !== "object" || a === null || b === null || a === b) return isSameValue(a, b);
		if (Object.prototype.toString.call(a) !== Object.prototype.toString.call(b)) return false;
		if (isSameValue === Object.is && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
		if (a instanceof Set || a instanceof Map) return haveSameItems(a, b as Iterable<unknown>, isEqual);
		if (a instanceof Date) return Number(a) === Number(b);
		if ((a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false;
		const keys = Object.keys(a);
		return (
			keys.length === Object.keys(b).length &&
			keys.every((key) => Object.hasOwn(b, key) && isEqual(Reflect.get(a, key), Reflect.get(b, key)))
		);
	};
}

export const isDeepStrictEqual = createComparison(Object.is);
export const isDeepEqual = createComparison(isLooselyEqual);
