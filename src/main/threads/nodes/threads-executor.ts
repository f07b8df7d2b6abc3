/**
 * Runs each node on its own thread. The kernel's thread writes inputs directly to the nodes' inboxes, wakes the active
 * nodes, sleeps until all have finished, and reads their outboxes.
 *
 * A shared counter ends the window, so the kernel is woken once regardless of the number of nodes. It is woken earlier
 * only when a ring is full.
 */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import type {
	BootInput,
	Delivery,
	Executor,
	NodeControl,
	NodeInspection,
	WindowResult,
} from "../../../core/executor.ts";
import { assert, QuorateError } from "../../../shared/errors.ts";
import type { RecordBuffer } from "../../../shared/events/event-record.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { ThreadUsage } from "../../../shared/thread-usage.ts";
import { findProgramNodes } from "../program-nodes.ts";
import { StandbyWorker } from "../standby-worker.ts";
import { encodeBoot, encodeControl, encodeDeliver, encodeInspect, encodeRun } from "./node-protocol.ts";
import { NodeProxy } from "./node-proxy.ts";
import { idle, nodeHeapMbDefault, type RingSizes, threadStates } from "./thread-memory.ts";
import { startSupervisor, type ThreadFiles, ThreadPool } from "./thread-pool.ts";
import { isInServiceCode, Watchdog } from "./watchdog.ts";
import { WindowBarrier } from "./window-barrier.ts";

export interface ThreadsExecutorOptions {
	readonly files: ThreadFiles;
	/** May hold a supervisor of the same files, with its waiting threads. */
	readonly standby?: StandbyWorker;
	/** Capacity of each node's rings; powers of two. Affects only speed. */
	readonly inboxBytes?: number;
	readonly outboxBytes?: number;
	/** Real time after which a running handler counts as hung. */
	readonly handlerMsMax?: number;
	/** Real time that a thread may take to load its code. */
	readonly startMsMax?: number;
	/** Old-generation heap limit per node, in MiB. */
	readonly heapMbMax?: number;
}

/** Spare threads to keep after the first crash, so that restarts need not wait. */
const spareThreadCount = 2;
/** Spin for about 50 us before sleeping: with a free core, that is cheaper than a wake-up. */
const gateSpins = 2_000;

export class ThreadsExecutor implements Executor {
	readonly name = "threads";
	readonly #options: Required<ThreadsExecutorOptions>;
	readonly #cores = availableParallelism();
	readonly #watchdog: Watchdog;
	#proxies: readonly NodeProxy[] = [];
	#programNodes: ReadonlySet<number> = new Set();
	#barrier: WindowBarrier | null = null;
	#pool: ThreadPool | null = null;

	constructor(options: ThreadsExecutorOptions) {
		this.#options = {
			inboxBytes: 65_536,
			outboxBytes: 262_144,
			handlerMsMax: 5_000,
			startMsMax: 60_000,
			heapMbMax: nodeHeapMbDefault,
			standby: new StandbyWorker(() => startSupervisor(options.files)),
			...options,
		};
		this.#watchdog = new Watchdog(this.#options);
	}

	open(plan: Plan, seed: number): void {
		assert(this.#pool === null, "an executor is opened once");
		const { files, standby, inboxBytes, outboxBytes, heapMbMax } = this.#options;
		// Check up front: a thread that fails to load would exit unnoticed while the kernel waits.
		for (const file of [files.supervisor, files.program]) {
			if (!existsSync(file))
				throw new QuorateError("internal", `a program of the threads, ${file.pathname}, does not exist`);
		}
		const sizes: RingSizes = { inboxBytes, outboxBytes };
		this.#barrier = WindowBarrier.create(plan.nodes.length + spareThreadCount);
		this.#pool = new ThreadPool({ supervisor: standby.take(), plan, seed, barrier: this.#barrier, sizes, heapMbMax });
		this.#programNodes = findProgramNodes(plan);
		this.#proxies = plan.nodes.map((_, node) => new NodeProxy(node));
		for (let node = 0; node < plan.nodes.length; node++) this.#pool.addSpare();
	}

	boot(input: BootInput): void {
		encodeBoot(this.#proxy(input.node).attach(this.#requireOpen().pool.take(), input).inbox, input);
	}

	stop(node: number): void {
		const { pool } = this.#requireOpen();
		const thread = this.#proxy(node).detach();
		if (thread !== null) {
			if (thread.memory.progress === idle) pool.dismiss(thread);
			else pool.terminate(thread);
		}
		// Start a spare, so that the restart need not wait for a thread to load.
		if (pool.spareCount < spareThreadCount) pool.addSpare();
	}

	deliver(node: number, delivery: Delivery): void {
		const proxy = this.#proxy(node);
		proxy.noteInput(delivery.atUs);
		if (proxy.failureReason === null) encodeDeliver(proxy.thread.inbox, delivery);
	}

	control(node: number, control: NodeControl): void {
		const proxy = this.#proxy(node);
		if (control.kind === "ask") proxy.noteInput(control.atUs);
		if (control.kind === "resume") proxy.resume(control.atUs);
		if (proxy.failureReason === null) encodeControl(proxy.thread.inbox, control);
	}

	runWindow(nodes: readonly number[], endUs: number, handlersMax: number): void {
		const requested: NodeProxy[] = [];
		for (const node of nodes) {
			const proxy = this.#proxy(node);
			proxy.startWindow();
			if (proxy.failureReason !== null) {
				proxy.failBeforeHandlers(proxy.failureReason);
				continue;
			}
			encodeRun(proxy.thread.inbox, endUs, handlersMax);
			proxy.sampleInbox();
			requested.push(proxy);
		}
		if (requested.length > 0) this.#request(requested);
		for (const proxy of requested) proxy.endWindow();
	}

	records(node: number): RecordBuffer {
		return this.#proxy(node).records;
	}

	result(node: number): WindowResult {
		return this.#proxy(node).result;
	}

	inspect(node: number): NodeInspection | null {
		const proxy = this.#proxy(node);
		if (!proxy.hasThread || proxy.failureReason !== null) return null;
		proxy.startInspection();
		encodeInspect(proxy.thread.inbox);
		this.#request([proxy]);
		// If the inspection killed the thread, the next window reports the failure, so that it is logged.
		return proxy.takeInspection();
	}

	threadUsage(node: number): ThreadUsage | null {
		return this.#proxy(node).threadUsage;
	}

	close(): void {
		this.#pool?.close();
	}

	/** Resolves after `close`, when all threads have exited. */
	get closed(): Promise<void> {
		return this.#pool?.closed ?? Promise.resolve();
	}

	#proxy(node: number): NodeProxy {
		const proxy = this.#proxies[node];
		assert(proxy !== undefined, `node ${node} exists`);
		return proxy;
	}

	#requireOpen(): { readonly barrier: WindowBarrier; readonly pool: ThreadPool } {
		assert(this.#barrier !== null && this.#pool !== null, "the executor is open");
		return { barrier: this.#barrier, pool: this.#pool };
	}

	// --- broadcasting a request and awaiting all responses

	#request(proxies: readonly NodeProxy[]): void {
		const { barrier } = this.#requireOpen();
		const seenGate = barrier.gate;
		barrier.prepareWindow(
			proxies.map(({ thread }) => thread.slot),
			Math.min(proxies.length, this.#cores + 1),
		);
		for (const proxy of proxies) {
			proxy.isAnswered = false;
			proxy.thread.inbox.flush();
			proxy.thread.memory.addRequest();
		}
		barrier.wakeFirst();
		this.#awaitResponses(proxies, seenGate);
	}

	/** @param seenGate the barrier's signal counter before the requests were issued */
	#awaitResponses(proxies: readonly NodeProxy[], seenGate: number): void {
		const { barrier } = this.#requireOpen();
		// The window needs a core too.
		const spins = proxies.length + 1 < this.#cores ? gateSpins : 0;
		for (let waiting = proxies; ;) {
			const wasSignalled = barrier.waitForSignal(seenGate, spins, this.#watchdog.sliceMs);
			seenGate = barrier.gate; // read before polling, so that no later signal is missed
			waiting = waiting.filter((proxy) => !proxy.exchange());
			if (waiting.length === 0) break;
			if (wasSignalled) this.#watchdog.reset();
			// After a timeout, wake all waiting nodes: a spurious wake-up is harmless, a lost one would deadlock.
			else for (const { thread } of waiting) barrier.wake(thread.slot);
			if (!wasSignalled) this.#pollWatchdog(waiting);
			this.#reapExited(waiting);
			waiting = waiting.filter(({ failureReason }) => failureReason === null);
			if (waiting.length === 0) break;
		}
		this.#watchdog.reset();
	}

	#pollWatchdog(waiting: readonly NodeProxy[]): void {
		const isProgramRunning = waiting.some(
			({ node, thread }) => this.#programNodes.has(node) && isInServiceCode(thread.memory),
		);
		if (isProgramRunning) this.#watchdog.reset();
		else if (this.#watchdog.poll(waiting.map(({ thread }) => thread.memory))) this.#abandonHung(waiting);
	}

	#abandonHung(waiting: readonly NodeProxy[]): void {
		for (const proxy of waiting)
			if (isInServiceCode(proxy.thread.memory) && proxy.abandon("hung")) this.#terminateAbandoned(proxy, waiting);
	}

	/** Handles threads that have exited; only heap exhaustion is expected. */
	#reapExited(waiting: readonly NodeProxy[]): void {
		for (const proxy of waiting) {
			if (proxy.failureReason !== null || !proxy.thread.hasExited) continue;
			if (proxy.thread.memory.state !== threadStates.outOfMemory) {
				const { text, expected } = this.#requireOpen().pool.errorReport(proxy.thread);
				assert(expected !== undefined, `the thread of node ${proxy.node} failed: ${text}`);
				throw new QuorateError(expected.code, expected.message, { advice: expected.advice });
			}
			if (proxy.abandon("outOfMemory")) this.#terminateAbandoned(proxy, waiting);
		}
	}

	/** Terminates an abandoned thread and finishes the window on its behalf. */
	#terminateAbandoned(proxy: NodeProxy, waiting: readonly NodeProxy[]): void {
		const { barrier, pool } = this.#requireOpen();
		pool.terminate(proxy.thread);
		barrier.finish();
		// A terminated thread cannot wake the next node in the list, so wake all remaining nodes.
		for (const other of waiting) if (other.failureReason === null) barrier.wake(other.thread.slot);
	}
}
