import { expect, test } from "vitest";
import { type Causality, coneSideOfEvent, coneSideOfWork } from "./run-state.ts";

const causality = { index: 5, past: new Set([1, 2]), future: new Set([8, 9]) } as unknown as Causality;
const sideOfWork = (startIndex: number, finishIndex: number) => coneSideOfWork(causality, { startIndex, finishIndex });

test("a work span is in the selected event's causal past, its future, both or neither", () => {
	expect([sideOfWork(1, 2), sideOfWork(8, 9), sideOfWork(1, 9), sideOfWork(3, 4)]).toEqual([
		"past",
		"future",
		"both",
		undefined,
	]);
	expect([sideOfWork(1, 5), sideOfWork(5, 9)]).toEqual(["past", "future"]);
	// Unfinished or partly known work.
	expect([sideOfWork(1, -1), sideOfWork(-1, 9), sideOfWork(3, 9), sideOfWork(5, -1)]).toEqual([
		"past",
		"future",
		"future",
		"future",
	]);
});

test("without a selected event, neither events nor work spans have a causal relation", () => {
	expect([coneSideOfEvent(null, 1), coneSideOfWork(null, { startIndex: 1, finishIndex: 2 })]).toEqual([
		undefined,
		undefined,
	]);
});
