/** One run of a service under faults. Faults are generated during the run and recorded, so that it can be replayed. */
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { collectInvariants, InvariantMonitor, type InvariantResult } from "../../src/core/invariants.ts";
import { Kernel, type RecordedCommand } from "../../src/core/kernel.ts";
import type { EventObserver } from "../../src/core/log-sink.ts";
import type { Inspection } from "../../src/core/node-api.ts";
import type { Plan } from "../../src/shared/plan.ts";
import { Choices } from "./choices.ts";
import type { ClusterUnderTest } from "./cluster.ts";
import { drawFaults, type RunningCluster, type TimedCommand, type Wait } from "./draw-faults.ts";
import { FactList } from "./fact-list.ts";
import { type Trigger, TriggerWatch } from "./triggers.ts";

/** The commands of one fault including its recovery, or one administrative command. */
export type Fault = readonly TimedCommand[];

export interface FaultRun {
	/** One message per problem. Invariant violations start with the invariant's name. */
	readonly problems: readonly string[];
	readonly faults: readonly Fault[];
	/** Whether a node lost disk data that others may rely on. If so, other faults after that point are worth trying. */
	readonly hasLostData: boolean;
}

/** Commands that restart and resume all nodes, heal all links, and reset clock drift and processor speed. */
function healCommands(kernel: Kernel, faults: readonly Fault[]): readonly string[] {
	const { nodes, switches, links } = kernel.plan;
	const vertexNames = [...nodes, ...switches].map(({ name }) => name);
	const issued = faults.flat().map(([, line]) => line);
	const lines = ["heal all"];
	for (const [node, { name }] of nodes.entries()) {
		const status = kernel.nodes[node]?.status;
		if (status === "down") lines.push(`restart ${name}`);
		if (status === "paused") lines.push(`resume ${name}`);
		if (issued.some((line) => line.startsWith(`slow ${name}`))) lines.push(`slow ${name} 1x`);
		if (issued.some((line) => line.startsWith(`drift ${name}`))) lines.push(`drift ${name} 0ppm`);
	}
	for (const { a, b, forward, backward } of links) {
		if (forward.lossRatio > 0 || backward.lossRatio > 0) lines.push(`set link ${vertexNames[a]} ${vertexNames[b]} lossRatio 0`);
	}
	return lines;
}

/** Passes the generated faults to the kernel. */
class FaultInjector implements RunningCluster {
	readonly cluster: ClusterUnderTest;
	readonly choices: Choices;
	readonly faults: Fault[] = [];
	readonly #kernel: Kernel;
	readonly #triggers = new TriggerWatch();
	readonly #wiped = new Set<string>();
	hasLostData = false;

	constructor({ cluster, seed, variation = 0 }: RunOptions, kernel: Kernel) {
		this.cluster = cluster;
		this.choices = new Choices(seed);
		this.#kernel = kernel;
		this.#triggers.onMatch = () => kernel.requestStop();
		this.#triggers.onDataLost = () => {
			this.hasLostData = true;
			this.choices.variation = variation;
		};
		kernel.log.observe(this.#triggers);
	}

	readonly nowUs = (): number => this.#kernel.commandUs;

	readonly schedule = (...commands: readonly TimedCommand[]): void => {
		// Later recovery commands are unnecessary, because everything is healed at `healUs`.
		const fault = commands.filter(([atUs]) => atUs < this.cluster.healUs);
		if (fault.length > 0) this.faults.push(fault.map(([atUs, line]) => [this.#kernel.command(line, atUs).atUs, line]));
	};

	tryReserveWipe(node: string): boolean {
		const { wipeable, wipesMax = 0 } = this.cluster;
		if (wipeable?.includes(node) === false) return false;
		if (!this.#wiped.has(node) && this.#wiped.size >= wipesMax) return false;
		this.#wiped.add(node);
		return true;
	}

	run(): void {
		const sequence = drawFaults(this);
		for (let next = sequence.next(); next.done !== true; ) next = sequence.next(this.#wait(next.value));
		this.#wait({ untilUs: this.cluster.healUs });
	}

	#wait({ untilUs, matches }: Wait): Trigger | null {
		this.#triggers.waitFor(matches ?? null);
		this.#kernel.advance({ untilUs: Math.min(untilUs, this.cluster.healUs) });
		return this.#triggers.found;
	}
}

export interface RunOptions {
	readonly cluster: ClusterUnderTest;
	readonly seed: number;
	/** Faults to replay. Default: generated from the seed. */
	readonly faults?: readonly Fault[];
	/** Varies the faults that follow a loss of data that others may rely on. */
	readonly variation?: number;
	readonly observers?: readonly EventObserver[];
	/** Called at the end with the result of each invariant. */
	readonly onInvariantResults?: (results: readonly InvariantResult[]) => void;
}

export function runUnderFaults(options: RunOptions): FaultRun {
	const { cluster, seed, observers = [] } = options;
	const { plan, registry, healUs } = cluster;
	const commands = (options.faults ?? []).flat().map(([atUs, line]): RecordedCommand => ({ atUs, line, origin: "user" }));
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry), commands });
	const facts = new FactList(plan);
	const invariants = new InvariantMonitor(plan, collectInvariants(plan, registry));
	for (const observer of [invariants, facts, ...observers]) kernel.log.observe(observer);
	const injector = new FaultInjector(options, kernel);
	if (options.faults === undefined) injector.run();
	const faults = options.faults ?? injector.faults;
	kernel.advance({ untilUs: healUs });
	for (const line of healCommands(kernel, faults)) kernel.command(line);
	kernel.advance({ untilUs: plan.untilUs });
	const inspect = (node: string, service: string): Inspection => (kernel.inspect(nodeIndex(plan, node))?.[service] ?? {}) as Inspection;
	const invariantResults = invariants.verdicts();
	options.onInvariantResults?.(invariantResults);
	const problems = [
		...facts.failures.filter((failure) => cluster.isExpectedFailure?.(failure) !== true),
		...invariantResults.flatMap(({ name, violation }) =>
			violation === null || cluster.waivedInvariants?.includes(name) === true ? [] : [`${name}: ${violation.description}`],
		),
		...(cluster.checkEndState?.({ facts, inspect }) ?? []),
	];
	kernel.close();
	return { problems, faults, hasLostData: injector.hasLostData };
}

function nodeIndex(plan: Plan, node: string): number {
	return plan.nodes.findIndex(({ name }) => name === node);
}
