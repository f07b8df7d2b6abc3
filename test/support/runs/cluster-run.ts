/** Runs several services on a few nodes with the real kernel, inline, and returns violations, facts and crashes. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { PlainValue, ServiceDefinition } from "../../../src/core/node-api.ts";
import { EventList, type ListedFact } from "../kernel/event-list.ts";
import { registryOf, type TinyPlan, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "./checked-run.ts";

export type Config = { readonly [key: string]: PlainValue };
export type Scenario = readonly (readonly [atUs: number, line: string])[];

export interface ClusterRun {
	readonly list: EventList;
	/** Violated invariants, each as "name: description". */
	readonly violations: readonly string[];
	/** Messages of exceptions that crashed a node. */
	readonly exceptions: readonly string[];
	facts<Name extends string>(name: Name, node?: string): ListedFact<Name>[];
	/** The service's inspector state at the end of the run. */
	inspect(node: string, service: string): { readonly [field: string]: PlainValue };
}

export function runCluster(
	definitions: readonly ServiceDefinition[],
	tiny: TinyPlan,
	seed: number,
	observers: readonly EventObserver[] = [],
): ClusterRun {
	const registry = registryOf(...definitions);
	const plan = tinyPlan(tiny, registry);
	const list = new EventList(plan);
	const { kernel, invariants } = runWithInvariants({ plan, registry, seed }, list, ...observers);
	return {
		list,
		violations: invariants
			.verdicts()
			.flatMap(({ name, violation }) => (violation === null ? [] : [`${name}: ${violation.description}`])),
		exceptions: list
			.of("nodeCrashed")
			.flatMap(({ fields, body }) => (fields.reason === "exception" ? [String(body)] : [])),
		facts: (name, node) => list.facts(name, node),
		inspect: (node, service) =>
			(kernel.inspect(plan.nodes.findIndex(({ name }) => name === node))?.[service] ?? {}) as {
				readonly [field: string]: PlainValue;
			},
	};
}
