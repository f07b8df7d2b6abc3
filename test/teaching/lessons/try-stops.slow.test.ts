/** The slider of every built-in `try` block leads to the solution, and does not point at it. */
import { expect, test } from "vitest";
import { createPlanCache, readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readTryScales } from "../../../src/main/teaching/lesson-catalog/read-try-scales.ts";
import { tryStops } from "../../../src/renderer/features/lessons/blocks/try-stops.ts";
import { required } from "../../../src/shared/errors.ts";
import type { BlockOf } from "../../../src/teaching/lesson/lesson.ts";
import type { ParameterLimits } from "../../../src/teaching/lesson/progress/parameter-value.ts";
import { requestScales } from "../../../src/teaching/lesson/progress/try-scales.ts";
import { pathLessonIds } from "../../support/teaching/lesson-ids.ts";

const trialsMax = 16;

/** Halves the stops between the nearest trials on either side, as a student would. */
function canReach(value: number, block: Pick<BlockOf<"try">, "unit" | "step">, limits: ParameterLimits): boolean {
	const tried: number[] = [];
	while (tried.length < trialsMax && !tried.includes(value)) {
		const below = Math.max(...tried.filter((trial) => trial < value));
		const above = Math.min(...tried.filter((trial) => trial > value));
		const between = tryStops(block, limits, tried).filter((stop) => stop > below && stop < above);
		const middle = between[Math.floor(between.length / 2)];
		if (middle === undefined) return false;
		tried.push(middle);
	}
	return tried.includes(value);
}

test.each(pathLessonIds())("the sliders of %s reach the solution, which is neither an end nor the middle", (id) => {
	const { lesson } = readLesson(id);
	for (const block of lesson.steps.flatMap(({ blocks }) => blocks).filter((block) => block.kind === "try")) {
		const request = requestScales({ lesson, seed: 1, isAssigned: false }, block);
		const limits = required(readTryScales(request, createPlanCache()).limits, `the limits of #${block.id}`);
		const stops = tryStops(block, limits, []);
		// Only a choice of three values has no slider.
		if (stops.length === 0 && Number(limits.max) - Number(limits.min) < 3) continue;
		const solution = Number(block.solution);
		expect([stops[0], stops[(stops.length - 1) / 2], stops.at(-1)], block.id).not.toContain(solution);
		expect(canReach(solution, block, limits), block.id).toBe(true);
	}
});

test.each([
	[437, { unit: "ms", step: 1 }, { type: "duration", min: "0us", max: "1min" }],
	[2.3, { unit: "s", step: null }, { type: "duration", min: "100ms", max: "1h" }],
	[12.5, { unit: "%", step: 0.5 }, { type: "number", min: 0, max: 1 }],
	[-137, { unit: "", step: null }, { type: "integer", min: -1_000, max: 1_000 }],
] as const)("finer stops between two trials lead to %d", (value, block, limits) => {
	expect(canReach(value, block, limits)).toBe(true);
});

test("`sliderMax` shortens the range, but not beyond the lab's", () => {
	const limits = { type: "duration", min: "1s", max: "6s" } as const;
	expect(tryStops({ unit: "s", step: 1, sliderMax: 4 }, limits, [])).toEqual([1, 2, 3, 4]);
	expect(tryStops({ unit: "s", step: 1, sliderMax: 9 }, limits, []).at(-1)).toBe(6);
});

test("a count has only whole stops, and a range in another unit has none", () => {
	const limits = { type: "integer", min: 0, max: 1_000 } as const;
	expect(tryStops({ unit: "", step: null }, limits, [4, 5]).every(Number.isInteger)).toBe(true);
	expect(tryStops({ unit: "servers", step: 1 }, { type: "duration", min: "1s", max: "9s" }, [])).toEqual([]);
});
