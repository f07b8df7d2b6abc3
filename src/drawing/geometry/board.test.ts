import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Board } from "./board.ts";
import { type Box, overlapArea } from "./boxes.ts";

const boxAt = (left: number): Box => ({ left, top: 0, right: left + 10, bottom: 10 });

test("a box is free if it keeps the margin to all taken ones", () => {
	const board = new Board([boxAt(0)], 2);
	expect([5, 11, 12].map((left) => board.isFree(boxAt(left)))).toEqual([false, false, true]);
});

test("the first box that is free and accepted is taken, and only once", () => {
	const board = new Board([boxAt(0)]);
	const take = () => board.takeFirstFree([0, 10, 20, 30].map(boxAt), ({ left }) => left !== 10)?.left;
	expect([take(), take(), take()]).toEqual([20, 30, undefined]);
});

test("the search finds the lowest total cost, although it skips candidates", async () => {
	const number = fc.integer({ min: 0, max: 60 });
	const box = number.map(boxAt);
	const candidates = fc.array(fc.record({ box, cost: number, extra: number }), { minLength: 1 });
	const findsLowest = fc.property(fc.array(box), candidates, (taken, given) => {
		const totalOf = ({ box, cost, extra }: (typeof given)[number]): number =>
			taken.reduce((sum, other) => sum + overlapArea(box, other), cost + extra);
		const found = new Board(taken).findCheapest(given, {
			ofCovering: (coveredPx2) => coveredPx2,
			ofSurroundings: ({ extra }) => extra,
		});
		expect(totalOf(found)).toBe(Math.min(...given.map(totalOf)));
	});
	await fc.assert(findsLowest, { seed: 1, numRuns: 200 });
});
