/**
 * The supervisor thread starts node threads and observes their exit. The kernel's thread blocks during windows and
 * cannot receive worker events; a dedicated thread notices a death immediately and takes thread startup off the
 * kernel's path.
 *
 * Threads are asked to exit first, and terminated only if they hang or time out.
 */
import { type MessagePort, SHARE_ENV, type Worker } from "node:worker_threads";
import type { ProgramPlan } from "../../../shared/plan/plan.ts";
import { NodeProgram } from "./node-program.ts";
import { type RingSizes, ThreadMemory, threadStates } from "./thread-memory.ts";
import type { WindowBarrier } from "./window-barrier.ts";

/** The `workerData` of a node thread. */
export interface NodeThreadData {
	readonly barrierMemory: SharedArrayBuffer;
	readonly slotCount: number;
	readonly slot: number;
	readonly memory: SharedArrayBuffer;
	readonly sizes: RingSizes;
	readonly plan: ProgramPlan;
	readonly seed: number;
	/** `SupervisorData.program`. The thread's code is evaluated from a string, so it does not know its location. */
	readonly programUrl: string;
}

export interface SupervisorData {
	/** URL passed to `NodeProgram`. */
	readonly program: string;
	readonly barrierMemory: SharedArrayBuffer;
	readonly slotCount: number;
	readonly sizes: RingSizes;
	readonly plan: ProgramPlan;
	readonly seed: number;
	readonly heapMbMax: number;
	/** Port on which the supervisor reports thread errors. */
	readonly reports: MessagePort;
}

export type SupervisorCommand =
	| { readonly order: "start"; readonly id: number; readonly slot: number; readonly memory: SharedArrayBuffer }
	/** `release`: the thread has been asked to exit; terminate it after a grace period. `terminate`: do so now. */
	| { readonly order: "release" | "terminate"; readonly id: number }
	/** All threads have been asked to exit; exit after them. */
	| { readonly order: "close" };

export interface ThreadErrorReport {
	readonly id: number;
	readonly text: string;
}

/** Grace period for a thread that has been asked to exit. */
const exitTimeoutMs = 1_000;
/**
 * Young generation per node; V8 rounds it up to its minimum. Threads take turns on a core, so all young generations
 * together should fit in the processor's cache: with 6 MB, 50 nodes were a tenth slower and used 100 MB more.
 */
const youngHeapMb = 1;

function distinctServices({ nodes }: ProgramPlan): readonly string[] {
	return [...new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service)))];
}

interface SupervisedThread {
	readonly worker: Worker;
	readonly memory: ThreadMemory;
}

export class ThreadSupervisor {
	readonly #data: SupervisorData;
	readonly #barrier: WindowBarrier;
	readonly #program: NodeProgram;
	readonly #threads = new Map<number, SupervisedThread>();

	constructor(data: SupervisorData, barrier: WindowBarrier) {
		this.#data = data;
		this.#barrier = barrier;
		this.#program = new NodeProgram(new URL(data.program), distinctServices(data.plan));
	}

	handle(command: SupervisorCommand): void {
		switch (command.order) {
			case "start":
				this.#start(command);
				return;
			case "release":
				this.#terminateLater(command.id);
				return;
			case "terminate":
				this.#terminate(command.id);
				return;
			case "close":
				for (const id of this.#threads.keys()) this.#terminateLater(id);
				return;
		}
	}

	#start({ id, slot, memory }: SupervisorCommand & { readonly order: "start" }): void {
		const { barrierMemory, slotCount, sizes, plan, seed, heapMbMax } = this.#data;
		const workerData: NodeThreadData = {
			barrierMemory,
			slotCount,
			slot,
			memory,
			sizes,
			plan,
			seed,
			programUrl: this.#data.program,
		};
		const worker = this.#program.start({
			workerData,
			name: `node-${slot}`,
			// Avoid copying the environment for each thread.
			env: SHARE_ENV,
			trackUnmanagedFds: false,
			resourceLimits: { maxOldGenerationSizeMb: heapMbMax, maxYoungGenerationSizeMb: youngHeapMb },
		});
		const thread: SupervisedThread = { worker, memory: new ThreadMemory(memory, sizes) };
		this.#threads.set(id, thread);
		let exitState: number = threadStates.exited;
		worker.on("error", (error: Error & { readonly code?: string }) => {
			exitState = error.code === "ERR_WORKER_OUT_OF_MEMORY" ? threadStates.outOfMemory : threadStates.failed;
			if (exitState === threadStates.failed)
				this.#data.reports.postMessage({ id, text: error.stack ?? error.message } satisfies ThreadErrorReport);
		});
		worker.on("exit", () => {
			this.#threads.delete(id);
			thread.memory.state = exitState;
			this.#barrier.signalKernel();
		});
	}

	#terminateLater(id: number): void {
		setTimeout(() => this.#terminate(id), exitTimeoutMs).unref();
	}

	#terminate(id: number): void {
		void this.#threads.get(id)?.worker.terminate();
	}
}
