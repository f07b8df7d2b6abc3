/**
 * One run of a service under the faults of src/engine/faults, with its invariants and the checks of its end state.
 */

import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { collectInvariants, InvariantMonitor, type InvariantResult } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { Inspection } from "../../../src/core/node-api.ts";
import { FaultInjector } from "../../../src/engine/faults/injector.ts";
import type { PlannedRun } from "../../../src/engine/faults/seed-runs.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { faultLine } from "../../../src/shared/search/fault-kinds.ts";
import type { ClusterUnderTest } from "./cluster.ts";
import { FactList } from "./fact-list.ts";

/** Every fault has ended by itself, but a node may have stopped on its own, and the lab's links may lose messages. */
function healCommands(kernel: Kernel): readonly string[] {
	const { nodes, switches, links } = kernel.plan;
	const vertexNames = [...nodes, ...switches].map(({ name }) => name);
	const lines = ["heal all"];
	for (const [node, { name }] of nodes.entries()) {
		const status = kernel.nodes[node]?.status;
		if (status === "down") lines.push(`restart ${name}`);
		if (status === "paused") lines.push(`resume ${name}`);
	}
	for (const { a, b, forward, backward } of links) {
		if (forward.lossRatio > 0 || backward.lossRatio > 0)
			lines.push(`set link ${vertexNames[a]} ${vertexNames[b]} lossRatio 0`);
	}
	return lines;
}

export interface RunOptions {
	readonly cluster: ClusterUnderTest;
	readonly seed: number;
	/** Default: the first run of the seed. */
	readonly planned?: PlannedRun;
	readonly observers?: readonly EventObserver[];
	/** Called at the end with the result of each invariant. */
	readonly onInvariantResults?: (results: readonly InvariantResult[]) => void;
}

/** @returns one message per problem; that of a violation starts with the invariant's name */
export function runUnderFaults(options: RunOptions): { readonly problems: readonly string[] } {
	const { cluster, seed, planned, observers = [] } = options;
	const { plan, registry, healUs } = cluster;
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	for (const fault of planned?.given ?? []) kernel.command(faultLine(fault), fault.atUs);
	const facts = new FactList(plan);
	const invariants = new InvariantMonitor(plan, collectInvariants(plan, registry));
	for (const observer of [invariants, facts, ...observers]) kernel.log.observe(observer);
	const driver = planned?.drive(kernel) ?? new FaultInjector(kernel, cluster);
	while (driver.advance({ untilUs: healUs + 1 }) !== "until");
	for (const line of healCommands(kernel)) kernel.command(line);
	while (kernel.advance({ untilUs: plan.untilUs }) !== "until");
	const inspect = (node: string, service: string): Inspection =>
		(kernel.inspect(nodeIndex(plan, node))?.[service] ?? {}) as Inspection;
	const invariantResults = invariants.verdicts();
	options.onInvariantResults?.(invariantResults);
	const problems = [
		...facts.failures.filter((failure) => cluster.isExpectedFailure?.(failure) !== true),
		...invariantResults.flatMap(({ name, violation }) =>
			violation === null || cluster.waivedInvariants?.includes(name) === true
				? []
				: [`${name}: ${violation.description}`],
		),
		...(cluster.checkEndState?.({ facts, inspect }) ?? []),
	];
	kernel.close();
	return { problems };
}

function nodeIndex(plan: Plan, node: string): number {
	return plan.nodes.findIndex(({ name }) => name === node);
}
