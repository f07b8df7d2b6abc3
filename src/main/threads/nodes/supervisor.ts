/**
 * The supervisor thread starts node threads and observes their exit. The kernel's thread blocks during windows and
 * cannot receive worker events; a dedicated thread notices a death immediately and takes thread startup off the
 * kernel's path.
 *
 * It can start before its run is known, and then keeps threads waiting that have loaded the node runtime.
 *
 * Threads are asked to exit first, and terminated only if they hang or time out.
 */
import { type MessagePort, SHARE_ENV, type Worker } from "node:worker_threads";
import { type QuorateError, required, type SerialisedError } from "../../../shared/errors.ts";
import type { ProgramPlan } from "../../../shared/plan/plan.ts";
import { isPythonPath } from "../../../shared/program/source-path.ts";
import type { LoadedModule } from "../../sandbox/load-module.ts";
import type { LoadedProgram } from "../../sandbox/python/python-engine.ts";
import type { PythonImage } from "../../sandbox/python/python-process.ts";
import { StandbyWorker } from "../standby-worker.ts";
import { NodeProgram } from "./node-program.ts";
import { nodeHeapMbDefault, type RingSizes, ThreadMemory, threadStates } from "./thread-memory.ts";
import { WindowBarrier } from "./window-barrier.ts";

/** The `workerData` of the supervisor and of a node thread. */
export interface NodeThreadData {
	/** Passed to `NodeProgram`. A node thread's code is evaluated from a string, so it does not know its location. */
	readonly programUrl: string;
}

/** The data that all node threads of a run share. */
export interface RunSetup {
	readonly barrierMemory: SharedArrayBuffer;
	readonly slotCount: number;
	readonly sizes: RingSizes;
	readonly plan: ProgramPlan;
	readonly seed: number;
}

/** The first message to a node thread. */
export interface NodeThreadJob extends RunSetup {
	readonly slot: number;
	readonly memory: SharedArrayBuffer;
	/** The plan's WebAssembly programs, by hash. */
	readonly modules: ReadonlyMap<string, LoadedModule>;
	readonly pythonPrograms: readonly LoadedProgram[];
}

/** A node thread asks for the image of Python processes. The answer is a message, and then a 1 in this word. */
export interface ImageRequest {
	readonly isAnswered: Int32Array;
}

export type SupervisorCommand =
	/** Before `open`: keep this many threads waiting. */
	| { readonly order: "prepare"; readonly count: number }
	/** `reports`: the port on which the supervisor reports thread errors. */
	| { readonly order: "open"; readonly setup: RunSetup; readonly heapMbMax: number; readonly reports: MessagePort }
	| { readonly order: "start"; readonly id: number; readonly slot: number; readonly memory: SharedArrayBuffer }
	/** `release`: the thread has been asked to exit; terminate it after a grace period. `terminate`: do so now. */
	| { readonly order: "release" | "terminate"; readonly id: number }
	/** All threads have been asked to exit; exit after them. */
	| { readonly order: "close" };

export interface ThreadErrorReport {
	readonly id: number;
	readonly text: string;
	/** Set if the error is meant for the user, such as the refusal of a module. */
	readonly expected?: Pick<SerialisedError, "code" | "message" | "advice">;
}

/** Grace period for a thread that has been asked to exit. */
const exitTimeoutMs = 1_000;
/** Waiting threads that the run has not needed end after this time, when they no longer delay its start. */
const surplusTimeoutMs = 10_000;
/**
 * Young generation per node; V8 rounds it up to its minimum. Threads take turns on a core, so all young generations
 * together should fit in the processor's cache: with 6 MB, 50 nodes were a tenth slower and used 100 MB more.
 */
const youngHeapMb = 1;

type OpenCommand = SupervisorCommand & { readonly order: "open" };

type SharedPrograms = Pick<NodeThreadJob, "modules" | "pythonPrograms">;

interface SupervisedThread {
	readonly worker: Worker;
	readonly memory: ThreadMemory;
}

function loadPrograms({ programs = [] }: ProgramPlan, code: NodeProgram): SharedPrograms {
	const modules = new Map<string, LoadedModule>();
	const pythonPrograms: LoadedProgram[] = [];
	for (const program of programs) {
		const { wasm, entry } = program;
		try {
			if (wasm !== undefined) modules.set(wasm.sha256, code.sandboxPart().loadModule(wasm));
			else if (isPythonPath(entry)) pythonPrograms.push(code.sandboxPart().loadPython(program));
		} catch {
			// The first node that needs the program loads it again, and reports the error as under any executor.
		}
	}
	return { modules, pythonPrograms };
}

/** An error that has crossed threads keeps its properties, but not its class. */
function describeThreadError(id: number, error: Error): ThreadErrorReport {
	const report = { id, text: error.stack ?? error.message };
	if (error.name !== "QuorateError") return report;
	const { code, message, advice } = error as QuorateError;
	return code === "internal" ? report : { ...report, expected: { code, message, advice } };
}

export class ThreadSupervisor {
	readonly #data: NodeThreadData;
	readonly #program: NodeProgram;
	readonly #standby = new StandbyWorker(() => this.#createWorker(nodeHeapMbDefault));
	readonly #threads = new Map<number, SupervisedThread>();
	#run: (OpenCommand & { readonly programs: SharedPrograms; readonly barrier: WindowBarrier }) | null = null;
	#createdCount = 0;
	#processImage: PythonImage | null = null;

	constructor(data: NodeThreadData) {
		this.#data = data;
		this.#program = new NodeProgram(new URL(data.programUrl));
	}

	handle(command: SupervisorCommand): void {
		switch (command.order) {
			case "prepare":
				this.#standby.prepare(command.count);
				return;
			case "open":
				this.#open(command);
				return;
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
				void this.#standby.close();
				for (const id of this.#threads.keys()) this.#terminateLater(id);
				return;
		}
	}

	#open(command: OpenCommand): void {
		const { barrierMemory, slotCount } = command.setup;
		this.#run = {
			...command,
			barrier: new WindowBarrier(barrierMemory, slotCount),
			programs: loadPrograms(command.setup.plan, this.#program),
		};
		// A thread gets its heap limit at its start.
		if (command.heapMbMax !== nodeHeapMbDefault) void this.#standby.close();
		else setTimeout(() => void this.#standby.close(), surplusTimeoutMs).unref();
	}

	#createWorker(heapMbMax: number): Worker {
		return this.#program.start({
			workerData: this.#data,
			name: `node-${this.#createdCount++}`,
			// Avoid copying the environment for each thread.
			env: SHARE_ENV,
			trackUnmanagedFds: false,
			resourceLimits: { maxOldGenerationSizeMb: heapMbMax, maxYoungGenerationSizeMb: youngHeapMb },
		});
	}

	#start({ id, slot, memory }: SupervisorCommand & { readonly order: "start" }): void {
		const { setup, heapMbMax, reports, barrier, programs } = required(this.#run, "the run of a node thread");
		const worker = heapMbMax === nodeHeapMbDefault ? this.#standby.take() : this.#createWorker(heapMbMax);
		worker.postMessage({ ...setup, slot, memory, ...programs } satisfies NodeThreadJob);
		const thread: SupervisedThread = { worker, memory: new ThreadMemory(memory, setup.sizes) };
		this.#threads.set(id, thread);
		let exitState: number = threadStates.exited;
		worker.on("message", (request: ImageRequest) => this.#lendProcessImage(worker, request));
		worker.on("error", (error: Error & { readonly code?: string }) => {
			exitState = error.code === "ERR_WORKER_OUT_OF_MEMORY" ? threadStates.outOfMemory : threadStates.failed;
			if (exitState === threadStates.failed) reports.postMessage(describeThreadError(id, error));
		});
		worker.on("exit", () => {
			this.#threads.delete(id);
			thread.memory.state = exitState;
			barrier.signalKernel();
		});
	}

	/** Loaded at the first request, so that a run without Python pays nothing. */
	#lendProcessImage(worker: Worker, { isAnswered }: ImageRequest): void {
		try {
			this.#processImage ??= this.#program.sandboxPart().loadProcesses();
		} catch {
			// The node loads the image again, and reports the error as under any executor.
		}
		worker.postMessage(this.#processImage);
		Atomics.store(isAnswered, 0, 1);
		Atomics.notify(isAnswered, 0);
	}

	#terminateLater(id: number): void {
		setTimeout(() => this.#terminate(id), exitTimeoutMs).unref();
	}

	#terminate(id: number): void {
		void this.#threads.get(id)?.worker.terminate();
	}
}
