import { expect, test } from "vitest";
import type { Causality } from "../../state/run-state.ts";
import { litOf, statedBy } from "./highlight.ts";

const causality = { index: 5, past: new Set([1, 2]), future: new Set([8, 9]) } as unknown as Causality;

test("source events before, after, around or concurrent with the selection give past, future, both or no highlight", () => {
	expect([litOf(causality, 1), litOf(causality, 8), litOf(causality, 3)]).toEqual(["past", "future", undefined]);
	expect([litOf(causality, [1, 2]), litOf(causality, [3, 9]), litOf(causality, [9, 3, 1]), litOf(causality, [3, 4])]).toEqual([
		"past",
		"future",
		"both",
		undefined,
	]);
});

test("the selected event takes precedence over other source events", () => {
	expect([litOf(causality, 5), litOf(causality, [1, 5, 9])]).toEqual(["self", "self"]);
});

test("there is no highlight without source events or without a selection", () => {
	expect([litOf(causality, -1), litOf(causality, []), litOf(null, 1)]).toEqual([undefined, undefined, undefined]);
	expect(statedBy([-1, 4])).toEqual([4]);
});
