/**
 * Moves a run to a faster executor when the first one cannot keep up. A node's state cannot be copied between threads,
 * so a second kernel repeats the run on the faster executor. When it reaches the same event, its nodes replace the
 * original ones. The run's own kernel, log and recording are not affected. Runs on the cluster thread.
 */
import type { BootInput, Delivery, Executor, NodeControl, NodeInspection, WindowResult } from "../../core/executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { assert } from "../../shared/errors.ts";
import type { RecordBuffer } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ThreadUsage } from "../../shared/thread-usage.ts";
import { sha256 } from "../files/hash.ts";
import { OverloadMonitor, type Slice } from "./overload-monitor.ts";

const windowsPerPoll = 16;

interface Replay {
	readonly kernel: Kernel;
	readonly executor: Executor;
	/** The run's event count when the replay started. */
	readonly eventCount: number;
}

export class FallbackExecutor implements Executor {
	#active: Executor;
	/** Null once the fallback is active. */
	#createFallback: (() => Executor) | null;
	readonly #monitor = new OverloadMonitor();
	#replay: Replay | null = null;

	constructor(first: Executor, createFallback: () => Executor) {
		this.#active = first;
		this.#createFallback = createFallback;
	}

	get name(): Executor["name"] {
		return this.#active.name;
	}

	/** While true, call `prepareSwitch` instead of advancing the run. */
	get isSwitchDue(): boolean {
		return this.#createFallback !== null && this.#monitor.isOverloaded;
	}

	addSlice(slice: Slice): void {
		this.#monitor.addSlice(slice);
	}

	/**
	 * Continues the replay until `isTimeUp`, and switches if it has caught up with `run`. A step or a command in the
	 * meantime cancels the attempt.
	 * @returns whether the fallback is now active
	 */
	prepareSwitch(run: Kernel, isTimeUp: () => boolean): boolean {
		this.#replay ??= this.#startReplay(run);
		const { kernel, executor, eventCount } = this.#replay;
		if (run.log.eventCount !== eventCount || run.commands.length !== kernel.commands.length) {
			this.#cancelReplay();
			return false;
		}
		while (kernel.advance({ untilUs: run.nowUs, windowsMax: windowsPerPoll }) !== "until") if (isTimeUp()) return false;
		// The run may already have applied boots and commands that are due at its current time.
		while (kernel.log.eventCount < eventCount && kernel.step());
		assert(kernel.log.digest() === run.log.digest(), "a run has the same events under every executor");
		this.#active.close();
		this.#active = executor;
		this.#createFallback = null;
		this.#replay = null;
		return true;
	}

	#startReplay({ plan, seed, commands, log }: Kernel): Replay {
		assert(this.#createFallback !== null, "a run switches its executor once");
		const executor = this.#createFallback();
		return { kernel: new Kernel({ plan, seed, executor, commands, sha256 }), executor, eventCount: log.eventCount };
	}

	#cancelReplay(): void {
		this.#replay?.kernel.close();
		this.#replay = null;
		this.#monitor.reset();
	}

	open(plan: Plan, seed: number): void {
		this.#active.open(plan, seed);
	}

	boot(input: BootInput): void {
		this.#active.boot(input);
	}

	stop(node: number): void {
		this.#active.stop(node);
	}

	deliver(node: number, delivery: Delivery): void {
		this.#active.deliver(node, delivery);
	}

	control(node: number, control: NodeControl): void {
		this.#active.control(node, control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		this.#active.runWindow(nodes, endUs, handlersMax);
	}

	records(node: number): RecordBuffer {
		return this.#active.records(node);
	}

	result(node: number): WindowResult {
		return this.#active.result(node);
	}

	inspect(node: number): NodeInspection | null {
		return this.#active.inspect(node);
	}

	threadUsage(node: number): ThreadUsage | null {
		return this.#active.threadUsage?.(node) ?? null;
	}

	close(): void {
		this.#cancelReplay();
		this.#active.close();
	}
}
