/** The lesson captions of snapshots, tickets and deadlocks in real runs, compared with the services' own state. */

import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { hasLastingCycle, readDeadlockMembers } from "../../../src/os/deadlock/view/model.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { readShelves } from "../../../src/os/tickets/view/shelves.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import type { CaptionProps } from "../../../src/shared/view/view.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

function start(plan: Plan) {
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const facts = new LatestFacts();
	const projection = new Projection(plan, serviceProfiles);
	kernel.log.observe(facts);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	const run = (durationUs: number, ...lines: readonly string[]): CaptionProps => {
		for (const line of lines) kernel.command(line);
		kernel.advance({ untilUs: kernel.nowUs + durationUs });
		const cluster = projection.snapshot();
		return {
			plan,
			cluster,
			atUs: kernel.nowUs,
			facts: facts.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }) => plan.names[name] ?? "",
		};
	};
	return { run, inspect: (node: number, service: string) => kernel.inspect(node)?.[service] ?? {} };
}

test.each([
	["memory", "count in memory"],
	["disk", "count on disk"],
])("with storage in %s, the server's shelf has its count, also after a restart and a wipe", (storage, label) => {
	const { run, inspect } = start(labPlan("tickets", { variant: "no-faults", parameters: { storage } }));
	const expectCount = (props: CaptionProps): void =>
		expect(readShelves(props).at(-1)?.tokens[0]?.text).toBe(`${label}: ${inspect(3, "ticket-server").count}`);
	expectCount(run(1_100_000));
	expectCount(run(200_000, "crash server", "restart server"));
	expectCount(run(800_000));
	expectCount(run(200_000, "crash server", "wipe server", "restart server"));
	expectCount(run(800_000));
});

test("a cycle counts as lasting only from the time at which its last member began to wait", () => {
	const { run } = start(labPlan("deadlock", { parameters: { detector: "off" } }));
	expect(hasLastingCycle(readDeadlockMembers(run(5_000)), 5_000)).toBe(false);
	const members = readDeadlockMembers(run(2_000_000));
	expect([hasLastingCycle(members, 0), hasLastingCycle(members, 2_000_000)]).toEqual([false, true]);
});
