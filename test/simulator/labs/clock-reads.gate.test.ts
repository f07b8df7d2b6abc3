/** What the Clock tool says about a node's readings of its time of day. The slow tier tests every lab. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { registry, serviceProfiles } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { mayReadTimeOfDay } from "../../../src/shared/service/time-of-day.ts";
import { expectHarmlessJumps } from "../../support/runs/harmless-jumps.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const freePlan = (lab: string, parameters = {}): Plan =>
	labPlan(lab, { freePlay: true, untilUs: 3_000_000, parameters });

const readersOf = ({ nodes }: Plan): readonly string[] =>
	nodes.filter((node) => mayReadTimeOfDay(node, serviceProfiles)).map(({ name }) => name);

test.each(["split-brain", "failure-detectors", "leader-election", "shopping-cart", "front-door"])(
	"a jump of the clocks that are said not to matter changes nothing in %s",
	(lab) => {
		expect(expectHarmlessJumps(freePlan(lab))).toBeGreaterThan(1);
	},
);

test("a service's config decides whether it may read the time of day", () => {
	expect(readersOf(freePlan("split-brain"))).toEqual([]);
	expect(readersOf(freePlan("split-brain", { clock: "time-of-day" }))).toEqual(["server-1", "server-2"]);
	expect(readersOf(labPlan("gossip"))).toEqual([]);
	expect(readersOf(freePlan("gossip"))).toHaveLength(freePlan("gossip").nodes.length);
});

test.each([
	["split-brain", { clock: "time-of-day" }],
	["failure-detectors", { detector: "fixed", clock: "time-of-day" }],
])("with clock: time-of-day in %s, the nodes that are said to read it are those that do", (lab, parameters) => {
	const plan = freePlan(lab, parameters);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	kernel.advance({ untilUs: 3_000_000 });
	const readers = plan.nodes.filter((_, node) => kernel.inspectNode(node)?.wallReads !== 0).map(({ name }) => name);
	kernel.close();
	expect(readers).not.toEqual([]);
	expect(readersOf(plan)).toEqual(readers);
});

test("a service without a profile may read the time of day", () => {
	expect(freePlan("ping").nodes.map((node) => mayReadTimeOfDay(node, []))).not.toContain(false);
});

test("readings are counted, except those for the inspector", () => {
	const plan = freePlan("clock-sync");
	const node = plan.nodes.findIndex(({ name }) => name === "slow");
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const readCount = (): number | undefined => kernel.inspectNode(node)?.wallReads;
	kernel.advance({ untilUs: plan.untilUs });
	const before = readCount() ?? 0;
	expect(before).toBeGreaterThan(0);
	expect(readCount()).toBe(before);
	kernel.close();
});
