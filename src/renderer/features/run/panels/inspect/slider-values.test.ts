import { expect, test } from "vitest";
import { labPlan } from "../../../../../../test/support/runs/lab-run.ts";
import { describeBranchChange } from "../../../../../shared/command/command-differences.ts";
import { canonicalLine } from "../../../../../shared/command/command-grammar.ts";
import { latencySliders, loadSlider } from "./slider-values.ts";

const unchanged = { nodes: [], links: [] };
const plan = labPlan("front-door", { freePlay: true });
const linesFor = (links: readonly number[], us: number, view: Parameters<typeof latencySliders>[2] = unchanged) =>
	latencySliders(links, plan, view).map((slider) => slider.lineFor(us));

test("a few links have a slider each, and many share one if a pattern names just them", () => {
	expect(linesFor([0, 1], 200_000)).toEqual([
		"set link crowd balancer floorUs 200ms",
		"set link balancer web-1 floorUs 200ms",
	]);
	expect(linesFor([1, 2, 3, 4, 5], 200_000)).toEqual(["set link balancer web-* floorUs 200ms"]);
	expect(linesFor([0, 1, 2, 3, 4], 200_000)).toHaveLength(5);
});

test("the lab's latency is restored, not set", () => {
	expect(linesFor([0], 40_000)).toEqual(["set link crowd balancer floorUs default"]);
});

test("directions with different latencies have a slider each", () => {
	const overrides = { forward: { floorUs: 1_000 }, backward: {} };
	const links = [{ name: "", forward: "up", backward: "up", dropped: 0, changes: [], overrides } as const];
	expect(linesFor([0], 5_000, { links })).toEqual([
		"set link crowd -> balancer floorUs 5ms",
		"set link balancer -> crowd floorUs 5ms",
	]);
});

test("only a crowd has a slider for its load", () => {
	expect(plan.nodes.flatMap((_, node) => loadSlider(node, plan, unchanged)?.value ?? [])).toEqual([15]);
});

test("a branch is named after the slider's new value", () => {
	const lines = [loadSlider(0, plan, unchanged)?.lineFor(40) ?? "", ...linesFor([0], 200_000)];
	const names = lines.map((line) =>
		describeBranchChange({ commands: [{ atUs: 1, line: canonicalLine(line, plan) }], parentCommands: [] }, plan),
	);
	expect(names.map((name) => name.replace(/\s/g, " "))).toEqual([
		"with 40 visitors a second",
		"with a latency of 200 ms",
	]);
});
