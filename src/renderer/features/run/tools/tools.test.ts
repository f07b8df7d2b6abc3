import { describe, expect, test } from "vitest";
import { commandExamples } from "../../../../../test/support/kernel/command-examples.ts";
import { startProbedRun } from "../../../../../test/support/kernel/fault-probe.ts";
import { descriptors } from "../../../../shared/command/command.ts";
import { Projection } from "../../../../shared/projection/projection.ts";
import { moreTools } from "../actions/more-tools.ts";
import { singleFaults } from "../actions/repairs.ts";
import { targetName } from "../actions/targets.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { type ActionTool, crashTool, cutTool, partitionTool, repairTool } from "../state/commands/tool.ts";
import { effectOf, type ToolContext, type ToolEffect } from "./tool-effect.ts";
import { stepTarget, targetsOf } from "./tool-targets.ts";

/** The state of a real kernel after these commands. */
function stateAfter(...lines: readonly string[]): ToolContext {
	const { kernel } = startProbedRun(...lines);
	const projection = new Projection(kernel.plan);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	kernel.advance({ untilUs: 2_000 });
	return { plan: kernel.plan, view: projection.snapshot(), picked: new Set(), hasEnded: false };
}

const healthy = stateAfter();
const { plan } = healthy;
const indexOf = (name: string): number => plan.nodes.findIndex((candidate) => candidate.name === name);
const node = (name: string): DrawnTarget => ({ kind: "node", node: indexOf(name) });
const link = (from: string, to: string): DrawnTarget => ({
	kind: "link",
	link: plan.links.findIndex(({ a, b }) => a === indexOf(from) && b === indexOf(to)),
});
const wall: DrawnTarget = { kind: "wall" };
const others = Object.values(moreTools(plan)).flat();
const other = (label: string): ActionTool => others.find((tool) => tool.label === label) as ActionTool;

function linesOf(effect: ToolEffect): readonly string[] {
	if (effect.kind === "repair") return effect.lines;
	return effect.kind === "action" && effect.action.line !== undefined ? [effect.action.line] : [];
}
const faultsAfter = (...lines: readonly string[]): readonly string[] =>
	singleFaults(stateAfter(...lines)).map(({ text }) => text);

describe("a fault tool", () => {
	test("names its target and breaks only that", () => {
		const crash = effectOf(crashTool, node("web-3"), healthy);
		expect(crash.text).toBe("Crash web-3");
		expect(faultsAfter(...linesOf(crash))).toEqual(["web-3 is down"]);
		const cut = effectOf(cutTool, link("a", "b"), healthy);
		expect(cut.text).toBe("Cut a — b");
		expect(faultsAfter(...linesOf(cut))).toEqual(["The link between a and b is cut"]);
	});

	test.each(["hold a b", "cut a -> b", "partition {a} {b}"])("still cuts a link after %s", (line) => {
		const lines = linesOf(effectOf(cutTool, link("a", "b"), stateAfter(line)));
		expect(faultsAfter(line, ...lines)).toContain("The link between a and b is cut");
	});

	test.each([
		[crashTool, node("a"), ["crash a"], "a is already down"],
		[cutTool, link("a", "b"), ["cut a b"], "The link between a and b is cut already"],
		[other("Pause"), node("a"), ["crash a"], "a is down. Only a running node can be paused"],
		[other("Pause"), node("a"), ["pause a"], "a is paused. Only a running node can be paused"],
		[crashTool, link("a", "b"), [], "“Crash” needs a node"],
		[crashTool, wall, [], "“Crash” needs a node"],
		[cutTool, null, [], "“Cut” needs a link"],
		[partitionTool, null, [], "“Partition” needs a node"],
	] as const)("says why it does nothing (%#)", (tool, target, lines, text) => {
		expect(effectOf(tool, target, stateAfter(...lines))).toEqual({ kind: "refusal", text });
	});

	test.each([crashTool, partitionTool, repairTool])("does nothing at the end of a run: $label", (tool) => {
		expect(effectOf(tool, node("a"), { ...stateAfter("pause a"), hasEnded: true })).toMatchObject({
			kind: "refusal",
			text: expect.stringContaining("has ended"),
		});
	});
});

describe("the repair tool", () => {
	const lastingLines = commandExamples.filter(([, kind]) => descriptors[kind].inverse !== null).map(([line]) => line);

	test.each(lastingLines)("finds and ends %s", (line) => {
		const broken = stateAfter(line);
		const targets = targetsOf(repairTool, broken);
		expect(targets).toHaveLength(1);
		const repaired = stateAfter(line, ...linesOf(effectOf(repairTool, targets[0] ?? null, broken)));
		// A restarted node is still starting.
		expect(singleFaults(repaired).filter(({ kind }) => kind !== "restart")).toEqual([]);
	});

	test("ends all faults of its target, and no other, even among many like faults", () => {
		const lines = ["slow * 4x", "fill disk a", "pause a", "cut a b"];
		const repairs = linesOf(effectOf(repairTool, node("a"), stateAfter(...lines)));
		const before = faultsAfter(...lines);
		expect(before.filter((text) => text.startsWith("a "))).toHaveLength(3);
		expect(faultsAfter(...lines, ...repairs)).toEqual(before.filter((text) => !text.startsWith("a ")));
	});

	test("heals a cut link before the partition that blocks it, and a partition without the cut links", () => {
		const lines = ["partition {a} {b c}", "cut a b"];
		const remaining = (target: DrawnTarget): readonly string[] =>
			faultsAfter(...lines, ...linesOf(effectOf(repairTool, target, stateAfter(...lines))));
		expect(remaining(link("a", "b"))).toEqual([expect.stringContaining("is partitioned")]);
		expect(remaining(wall)).toEqual(["The link between a and b is cut"]);
		expect(remaining(link("a", "c"))).toEqual(["The link between a and b is cut"]);
	});

	test.each([
		[node("a"), ["crash b"], /^a is not broken$/],
		[node("a"), ["partition {a c} {b}"], /select its wall$/],
		[node("a"), ["fail drive a 0"], /^a has had 1 permanent drive failure/],
		[null, [], /^Nothing is broken$/],
		[null, ["crash b"], /^Select a broken node/],
	] as const)("says why it does nothing (%#)", (target, lines, text) => {
		expect(effectOf(repairTool, target, stateAfter(...lines))).toEqual({
			kind: "refusal",
			text: expect.stringMatching(text),
		});
	});
});

test.each([
	["Pause", "pause a"],
	["Slow down…", "slow a 4x"],
	["Isolate node", expect.stringMatching(/^partition \{a\} /)],
	["Hold messages", expect.stringMatching(/^(hold|clog) a b$/)],
	["Latency…", "set link a b floorUs 100ms"],
	["Loss…", "set link a b lossRatio 0.1"],
])("the tool %s under More leads to its command", (label, line) => {
	const tool = other(label);
	const effect = effectOf(tool, tool.target === "node" ? node("a") : link("a", "b"), healthy);
	expect(effect.kind === "action" && (effect.action.items?.[0] ?? effect.action).line).toEqual(line);
});

describe("stepping by keyboard", () => {
	test.each([1, -1] as const)("reaches every link once in direction %i, and wraps around", (step) => {
		const targets = targetsOf(cutTool, healthy);
		const visited: DrawnTarget[] = [];
		for (let count = 0; count <= plan.links.length; count++)
			visited.push(stepTarget(targets, { from: visited.at(-1) ?? null, step }, plan) as DrawnTarget);
		expect(new Set(visited.map((target) => targetName(healthy, target))).size).toBe(plan.links.length);
		expect(visited.at(-1)).toEqual(visited[0]);
	});

	test("begins at a link of the selected node", () => {
		const first = stepTarget(targetsOf(cutTool, healthy), { from: node("d"), step: 0 }, plan) as DrawnTarget;
		expect(targetName(healthy, first).split(" — ")).toContain("d");
	});

	test("finds nothing to repair in a healthy cluster", () => {
		expect(stepTarget(targetsOf(repairTool, healthy), { from: null, step: 1 }, plan)).toBeUndefined();
	});
});
