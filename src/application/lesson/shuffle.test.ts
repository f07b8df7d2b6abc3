import fc from "fast-check";
import { expect, test } from "vitest";
import { shuffledItems, shuffledOptions } from "./shuffle.ts";

const salts = Array.from({ length: 300 }, (_, seed) => String(seed));
const options = (...texts: readonly string[]) => texts.map((text) => ({ text }));

test("items to put in order are permuted, but never into the correct order", () => {
	const property = fc.property(
		fc.uniqueArray(fc.string(), { minLength: 2, maxLength: 5 }),
		fc.string(),
		(items, salt) => {
			const order = shuffledItems(items, salt);
			expect(order).not.toEqual([...items.keys()]);
			expect(order.toSorted()).toEqual([...items.keys()]);
		},
	);
	fc.assert(property, { seed: 1 });
});

test("each option comes first about equally often", () => {
	const firstIndices = salts.map((salt) => shuffledOptions(options("a", "b", "c"), salt)[0]);
	for (const option of [0, 1, 2])
		expect(firstIndices.filter((firstIndex) => firstIndex === option).length).toBeGreaterThan(70);
});

test('an option such as "None of the above" stays last', () => {
	expect(new Set(salts.map((salt) => shuffledOptions(options("a", "b", "None of the above"), salt)[2]))).toEqual(
		new Set([2]),
	);
});
