/** Compares the `threads` executor with `inline` on the beginning of a lab. */
import { expect } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { runPlan } from "../../support/runs/lab-run.ts";
import { builtThreads } from "../../support/threads/built-threads.ts";

/** The time by which the run has about this many events, or its end. */
function findTimeAtEventCount(plan: Plan, eventCount: number): number {
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	let untilUs = 0;
	while (untilUs < plan.untilUs && kernel.log.eventCount < eventCount) {
		untilUs = Math.min(plan.untilUs, untilUs + Math.ceil(plan.untilUs / 1_000));
		kernel.advance({ untilUs });
	}
	kernel.close();
	return untilUs;
}

export async function expectSameWithThreads(plan: Plan): Promise<void> {
	// With dozens of threads each event is expensive.
	const untilUs = findTimeAtEventCount(plan, plan.nodes.length > 24 ? 1_000 : 6_000);
	const executor = new ThreadsExecutor({ files: builtThreads });
	const threaded = runPlan(plan, 1, { executor, untilUs });
	await executor.closed;
	expect(threaded).toEqual(runPlan(plan, 1, { untilUs }));
}
