import { expect, test } from "vitest";
import { buildCausalOrder } from "./causal-order.ts";

test("timestamps are spaced evenly by rank, in ascending order", () => {
	const order = buildCausalOrder([3, 4, 900, 4, 1_000_000].map((lamport, index) => ({ lamport, index })));
	expect(order.stamps).toEqual([3, 4, 900, 1_000_000]);
	expect([3, 4, 900, 1_000_000].map(order.ratioOf)).toEqual([0, 1 / 3, 2 / 3, 1]);
	expect(order.ratioOf(2_000_000)).toBe(1);
});

test("an empty order maps every timestamp to 0", () => {
	expect(buildCausalOrder([]).ratioOf(7)).toBe(0);
});
