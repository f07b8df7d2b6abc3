import { expect, test } from "vitest";
import type { Causality } from "../../features/run/state/run-state.ts";
import { computeHighlight, toEventIndexes } from "./highlight.ts";

const causality = { index: 5, past: new Set([1, 2]), future: new Set([8, 9]) } as unknown as Causality;

test("source events before, after, around or concurrent with the selection give past, future, both or no highlight", () => {
	expect([computeHighlight(causality, 1), computeHighlight(causality, 8), computeHighlight(causality, 3)]).toEqual([
		"past",
		"future",
		undefined,
	]);
	expect([
		computeHighlight(causality, [1, 2]),
		computeHighlight(causality, [3, 9]),
		computeHighlight(causality, [9, 3, 1]),
		computeHighlight(causality, [3, 4]),
	]).toEqual(["past", "future", "both", undefined]);
});

test("the selected event takes precedence over other source events", () => {
	expect([computeHighlight(causality, 5), computeHighlight(causality, [1, 5, 9])]).toEqual(["self", "self"]);
});

test("there is no highlight without source events or without a selection", () => {
	expect([computeHighlight(causality, -1), computeHighlight(causality, []), computeHighlight(null, 1)]).toEqual([
		undefined,
		undefined,
		undefined,
	]);
	expect(toEventIndexes([-1, 4])).toEqual([4]);
});
