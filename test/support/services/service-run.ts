/**
 * Runs one service on several nodes, inline on the real kernel, and offers queries for tests. By default the nodes form
 * a full mesh.
 */
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { InvariantMonitor } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { Inspection, PlainValue, ServiceDefinition } from "../../../src/core/node-api.ts";
import { EventList, type ListedEvent, type ListedFact } from "../kernel/event-list.ts";
import { registryOf, type TinyNode, type TinyPlan, tinyPlan } from "../kernel/tiny-plan.ts";

export interface ServiceRunOptions extends Omit<TinyPlan, "nodes"> {
	readonly definition: ServiceDefinition;
	/** Number of nodes, named n1, n2, ... */
	readonly count: number;
	readonly config?: { readonly [key: string]: PlainValue };
	/** Config overrides by node name. */
	readonly configs?: { readonly [node: string]: { readonly [key: string]: PlainValue } };
	/** Node plan overrides by node name. */
	readonly nodes?: { readonly [node: string]: Partial<TinyNode> };
	readonly seed?: number;
}

export class ServiceRun {
	readonly kernel: Kernel;
	readonly list: EventList;
	readonly #definition: ServiceDefinition;
	readonly #invariants: InvariantMonitor;

	constructor({
		definition,
		count,
		config = {},
		configs = {},
		nodes: nodeOverrides = {},
		seed = 1,
		...tiny
	}: ServiceRunOptions) {
		this.#definition = definition;
		const registry = registryOf(definition);
		const names = Array.from({ length: count }, (_, index) => `n${index + 1}`);
		const nodes = Object.fromEntries(
			names.map((name): [string, TinyNode] => [
				name,
				{ services: [{ service: definition.name, config: { ...config, ...configs[name] } }], ...nodeOverrides[name] },
			]),
		);
		const plan = tinyPlan({ ...tiny, nodes }, registry);
		this.kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
		this.list = new EventList(plan);
		this.kernel.log.observe(this.list);
		this.#invariants = new InvariantMonitor(plan, definition.invariants ?? []);
		this.kernel.log.observe(this.#invariants);
		this.kernel.advance({ untilUs: plan.untilUs });
	}

	/** Sent messages with this name. */
	sent(name: string, node?: string): ListedEvent[] {
		return this.list.of("messageSent", node).filter(({ fields }) => fields.name === name);
	}

	facts<Name extends string>(name: Name, node?: string): ListedFact<Name>[] {
		return this.list.facts(name, node);
	}

	measured(name: string, node?: string): number[] {
		return this.list
			.of("measured", node)
			.filter(({ fields }) => fields.name === name)
			.map(({ fields }) => fields.value as number);
	}

	inspect(node: string): Inspection {
		const index = this.kernel.plan.nodes.findIndex(({ name }) => name === node);
		return (this.kernel.inspect(index)?.[this.#definition.name] ?? {}) as Inspection;
	}

	/** Exceptions that crashed a node; there should be none. */
	get exceptions(): PlainValue[] {
		return this.list.of("nodeCrashed").flatMap(({ fields, body }) => (fields.reason === "exception" ? [body] : []));
	}

	/** The invariant's first violation, or null. */
	violationOf(invariantName: string): string | null {
		const result = this.#invariants.verdicts().find(({ name }) => name === invariantName);
		if (result === undefined) throw new Error(`${this.#definition.name} has no invariant ${invariantName}`);
		return result.violation?.description ?? null;
	}
}

export function runService(options: ServiceRunOptions): ServiceRun {
	return new ServiceRun(options);
}
