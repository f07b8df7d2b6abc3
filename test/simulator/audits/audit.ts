/**
 * Compares invariants with an audit of the nodes' real state: their disks, their objects, and the replies that their
 * calls return. An audit must not read facts, because the invariants do.
 */
import { expect, vi } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { collectInvariants, InvariantMonitor, type InvariantResult } from "../../../src/core/invariants.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type {
	Invariant,
	InvariantFold,
	NodeContext,
	PlainValue,
	ServiceDefinition,
	ServiceRegistry,
} from "../../../src/core/node-api.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { isDeep } from "../../support/depth.ts";
import { Dice } from "./random-faults.ts";

/** A call that has returned. `reply` is undefined after a timeout. */
export interface Exchange<Request = PlainValue, Reply = PlainValue> {
	readonly node: string;
	readonly name: string;
	readonly request: Request;
	readonly reply: Reply | undefined;
	readonly calledUs: number;
	readonly returnedUs: number;
}

export interface DiskFile {
	readonly path: string;
	readonly records: readonly PlainValue[];
}

/** A copy of the context in which some members are replaced. */
export function withMembers(ctx: NodeContext, members: Partial<NodeContext>): NodeContext {
	return new Proxy(ctx, {
		get(target, key: keyof NodeContext) {
			const member = members[key] ?? target[key];
			return typeof member === "function" ? member.bind(target) : member;
		},
	});
}

export class AuditedRun {
	readonly kernel: Kernel;
	/** The node and the simulation time of the handler that is running. */
	now = { node: "", atUs: 0 };
	readonly folds = new Map<string, InvariantFold>();
	readonly #invariants: InvariantMonitor;
	readonly #exchanges: Exchange[] = [];
	readonly #contexts = new Map<string, NodeContext>();

	constructor(plan: Plan, registry: ServiceRegistry, seed: number) {
		const tapped = new Map([...registry].map(([name, definition]) => [name, this.#tap(definition)]));
		const onHandlerStart = (node: number, _step: number, atUs: number): void => {
			this.now = { node: plan.nodes[node]?.name ?? "", atUs };
		};
		this.kernel = new Kernel({ plan, seed, executor: new InlineExecutor(tapped, { onHandlerStart }) });
		const invariants = collectInvariants(plan, registry).map((invariant) => this.#keepFold(invariant));
		this.#invariants = new InvariantMonitor(plan, invariants);
		this.kernel.log.observe(this.#invariants);
	}

	#keepFold(invariant: Invariant): Invariant {
		const start: Invariant["start"] = (cluster) => {
			const fold = invariant.start(cluster);
			this.folds.set(invariant.name, fold);
			return fold;
		};
		return { ...invariant, start };
	}

	#tap(definition: ServiceDefinition): ServiceDefinition {
		return {
			...definition,
			start: (ctx, config) => {
				this.#contexts.set(ctx.self.name, ctx);
				return definition.start(withMembers(ctx, { call: this.#tapCalls(ctx) }), config);
			},
		};
	}

	#tapCalls(ctx: NodeContext): NodeContext["call"] {
		const run = this;
		return (to, name, request, options) => {
			const { node, atUs: calledUs } = run.now;
			const call = ctx.call<never>(to, name, request, options);
			function* record() {
				const result = yield* call;
				const reply = result.ok ? result.body : undefined;
				run.#exchanges.push({ node, name, request, reply, calledUs, returnedUs: run.now.atUs });
				return result;
			}
			return Object.assign(record(), { cancel: () => call.cancel() });
		};
	}

	/** Runs to the end, and removes the listeners of `afterEachCall`. */
	finish(): this {
		try {
			this.kernel.advance({ untilUs: this.kernel.plan.untilUs });
		} finally {
			vi.restoreAllMocks();
		}
		return this;
	}

	/** The calls with this message name, in the order in which they returned. */
	exchanges<Request, Reply>(messageName: string): readonly Exchange<Request, Reply>[] {
		const found = this.#exchanges.filter(({ name }) => name === messageName);
		return found.sort((a, b) => a.returnedUs - b.returnedUs) as unknown as Exchange<Request, Reply>[];
	}

	/** The synced files of all drives of a node, sorted by path. */
	files(node: string, prefix: string): readonly DiskFile[] {
		const drives = this.kernel.inspectDisks(this.#indexOf(node)) as unknown as { files: DiskFile[] }[];
		const files = drives.flatMap((drive) => drive.files).filter(({ path }) => path.startsWith(prefix));
		return files.sort((a, b) => (a.path < b.path ? -1 : 1));
	}

	/** The paths on a node's drives, with the unsynced ones if it is running. */
	paths(node: string, prefix: string): readonly string[] {
		if (this.inspect(node) === null) return this.files(node, prefix).map(({ path }) => path);
		return this.#contexts.get(node)?.drives.flatMap((drive) => drive.list(prefix)) ?? [];
	}

	/** The state of the node's services; null if it is down. */
	inspect(node: string): ReturnType<Kernel["inspect"]> {
		return this.kernel.inspect(this.#indexOf(node));
	}

	#indexOf(node: string): number {
		return this.kernel.plan.nodes.findIndex(({ name }) => name === node);
	}

	result(invariant: string): InvariantResult {
		const result = this.#invariants.verdicts().find(({ name }) => name === invariant);
		if (result === undefined) throw new Error(`The run has no invariant ${invariant}`);
		return result;
	}
}

type Method = (...parameters: never[]) => unknown;

/** Calls the listener after each call of a method of the services' real objects, until the run is finished. */
export function afterEachCall<Name extends string, Target extends Record<Name, Method>>(
	prototype: Target,
	name: Name,
	listener: (self: Target, result: ReturnType<Target[Name]>, ...parameters: Parameters<Target[Name]>) => void,
): void {
	const original = prototype[name];
	vi.spyOn(prototype as Record<string, Method>, name as string).mockImplementation(function (
		this: Target,
		...parameters
	) {
		const result = original.apply(this, parameters) as ReturnType<Target[Name]>;
		listener(this, result, ...(parameters as Parameters<Target[Name]>));
		return result;
	});
}

export interface Audit {
	readonly run: Pick<AuditedRun, "kernel" | "result">;
	/** By invariant: the evidence that its sentence is false. Empty if it is true. */
	readonly evidence: { readonly [invariant: string]: readonly string[] };
	/** The invariants that may be undecided in this run, because its facts cannot show whether they hold. */
	readonly undecidable?: readonly string[];
}

/** Expects each invariant to be violated exactly if the audit has evidence, and both verdicts to occur. */
export function expectAgreement(seeds: readonly number[], audit: (dice: Dice, seed: number) => Audit): void {
	const disagreements: string[] = [];
	const violationCounts = new Map<string, number>();
	let undecidedCount = 0;
	for (const seed of seeds) {
		const { run, evidence, undecidable = [] } = audit(new Dice(seed), seed);
		for (const [invariant, [found]] of Object.entries(evidence)) {
			const { violation, undecided } = run.result(invariant);
			violationCounts.set(invariant, (violationCounts.get(invariant) ?? 0) + Number(violation !== null));
			if (undecided !== "" && undecidable.includes(invariant)) {
				undecidedCount++;
				continue;
			}
			if ((violation === null) === (found === undefined)) continue;
			const problem = violation === null ? `missed: ${found}` : `false alarm: ${violation.description}`;
			const schedule = run.kernel.plan.story.map(({ atUs, line }) => `${atUs}us ${line}`).join("; ");
			disagreements.push(`seed ${seed}, ${invariant}, ${problem}\n\t${schedule}`);
		}
	}
	if (isDeep)
		process.stdout.write(
			`Violations in ${seeds.length} runs: ${[...violationCounts].join("; ")}; ${undecidedCount} undecided\n`,
		);
	expect(undecidedCount, "undecided results").toBeLessThan(seeds.length / 3);
	expect(disagreements.join("\n")).toBe("");
	for (const [invariant, count] of violationCounts) {
		expect(count, `runs that violate ${invariant}`).toBeGreaterThan(0);
		expect(count, `runs that violate ${invariant}`).toBeLessThan(seeds.length);
	}
}
