import * as fc from "fast-check";
import { createElement } from "react";
import { describe, expect, test } from "vitest";
import { isDeepEqual } from "./memo-row.ts";

const Row = (): null => null;
const Other = (): null => null;

describe("isDeepEqual", () => {
	const row = createElement(Row);
	const other = createElement(Other);
	const chip = (label: string) =>
		createElement(Row as never, { key: "a", by: [1, 2], label } as never, createElement("b", null, "x"));
	test.each([
		["NaN", Number.NaN, Number.NaN, true],
		["zeros of either sign", 0, -0, false],
		["null and undefined", null, undefined, false],
		["equal nested objects", { a: 1, b: { c: [1, "x", null] } }, { b: { c: [1, "x", null] }, a: 1 }, true],
		["an extra undefined key", { a: 1 }, { a: 1, b: undefined }, false],
		["different keys with undefined values", { a: undefined }, { b: undefined }, false],
		["arrays of different lengths", [1, 2], [1, 2, 3], false],
		["an array and an object", [1], { 0: 1 }, false],
		["maps", new Map([[1, { a: 1 }]]), new Map([[1, { a: 1 }]]), true],
		["maps with another value", new Map([[1, { a: 1 }]]), new Map([[1, { a: 2 }]]), false],
		["sets", new Set(["a"]), new Set(["a"]), true],
		["sets with another member", new Set(["a"]), new Set(["b"]), false],
		["equal elements", chip("x"), chip("x"), true],
		["elements with different props", chip("x"), chip("y"), false],
		["elements of different types", row, other, false],
		["an element and a lookalike object", row, { type: Row, key: null, props: {} }, false],
		["functions with the same source", () => 1, () => 1, false],
		["class instances", new Date(0), new Date(0), false],
	])("%s: %#", (_label, before, after, expected) => {
		expect(isDeepEqual(before, after)).toBe(expected);
		expect(isDeepEqual(after, before)).toBe(expected);
	});

	test("matches structural equality for arbitrary JSON values", async () => {
		const jsonValue = fc.jsonValue({ maxDepth: 4 });
		const roundTrip = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
		await fc.assert(
			fc.property(jsonValue, jsonValue, (a, b) => {
				expect(isDeepEqual(roundTrip(a), roundTrip(a))).toBe(true);
				expect(isDeepEqual(roundTrip(a), roundTrip(b))).toBe(JSON.stringify(sorted(a)) === JSON.stringify(sorted(b)));
			}),
			{ seed: 20_261_123, numRuns: 300 },
		);
	});
});

/** Sorts object keys recursively, so that serialised values are comparable. */
function sorted(value: unknown): unknown {
	if (Array.isArray(value)) return value.map(sorted);
	if (typeof value !== "object" || value === null) return value;
	return Object.fromEntries(
		Object.entries(value)
			.sort(([a], [b]) => (a < b ? -1 : 1))
			.map(([name, item]) => [name, sorted(item)]),
	);
}
