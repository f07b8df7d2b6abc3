import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/lab-run.ts";
import { ControlMarkFold } from "./control-marks.ts";

const plan = labPlan("ping");

test.each([
	[[2, -2, -2], "fault repair fault"],
	[[2, 3, -5], "fault fault repair"],
	[[2, 3, -3, -1], "fault fault repair fault"],
])("the clock steps %j are marked as: %s", (steps, marks) => {
	const fold = new ControlMarkFold(plan);
	const step = (node: number, deltaUs: number) =>
		fold.take({ kind: "clockStepped", node, fields: { deltaUs }, body: new Uint8Array() });
	step(1, -2);
	expect(steps.map((deltaUs) => step(0, deltaUs)).join(" ")).toBe(marks);
});
