import { expect, test } from "vitest";
import { start } from "../../../test/browser/window/view-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { findUnusedNodes } from "../../drawing/topology/unused-nodes.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { captions } from "./captions.ts";

const unusedNames = (plan: Plan): readonly string[] =>
	[...findUnusedNodes(plan)].map((node) => plan.nodes[node]?.name ?? "");

test.each([
	["none", ["board-1", "board-2", "witness", "power"]],
	["quorum", ["board-1", "board-2", "power"]],
	["lease", ["board-1", "board-2", "power"]],
	["stonith", ["witness"]],
])("with the guard %s, the unused nodes are those that get no message in two takeovers", (guard, names) => {
	const plan = labPlan("split-brain", { parameters: { guard } });
	const run = start(plan);
	run(2_000_000);
	run(3_000_000, "crash server-1");
	run(3_000_000, "restart server-1");
	const { cluster } = run(3_000_000, "crash server-2");
	const silent = cluster.nodes.filter(({ messagesIn, messagesOut }) => messagesIn + messagesOut === 0);
	expect(silent.map(({ name }) => name)).toEqual(names);
	expect(unusedNames(plan)).toEqual(names);
});

test("a node that the scenario names is used, and so is every node of a lab without a pair", () => {
	const plan = labPlan("split-brain", { story: ["1s cut power board-1"] });
	expect(unusedNames(plan)).toEqual(["board-2", "witness"]);
	expect(unusedNames(labPlan("front-door"))).toEqual([]);
});

test("the link between the servers is named for its heartbeats", () => {
	const plan = labPlan("split-brain");
	const { linkNames = [] } = captions.read(start(plan)(1_000_000));
	const named = [...linkNames].map(([link, { text }]) => [plan.links[link]?.a, plan.links[link]?.b, text]);
	expect(named).toEqual([[0, 1, "heartbeats"]]);
});
