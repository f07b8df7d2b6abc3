/**
 * Wraps the inline executor to publish the running handler, so that the main thread can terminate this thread if a
 * handler hangs. Runs on the cluster thread and does not affect results.
 */
import type { BootInput, Delivery, Executor, NodeControl, NodeInspection, WindowResult } from "../../core/executor.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import type { RecordBuffer } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ThreadUsage } from "../../shared/thread-usage.ts";
import { sampleCurrentThread } from "./current-thread.ts";
import type { HandlerProgress } from "./handler-progress.ts";
import { findProgramNodes } from "./program-nodes.ts";
import { withUnwatchedProcesses } from "./unwatched-processes.ts";

export class WatchedExecutor implements Executor {
	readonly name = "inline";
	readonly #inner: InlineExecutor;
	readonly #progress: HandlerProgress;
	#incarnations = new Int32Array(0);
	#programNodes: ReadonlySet<number> = new Set();

	constructor(registry: ServiceRegistry, progress: HandlerProgress) {
		this.#progress = progress;
		this.#inner = new InlineExecutor(registry, {
			sandbox: withUnwatchedProcesses(progress),
			onHandlerStart: (node, step, atUs) => {
				if (this.#programNodes.has(node)) progress.leave();
				else progress.enter(node, this.#incarnations[node] as number, step, atUs);
			},
		});
	}

	open(plan: Plan, seed: number): void {
		this.#incarnations = new Int32Array(plan.nodes.length);
		this.#programNodes = findProgramNodes(plan);
		this.#inner.open(plan, seed);
	}

	boot(input: BootInput): void {
		this.#incarnations[input.node] = input.incarnation;
		this.#inner.boot(input);
	}

	stop(node: number): void {
		this.#inner.stop(node);
	}

	deliver(node: number, delivery: Delivery): void {
		this.#inner.deliver(node, delivery);
	}

	control(node: number, control: NodeControl): void {
		this.#inner.control(node, control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		this.#inner.runWindow(nodes, endUs, handlersMax);
		this.#progress.leave();
	}

	records(node: number): RecordBuffer {
		return this.#inner.records(node);
	}

	result(node: number): WindowResult {
		return this.#inner.result(node);
	}

	inspect(node: number): NodeInspection | null {
		return this.#inner.inspect(node);
	}

	threadUsage(): ThreadUsage {
		return { ...sampleCurrentThread(), rings: null };
	}

	close(): void {
		this.#inner.close();
	}
}
