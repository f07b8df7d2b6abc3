import { expect, test } from "vitest";
import { vectorClocks, vectorClockText, vectorSum } from "./vector-order.ts";

const event = (index: number, node: number) => ({ index, node });
/** a: 0 send, 3 local. b: 1 local, 2 receives 0, 4 sends. c: 5 local, 6 receives 4. */
const events = [event(0, 0), event(1, 1), event(2, 1), event(3, 0), event(4, 1), event(5, 2), event(6, 2)];
const clocks = vectorClocks(
	events,
	[
		{ sentIndex: 0, endIndex: 2 },
		{ sentIndex: 4, endIndex: 6 },
		{ sentIndex: 3, endIndex: -1 },
	],
	3,
);
const clockOf = (index: number): number[] => [...(clocks.get(index) ?? [])];

test("a node increments its own entry and merges the clock of a received message", () => {
	expect(clockOf(0)).toEqual([1, 0, 0]);
	expect(clockOf(2)).toEqual([1, 2, 0]);
	expect(clockOf(3)).toEqual([2, 0, 0]);
	expect(clockOf(6)).toEqual([1, 3, 2]);
});

test("the sum grows along every causal path, and concurrent events have incomparable clocks", () => {
	for (const [before, after] of [
		[0, 2],
		[2, 4],
		[4, 6],
		[0, 3],
	] as const)
		expect(vectorSum(clocks.get(before) as Uint32Array)).toBeLessThan(vectorSum(clocks.get(after) as Uint32Array));
	expect(clockOf(3).some((count, i) => count > (clockOf(6)[i] as number))).toBe(true);
	expect(clockOf(6).some((count, i) => count > (clockOf(3)[i] as number))).toBe(true);
});

test("events without a node have no clock, and the text lists only visible lanes", () => {
	expect(vectorClocks([event(0, -1)], [], 2).size).toBe(0);
	expect(vectorClockText(clocks.get(6) as Uint32Array, [2, 0])).toBe("(2 1)");
});
