import * as fc from "fast-check";
import { expect, test } from "vitest";
import { shownOrder, shuffledItems, shuffledOptions, sortedNumbers } from "./shuffle.ts";

const salts = Array.from({ length: 300 }, (_, seed) => String(seed));
const options = (...texts: readonly string[]) => texts.map((text) => ({ text }));

test("items to put in order are permuted, but never into the correct order", async () => {
	const property = fc.property(
		fc.uniqueArray(fc.string(), { minLength: 2, maxLength: 5 }),
		fc.string(),
		(items, salt) => {
			const order = shuffledItems(items, salt);
			expect(order).not.toEqual([...items.keys()]);
			expect(order.toSorted()).toEqual([...items.keys()]);
		},
	);
	await fc.assert(property, { seed: 1 });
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

test.each([
	[["-1", "0", "2", "10", "1,000"]],
	[["0.25", "1/2", "0.75"]],
	[["900 ms", "1.5 s", "2 minutes"]],
	[["5%", "50%", "100%"]],
	[["1 server", "3 servers", "11 servers", "None of these"]],
	[["8 kB", "64 kB"]],
	[["None", "One", "Three", "Twelve"]],
])("the numbers %j are sorted, whatever the author's order", async (sorted) => {
	const orders = fc.shuffledSubarray(sorted, { minLength: sorted.length });
	const property = fc.property(orders, (texts) => {
		expect(sortedNumbers(options(...texts))?.map((index) => texts[index])).toEqual(sorted);
	});
	await fc.assert(property, { seed: 1, numRuns: 20 });
});

test.each([[["2", "It depends"]], [["2 kB", "1 MB"]], [["2 votes in term 1", "1 vote in term 2"]]])(
	"%j are not sorted as numbers",
	(texts) => expect(sortedNumbers(options(...texts))).toBeUndefined(),
);

test("practice keeps the positions that an option names, and sorts numbers", () => {
	for (const salt of salts.slice(0, 20)) {
		const show = (...texts: readonly string[]) =>
			shownOrder({ text: "", options: options(...texts) }, { salt, isAssigned: false });
		expect(show("Crash", "Cut", "Both A and B", "Disk")).toEqual({ order: [0, 1, 2, 3], labelStyle: "ABC" });
		expect(show("2", "0", "1")).toEqual({ order: [1, 2, 0], labelStyle: null });
	}
});

test("an assignment that an earlier release has shuffled is shown as that release showed it", () => {
	for (const texts of [
		["Both A and B", "Disk", "Crash", "Cut"],
		["2", "4", "0", "3", "1"],
	])
		for (const salt of salts.slice(0, 20))
			expect(shownOrder({ text: "", options: options(...texts) }, { salt, isAssigned: true })).toEqual({
				order: shuffledOptions(options(...texts), salt),
				labelStyle: null,
			});
});
