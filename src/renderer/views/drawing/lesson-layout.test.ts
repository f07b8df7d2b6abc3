import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/lab-run.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { layOutLesson } from "./lesson-layout.ts";

test("a region is left out once all of its nodes are hidden", () => {
	const plan = labPlan("movie-night");
	const drawnSwitches = (...hide: readonly string[]): readonly string[] => {
		const { vertices } = layOutLesson(plan, { width: 800, height: 600 }, { hide });
		return planIndexOf(plan).vertexNames.filter((_, vertex) => vertex >= plan.nodes.length && vertices[vertex]);
	};
	expect(drawnSwitches("texas-origin")).toEqual(["chicago", "ohio", "texas"]);
	expect(drawnSwitches("texas-origin", "names-texas")).toEqual(["chicago", "ohio"]);
});
