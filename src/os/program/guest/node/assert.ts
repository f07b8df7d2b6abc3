/** `node:assert` and `node:assert/strict`. */
import { inspect } from "../format.ts";
import { isDeepEqual, isDeepStrictEqual, isLooselyEqual } from "./deep-equal.ts";

class AssertionError extends Error {
	override readonly name = "AssertionError";
	readonly code = "ERR_ASSERTION";
}

function fail(message: unknown = "Failed"): never {
	throw message instanceof Error ? message : new AssertionError(String(message));
}

function ok(value: unknown, message?: unknown): void {
	if (!value) fail(message ?? `expected a true value, but got ${inspect(value)}`);
}

function expectComparison(isEqual: (a: unknown, b: unknown) => boolean, relation: "equal" | "differ from") {
	return (actual: unknown, expected: unknown, message?: unknown): void => {
		if (isEqual(actual, expected) !== (relation === "equal"))
			fail(message ?? `expected ${inspect(actual)} to ${relation} ${inspect(expected)}`);
	};
}

function createAssert(isEqual: typeof Object.is, isDeeplyEqual: typeof Object.is) {
	return Object.assign((value: unknown, message?: unknown): void => ok(value, message), {
		AssertionError,
		ok,
		fail,
		equal: expectComparison(isEqual, "equal"),
		notEqual: expectComparison(isEqual, "differ from"),
		deepEqual: expectComparison(isDeeplyEqual, "equal"),
		notDeepEqual: expectComparison(isDeeplyEqual, "differ from"),
		strictEqual: expectComparison(Object.is, "equal"),
		notStrictEqual: expectComparison(Object.is, "differ from"),
		deepStrictEqual: expectComparison(isDeepStrictEqual, "equal"),
		notDeepStrictEqual: expectComparison(isDeepStrictEqual, "differ from"),
		ifError(value: unknown): void {
			if (value !== undefined && value !== null) fail(value);
		},
	});
}

export const strictAssertModule = createAssert(Object.is, isDeepStrictEqual);
export const assertModule = Object.assign(createAssert(isLooselyEqual, isDeepEqual), { strict: strictAssertModule });
