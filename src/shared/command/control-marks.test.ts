import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { encode } from "../codec.ts";
import { ControlMarkFold } from "./control-marks.ts";

const plan = labPlan("ping");

test.each([
	[[2, -2, -2], "fault repair fault"],
	[[2, 3, -5], "fault fault repair"],
	[[2, 3, -3, -1], "fault fault repair fault"],
])("the clock steps %j are marked as: %s", (steps, marks) => {
	const fold = new ControlMarkFold(plan);
	const step = (node: number, deltaUs: number) =>
		fold.take({ kind: "clockStepped", node, atUs: 0, fields: { deltaUs }, body: new Uint8Array() });
	step(1, -2);
	expect(steps.map((deltaUs) => step(0, deltaUs)).join(" ")).toBe(marks);
});

test.each([
	["0|1|23, 0|123", "fault repair"],
	["0|123, 0|1|23", "fault fault"],
	["0|1|23, 02|13", "fault fault"],
	["0|1|2, 0|123", "fault fault"],
	["0|1|23, heal, 0|123", "fault repair fault"],
])("the partitions %s are marked as: %s", (partitions, marks) => {
	const fold = new ControlMarkFold(plan);
	const markOf = (text: string) => {
		const sides = text === "heal" ? [] : text.split("|").map((side) => [...side].map(Number));
		const kind = text === "heal" ? "partitionHealed" : "networkPartitioned";
		return fold.take({ kind, node: -1, atUs: 0, fields: {}, body: encode(sides) });
	};
	expect(partitions.split(", ").map(markOf).join(" ")).toBe(marks);
});
