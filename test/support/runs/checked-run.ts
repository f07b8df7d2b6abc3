/** Runs a plan to its end inline on the real kernel, checking the invariants of its services. */
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { collectInvariants, InvariantMonitor } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { ServiceRegistry } from "../../../src/core/node-api.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

export interface CheckedRun {
	/** The kernel in its final state. */
	readonly kernel: Kernel;
	readonly invariants: InvariantMonitor;
}

export interface CheckedRunOptions {
	readonly plan: Plan;
	readonly registry: ServiceRegistry;
	readonly seed: number;
}

export function runWithInvariants(
	{ plan, registry, seed }: CheckedRunOptions,
	...observers: readonly EventObserver[]
): CheckedRun {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const invariants = new InvariantMonitor(plan, collectInvariants(plan, registry));
	for (const observer of [invariants, ...observers]) kernel.log.observe(observer);
	kernel.advance({ untilUs: plan.untilUs });
	return { kernel, invariants };
}
