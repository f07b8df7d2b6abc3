import { expect, test } from "vitest";
import { clearOfGoal, resultAxisMax, valueTicks } from "./trial-axes.ts";

test.each([
	[[36], [35, 40]],
	[
		[36, 18, 50],
		[10, 20, 30, 40, 50, 60],
	],
	[
		[0, 2],
		[0, 1, 2, 3],
	],
	[[0.3], [0.25, 0.3, 0.35]],
])("the tested values %j lie between the ticks %j", (values, ticks) => {
	expect(valueTicks(values)).toEqual(ticks);
});

test("the goal stays clear of both ends of the axis, however high a result is", () => {
	expect([[], [54], [159], [9_000]].map((results) => resultAxisMax(results, 10))).toEqual([20, 60, 80, 80]);
});

test("only a label near the goal's line is lifted above it", () => {
	expect([40, 92, 110, 160].map((baselineY) => clearOfGoal(baselineY, 100))).toEqual([40, 85, 85, 160]);
});
