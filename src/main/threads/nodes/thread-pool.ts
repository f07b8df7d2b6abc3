/**
 * The kernel's pool of node threads, which the supervisor starts and stops. Threads are never reused: the pool holds
 * only spares that have loaded their code and run nothing.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { assert } from "../../../shared/errors.ts";
import { type Plan, toProgramPlan } from "../../../shared/plan/plan.ts";
import type { NodeThreadData, RunSetup, SupervisorCommand, ThreadErrorReport } from "./supervisor.ts";
import { type RingSizes, ThreadMemory, threadStates } from "./thread-memory.ts";
import type { WindowBarrier } from "./window-barrier.ts";

/** The kernel's handle for one node thread. */
export class NodeThread {
	readonly id: number;
	readonly slot: number;
	readonly memory: ThreadMemory;
	readonly inbox: RingSender;
	readonly outbox: RingReceiver;

	constructor(id: number, slot: number, memory: ThreadMemory) {
		this.id = id;
		this.slot = slot;
		this.memory = memory;
		this.inbox = new RingSender(memory.inbox);
		this.outbox = new RingReceiver(memory.outbox);
	}

	/** Whether the thread has exited, for any reason. */
	get hasExited(): boolean {
		return this.memory.state >= threadStates.exited;
	}
}

/** Entry files of the threads. */
export interface ThreadFiles {
	readonly supervisor: URL;
	/** Code of node threads: parts.json of the build, or a self-contained entry module. */
	readonly program: URL;
}

export function startSupervisor({ supervisor, program }: ThreadFiles): Worker {
	return new Worker(supervisor, {
		workerData: { programUrl: program.href } satisfies NodeThreadData,
		name: "supervisor",
	});
}

export interface ThreadPoolOptions {
	/** From `startSupervisor`. The pool owns it. */
	readonly supervisor: Worker;
	readonly plan: Plan;
	readonly seed: number;
	readonly barrier: WindowBarrier;
	readonly sizes: RingSizes;
	readonly heapMbMax: number;
}

export class ThreadPool {
	/** Resolves when all threads have exited. */
	readonly closed: Promise<void>;
	readonly #options: ThreadPoolOptions;
	readonly #supervisor: Worker;
	readonly #reports: MessagePort;
	readonly #freeSlots: number[];
	/** Spare threads, oldest first. */
	readonly #spares: NodeThread[] = [];
	readonly #activeThreads = new Set<NodeThread>();
	#lastId = 0;

	constructor(options: ThreadPoolOptions) {
		this.#options = options;
		const { supervisor, plan, seed, barrier, sizes, heapMbMax } = options;
		const reports = new MessageChannel();
		this.#reports = reports.port1;
		const setup: RunSetup = {
			barrierMemory: barrier.memory,
			slotCount: barrier.slotCount,
			sizes,
			plan: toProgramPlan(plan),
			seed,
		};
		this.#freeSlots = Array.from({ length: barrier.slotCount }, (_, index) => barrier.slotCount - 1 - index);
		this.#supervisor = supervisor;
		const command: SupervisorCommand = { order: "open", setup, heapMbMax, reports: reports.port2 };
		supervisor.postMessage(command, [reports.port2]);
		this.closed = new Promise((resolve, reject) => {
			this.#supervisor.on("error", reject);
			this.#supervisor.on("exit", () => resolve());
		});
		// Avoid an unhandled rejection if nobody awaits `closed`.
		this.closed.catch(() => undefined);
	}

	/** Starts a spare thread. */
	addSpare(): void {
		const slot = this.#freeSlots.pop();
		assert(slot !== undefined, "the barrier has a slot for every thread");
		const memory = ThreadMemory.create(this.#options.sizes);
		const thread = new NodeThread(++this.#lastId, slot, memory);
		this.#send({ order: "start", id: thread.id, slot, memory: memory.memory });
		this.#spares.push(thread);
	}

	get spareCount(): number {
		return this.#spares.length;
	}

	/** Returns an unused thread, starting one if there is no spare. */
	take(): NodeThread {
		if (this.#spares.length === 0) this.addSpare();
		const thread = this.#spares.shift() as NodeThread;
		this.#activeThreads.add(thread);
		return thread;
	}

	/**
	 * Gracefully stops an idle thread; the supervisor terminates it after a grace period. Also safe for a thread that has
	 * already exited.
	 */
	dismiss(thread: NodeThread): void {
		this.#release(thread);
		thread.memory.requestExit();
		this.#options.barrier.wake(thread.slot);
		this.#send({ order: "release", id: thread.id });
	}

	/** Terminates a thread that may be unresponsive. */
	terminate(thread: NodeThread): void {
		this.#release(thread);
		thread.memory.requestExit();
		this.#send({ order: "terminate", id: thread.id });
	}

	/** The error that the supervisor reported for a crashed thread. */
	errorReport(thread: NodeThread): ThreadErrorReport {
		for (;;) {
			const received = receiveMessageOnPort(this.#reports) as { readonly message: ThreadErrorReport } | undefined;
			if (received === undefined) return { id: thread.id, text: "no report" };
			if (received.message.id === thread.id) return received.message;
		}
	}

	close(): void {
		for (const thread of [...this.#activeThreads, ...this.#spares]) {
			thread.memory.requestExit();
			this.#options.barrier.wake(thread.slot);
		}
		this.#activeThreads.clear();
		this.#spares.length = 0;
		this.#reports.close();
		this.#send({ order: "close" });
	}

	#release(thread: NodeThread): void {
		this.#activeThreads.delete(thread);
		this.#freeSlots.push(thread.slot);
	}

	/** Posts a command to the supervisor; `order` is the command's kind. */
	#send(command: SupervisorCommand): void {
		this.#supervisor.postMessage(command);
	}
}
