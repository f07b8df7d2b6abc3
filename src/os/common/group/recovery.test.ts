/** The recovery of a group, through the services that use it. */
import { expect, test } from "vitest";
import { firstSeeds } from "../../../../test/support/depth.ts";
import { EventList } from "../../../../test/support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../../../test/support/runs/lab-run.ts";
import { mixHash } from "../../../shared/hashing/hash.ts";

/** Short faults that overlap each other and the recoveries from earlier ones, during the first 10 seconds. */
function drawFaults(seed: number): readonly string[] {
	return Array.from({ length: 12 }, (_, index) => {
		const draw = (purpose: number, below: number): number => mixHash(seed * 1_000 + index * 10 + purpose) % below;
		const node = 1 + draw(0, 4);
		const pair = `node-${node} node-${1 + (node % 4)}`;
		const fault = [`crash node-${node}`, `cut ${pair}`, `clog ${pair}`, `pause node-${node}`][draw(1, 4)];
		return `${1 + draw(2, 8_000)}ms ${fault} for ${20 + draw(3, 1_500)}ms`;
	});
}

test.each([
	...["central", "token-ring", "ricart-agrawala", "maekawa"].map(
		(algorithm) => ["mutual-exclusion", { algorithm, think: "200ms" }, "one-at-a-time"] as const,
	),
	["deadlock", {}, "none-imagined"] as const,
])("%s with %o passes %s under random faults, and every member resumes", (lab, parameters, check) => {
	for (const seed of firstSeeds(2, 60)) {
		const story = drawFaults(seed);
		const plan = labPlan(lab, { freePlay: true, untilUs: 25e6, parameters: { ...parameters, members: "4" }, story });
		const list = new EventList(plan);
		expect(runPlan(plan, seed, { observers: [list] }).failed, `seed ${seed}`).not.toContain(check);
		const working = list.of("spanFinished").flatMap(({ atUs, node }) => (atUs > 18e6 ? [node] : []));
		expect(new Set(working).size, `seed ${seed}`).toBe(4);
	}
});
