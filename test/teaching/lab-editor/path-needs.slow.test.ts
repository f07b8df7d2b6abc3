/** Compares the editor's knowledge of who talks to whom with the messages of real runs. */
import { globSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { findPathNeeds } from "../../../src/lab-editor/advice/path-needs.ts";
import { checkEditedLab } from "../../../src/main/programs/editor-check.ts";
import { registry } from "../../../src/os/registry.ts";
import { labIds, labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { catalogue, outlineOf } from "./editing.ts";
import { observeTraffic, pairOf } from "./traffic.ts";

test.each(labIds.filter((lab) => lab !== "misbehaving"))(
	"every message of %s travels between nodes that need a path",
	(lab) => {
		const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {} });
		const needs = findPathNeeds(plan.nodes, catalogue);
		const needed = new Set(needs.flatMap(({ node, receivers }) => receivers.map((receiver) => pairOf(node, receiver))));
		const { pairs } = observeTraffic(plan, 6_000_000);
		expect([...pairs].filter((pair) => !needed.has(pair))).toEqual([]);
	},
);

/** The students of design-failover have to add a link. */
const completeLabs = globSync("resources/**/lab.yaml").filter((file) => !file.includes("design-failover"));

test.each(completeLabs)("%s has no missing path and no next step", (file) => {
	const text = readFileSync(file, "utf8");
	const { problems } = checkEditedLab({ text, folder: dirname(file) }, registry.values());
	expect(problems.filter(({ message }) => message.includes("cannot reach"))).toEqual([]);
	expect(findNextSteps(outlineOf(text), catalogue)).toEqual([]);
});
