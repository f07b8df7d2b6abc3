/** The faults that invariants see, on the real kernel. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { InvariantMonitor } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { FaultState } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const idle = { services: [] };
const trio = tinyPlan({ nodes: { a: idle, b: idle, c: idle }, untilUs: 10_000_000 }, registry);

function faultsAfter(
	lines: readonly string[],
	{ lab = trio, untilUs = lab.untilUs }: { lab?: typeof trio; untilUs?: number } = {},
): FaultState {
	const plan = { ...lab, story: [...lab.story, ...lines.map((line) => parseScheduled(line, lab))] };
	const states: FaultState[] = [];
	const start = () => ({ onFact: () => null, onFaults: (faults: FaultState) => void states.push(faults) });
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	kernel.log.observe(new InvariantMonitor(plan, [{ name: "test", shows: "", facts: [], start }]));
	kernel.advance({ untilUs });
	return states.at(-1)!;
}

test("a node is stopped from its crash until it has booted, and while it is paused", () => {
	const lines = ["1s crash a for 1s", "1s pause b for 500ms", "1s pause c"];
	expect(Object.fromEntries(faultsAfter(lines, { untilUs: 2_000_001 }).stopped)).toEqual({ a: "down", c: "paused" });
	const { stopped, changedUs } = faultsAfter(lines);
	expect([[...stopped.keys()], changedUs]).toEqual([["c"], 2_000_000 + trio.nodes[0]!.bootDelayUs]);
});

test("a partition separates only nodes in different groups, and is no other fault", () => {
	const faults = faultsAfter(["1s partition {a} {b}", "2s cut a b for 1s"]);
	expect([faults.separates("a", "b"), faults.separates("a", "c"), faults.hasOtherFaults]).toEqual([true, false, false]);
	expect(faultsAfter(["1s partition {a} {b} for 1s"]).separates("a", "b")).toBe(false);
});

test("a filter is known for each direction while it lasts", () => {
	const { filterBetween } = faultsAfter(["1s set link b -> a filter 7", "1s set link a c filter 8 for 1s"]);
	expect([filterBetween("b", "a"), filterBetween("a", "b"), filterBetween("a", "c")]).toEqual([7, 0, 0]);
});

test.each(["cut a -> b", "hold a b", "set link a b lossRatio 0.1", "slow a 2x", "slow disk a 2x", "fill disk a"])(
	"%s is another fault while it lasts",
	(line) => {
		expect(faultsAfter([`1s ${line}`]).hasOtherFaults).toBe(true);
		expect(faultsAfter([`1s ${line} for 1s`])).toMatchObject({ hasOtherFaults: false, changedUs: 2_000_000 });
	},
);

test("a message's delays add up, and a drop counts at its time", () => {
	const nodes = { a: { services: [{ service: "ping", config: { peer: "b" } }] }, b: { services: ["echo"] } };
	const lab = tinyPlan({ nodes, physics: { floorUs: 5_000_000 }, untilUs: 4_000_000 }, registry);
	expect(faultsAfter(["2s delay a#1 2s", "3s delay a#1 500ms"], { lab }).messageFaultUs).toBe(4_500_000);
	expect(faultsAfter(["3s drop a#1"], { lab })).toMatchObject({ messageFaultUs: 3_000_000, changedUs: 0 });
});

test("a node that crashes by itself is no fault", () => {
	const lab = labPlan("misbehaving", { variant: "throws" });
	const faults = faultsAfter([], { lab: { ...lab, story: [] } });
	expect([faults.stopped.size, faults.changedUs]).toEqual([0, 0]);
});
