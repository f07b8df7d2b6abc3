import * as fc from "fast-check";
import { expect, test } from "vitest";
import { levelPoints, levelShareText, levelsSummary } from "./level-credit.ts";

const lowerLevels = fc.array(fc.record({ weight: fc.integer({ min: 0, max: 100 }), isPassed: fc.boolean() }), {
	minLength: 1,
	maxLength: 5,
});

test("without the full test, the points are the exact share rounded down to hundredths, and below the maximum", async () => {
	const check = (lower: readonly { weight: number; isPassed: boolean }[], weight: number, hundredths: number): void => {
		const levels = [...lower, { weight, isPassed: false }];
		const total = levels.reduce((sum, level) => sum + BigInt(level.weight), 0n);
		const passed = levels.reduce((sum, level) => sum + (level.isPassed ? BigInt(level.weight) : 0n), 0n);
		const points = levelPoints(levels, hundredths / 100);
		expect(points).toBe(Number((BigInt(hundredths) * passed) / total) / 100);
		expect(points).toBeLessThan(hundredths / 100);
	};
	await fc.assert(
		fc.property(lowerLevels, fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1, max: 10_000 }), check),
		{
			seed: 1,
			numRuns: 2_000,
		},
	);
});

test("all levels give the maximum, whatever its digits", () => {
	expect(levelPoints([{ weight: 3, isPassed: true }], 0.125)).toBe(0.125);
});

test("a share is never rounded up", () => {
	const levels = [
		{ weight: 2, isPassed: true },
		{ weight: 1, isPassed: false },
	];
	expect(levelsSummary(levels)).toBe("Passed 1 of 2 levels: 66.6% of the points.");
	expect(levelShareText({ weight: 1 }, levels)).toBe("33.3%");
});
