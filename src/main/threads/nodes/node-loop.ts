/**
 * Main loop of a node thread: sleep until woken, read the inbox, run the window, and write records and result to the
 * outbox. A thread serves one incarnation of one node.
 *
 * Each handler's records reach shared memory before the next handler starts, so a hang or heap exhaustion loses only
 * that handler. If the outbox is full, the loop blocks between handlers, never inside one.
 */

import type { ServiceSource } from "../../../core/node-api.ts";
import { NodeRuntime } from "../../../core/node-runtime.ts";
import { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { ByteArena } from "../../../shared/encoding/byte-range.ts";
import { assert } from "../../../shared/errors.ts";
import type { ProgramPlan } from "../../../shared/plan/plan.ts";
import { sampleCurrentThread } from "../current-thread.ts";
import { withUnwatchedProcesses } from "../unwatched-processes.ts";
import {
	encodeInspection,
	encodeRecords,
	encodeResult,
	messageTags,
	readBoot,
	readControl,
	readDeliver,
	readRun,
} from "./node-protocol.ts";
import { idle, inspecting, reporting, type ThreadMemory, threadStates } from "./thread-memory.ts";
import type { WindowBarrier } from "./window-barrier.ts";

/** Spin iterations before sleeping on a ring. Few, because the kernel either responds at once or is busy for long. */
const ringSpins = 200;

export interface NodeLoopOptions {
	readonly plan: ProgramPlan;
	readonly seed: number;
	readonly services: ServiceSource;
	/** Installs the sandbox engines, if the thread has not done so yet. */
	readonly loadSandbox?: (() => void) | undefined;
	readonly barrier: WindowBarrier;
	readonly slot: number;
	readonly memory: ThreadMemory;
}

export class NodeLoop {
	readonly #options: NodeLoopOptions;
	readonly #inbox: RingReceiver;
	readonly #outbox: RingSender;
	readonly #bodies = new ByteArena();
	#runtime: NodeRuntime | null = null;
	/** The value last written to the shared progress word. */
	#progress: number = idle;
	/** Step of the last handler started, if its records have not been sent; otherwise 0. */
	#unsentStep = 0;

	constructor(options: NodeLoopOptions) {
		this.#options = options;
		this.#inbox = new RingReceiver(options.memory.inbox);
		this.#outbox = new RingSender(options.memory.outbox);
	}

	/** Returns when the thread is asked to exit. */
	serve(): void {
		const { barrier, slot, memory } = this.#options;
		memory.state = threadStates.ready;
		for (;;) {
			const wakeCount = barrier.wakeCount(slot);
			if (memory.isExitRequested) return;
			if (memory.pendingRequests > 0) this.#serveRequest();
			else barrier.sleep(slot, wakeCount);
		}
	}

	/** Processes messages up to and including the next request. */
	#serveRequest(): void {
		const { barrier, memory } = this.#options;
		while (!this.#processMessage()) {}
		this.#setProgress(idle);
		barrier.wakeNext();
		memory.completeRequest();
		barrier.finish();
	}

	/** Processes one message. Returns whether it was a request (run or inspect). */
	#processMessage(): boolean {
		const inbox = this.#inbox;
		while (!inbox.receive()) {
			// The kernel has a backlog that did not fit into the ring; wake it to send more.
			this.#options.barrier.signalKernel();
			inbox.waitForFrame(ringSpins, Number.POSITIVE_INFINITY);
		}
		switch (inbox.words[inbox.start]) {
			case messageTags.deliver:
				this.#requireRuntime().deliver(readDeliver(inbox, this.#bodies));
				return false;
			case messageTags.control:
				this.#requireRuntime().control(readControl(inbox));
				return false;
			case messageTags.boot:
				this.#boot();
				return false;
			case messageTags.run:
				this.#run();
				return true;
			case messageTags.inspect:
				this.#inspect();
				return true;
			default:
				assert(false, "unknown message from the kernel");
		}
	}

	#requireRuntime(): NodeRuntime {
		assert(this.#runtime !== null, "a node is booted before anything else");
		return this.#runtime;
	}

	#boot(): void {
		assert(this.#runtime === null, "a thread lives for one incarnation");
		const { plan, seed, services, memory, loadSandbox } = this.#options;
		const boot = readBoot(this.#inbox);
		// Load the code before the first handler, in which a file error would count as a failure of the node.
		for (const { service } of plan.nodes[boot.node]?.services ?? []) services.get(service);
		const sandbox = withUnwatchedProcesses(memory, loadSandbox);
		const runtime = new NodeRuntime({ plan, seed, services, sandbox, boot });
		runtime.onHandlerStart = (step, atUs) => this.#startHandler(runtime, step, atUs);
		this.#runtime = runtime;
	}

	#run(): void {
		const runtime = this.#requireRuntime();
		const { endUs, handlersMax } = readRun(this.#inbox);
		runtime.out.clear();
		runtime.run(endUs, handlersMax);
		this.#setProgress(reporting(this.#unsentStep));
		this.#sendRecords(runtime);
		encodeResult(this.#outbox, runtime.result);
		this.#flush();
	}

	#startHandler(runtime: NodeRuntime, step: number, atUs: number): void {
		this.#sendRecords(runtime);
		this.#options.memory.saveCheckpoint(step, atUs, runtime.result.sequences);
		this.#setProgress(step);
		this.#unsentStep = step;
	}

	/** Sends all records of the last handler to the outbox. */
	#sendRecords(runtime: NodeRuntime): void {
		if (runtime.out.length > 0) {
			encodeRecords(this.#outbox, this.#unsentStep, runtime.out);
			runtime.out.clear();
			if (this.#outbox.hasBacklog) this.#setProgress(reporting(this.#unsentStep));
			this.#flush();
		}
		this.#unsentStep = 0;
	}

	#inspect(): void {
		const runtime = this.#requireRuntime();
		this.#setProgress(inspecting);
		this.#options.memory.saveSample(sampleCurrentThread());
		try {
			encodeInspection(this.#outbox, runtime.inspect());
		} catch (error) {
			encodeInspection(this.#outbox, { thrown: String(error) });
		}
		this.#setProgress(reporting(0));
		this.#flush();
	}

	/** Publishes the outbox, blocking until its backlog is empty. */
	#flush(): void {
		this.#outbox.flush();
		while (this.#outbox.hasBacklog) {
			this.#options.barrier.signalKernel();
			this.#outbox.waitForRoom(ringSpins, Number.POSITIVE_INFINITY);
			this.#outbox.flush();
		}
	}

	/** Updates the progress word. If the kernel has abandoned this thread, blocks forever and awaits termination. */
	#setProgress(progress: number): void {
		if (this.#options.memory.moveProgress(this.#progress, progress)) {
			this.#progress = progress;
			return;
		}
		const never = new Int32Array(new SharedArrayBuffer(4));
		for (;;) Atomics.wait(never, 0, 0);
	}
}
