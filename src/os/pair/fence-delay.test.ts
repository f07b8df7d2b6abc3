import { expect, test } from "vitest";
import { runCluster } from "../../../test/support/runs/cluster-run.ts";
import { labPlan, labText } from "../../../test/support/runs/lab-run.ts";
import { pairCluster, pairRegistry, runPair } from "../../../test/support/services/pair-run.ts";

/** The servers that lose power when both start without the link between them. */
function switchedOff(seed: number, fenceDelay: string): string {
	const lab = {
		pair: { guard: "stonith" },
		story: [[0, "cut s1 s2"]] as const,
		physics: { floorUs: 20_000 },
		untilUs: 1_500_000,
	};
	const cluster = pairCluster(lab);
	const delayed = pairCluster({ ...lab, pair: { ...lab.pair, fenceDelay } });
	const nodes = { ...cluster.nodes, s2: delayed.nodes.s2 as (typeof cluster.nodes)[string] };
	const { list } = runCluster([...pairRegistry.values()], { ...cluster, nodes }, seed);
	return list
		.of("nodeCrashed")
		.map(({ node }) => node)
		.sort()
		.join(" ");
}

test("two servers can switch each other off, unless one of them has a fencing delay", () => {
	const seeds = [1, 2, 3, 4, 5, 6];
	expect(seeds.map((seed) => switchedOff(seed, "0us"))).toContain("s1 s2");
	expect(new Set(seeds.map((seed) => switchedOff(seed, "400ms")))).toEqual(new Set(["s2"]));
});

test("a heartbeat during the fencing delay saves the other server", () => {
	const story = [
		[1_000_000, "cut s1 s2"],
		[1_600_000, "heal all"],
	] as const;
	const crashes = (fenceDelay: string): number =>
		runPair({ pair: { guard: "stonith", fenceDelay }, story, untilUs: 2_500_000 }).list.of("nodeCrashed").length;
	expect([crashes("0us"), crashes("500ms")]).toEqual([1, 0]);
});

test("a fencing delay with another guard is refused", () => {
	const text = labText("split-brain").replace("config: { guard:", "config: { fenceDelay: 1s, guard:");
	expect(() => labPlan("split-brain", {}, text)).toThrow("only stonith switches a server off");
});
