/**
 * Runs all nodes sequentially on the kernel's thread, with the same runtime, records and codec as the threaded
 * executors.
 */

import { assert, fail } from "../shared/errors.ts";
import type { RecordBuffer } from "../shared/events/event-record.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type {
	BootInput,
	Delivery,
	Executor,
	NodeControl,
	NodeInspection,
	PendingTimer,
	WindowResult,
} from "./executor.ts";
import type { ServiceRegistry } from "./node-api.ts";
import { NodeRuntime } from "./node-runtime.ts";
import type { SandboxEngines } from "./sandbox/sandbox-engine.ts";
import { installedEngines } from "./sandbox/sandbox-engine.ts";

type HandlerListener = (node: number, step: number, atUs: number) => void;

export interface InlineOptions {
	/** Default: the engines that are installed on this thread. */
	readonly sandbox?: SandboxEngines;
	/** Called before every handler, so that the watchdog can identify one that hangs. */
	readonly onHandlerStart?: HandlerListener;
}

export class InlineExecutor implements Executor {
	readonly name = "inline";
	readonly #registry: ServiceRegistry;
	readonly #sandbox: SandboxEngines;
	readonly #onHandlerStart: HandlerListener | undefined;
	#runtimes: (NodeRuntime | null)[] = [];
	#plan: Plan | null = null;
	#seed = 0;

	constructor(registry: ServiceRegistry, { sandbox = installedEngines, onHandlerStart }: InlineOptions = {}) {
		this.#registry = registry;
		this.#sandbox = sandbox;
		this.#onHandlerStart = onHandlerStart;
	}

	open(plan: Plan, seed: number): void {
		this.#plan = plan;
		this.#seed = seed;
		this.#runtimes = plan.nodes.map(() => null);
	}

	boot(boot: BootInput): void {
		assert(this.#plan !== null, "the executor is open");
		assert(this.#runtimes[boot.node] === null, "a node is stopped before it boots again");
		const runtime = new NodeRuntime({
			plan: this.#plan,
			seed: this.#seed,
			services: this.#registry,
			sandbox: this.#sandbox,
			boot,
		});
		const onHandlerStart = this.#onHandlerStart;
		if (onHandlerStart !== undefined) runtime.onHandlerStart = (step, atUs) => onHandlerStart(boot.node, step, atUs);
		this.#runtimes[boot.node] = runtime;
	}

	stop(node: number): void {
		this.#runtimes[node]?.close();
		this.#runtimes[node] = null;
	}

	deliver(node: number, delivery: Delivery): void {
		this.#runtime(node).deliver(delivery);
	}

	control(node: number, control: NodeControl): void {
		this.#runtime(node).control(control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		for (const node of nodes) {
			const runtime = this.#runtime(node);
			runtime.out.clear();
			runtime.run(endUs, handlersMax);
		}
	}

	records(node: number): RecordBuffer {
		return this.#runtime(node).out;
	}

	result(node: number): WindowResult {
		return this.#runtime(node).result;
	}

	inspect(node: number): NodeInspection | null {
		return this.#runtimes[node]?.inspect() ?? null;
	}

	/** Cheaper than `inspect`, which also asks the services. Empty for a node that is down. */
	timers(node: number, isWanted: (name: number) => boolean): readonly PendingTimer[] {
		return this.#runtimes[node]?.inspectTimers(isWanted).timers ?? [];
	}

	close(): void {
		for (const runtime of this.#runtimes) runtime?.close();
		this.#runtimes = [];
	}

	#runtime(node: number): NodeRuntime {
		const runtime = this.#runtimes[node];
		if (runtime === null || runtime === undefined) fail(`node ${node} is not running`);
		return runtime;
	}
}
