/** Follows docs/teachers/own-lab.md. The test of documented commands checks its lesson. */
import { expect, test } from "vitest";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { tutorialLab } from "../../support/teaching/tutorial-lab.ts";

test.each([
	[3, 1],
	[5, 0],
])("with %i servers, the two crashes make %i of the tutorial's three checks fail", (serverCount, failedCount) => {
	const plan = labPlan("two-crashes", {}, tutorialLab(serverCount));
	expect(plan.checks).toHaveLength(3);
	expect(runPlan(plan, 1).failed).toHaveLength(failedCount);
});
