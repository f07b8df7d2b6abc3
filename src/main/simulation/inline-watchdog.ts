/**
 * Polls handler progress from the main thread and reports a handler that runs too long or keeps allocating. It counts
 * polls instead of elapsed time, so a suspended or busy computer causes no false alarm.
 */

import type { RunningHandler } from "../threads/handler-progress.ts";
import type { ExecutorOptions } from "./cluster-protocol.ts";

const pollsMin = 8;
const periodMsMax = 250;
const bytesPerMb = 1_048_576;
/** A hung handler whose memory grew by this much is reported as out of memory. */
const runawayGrowthBytes = 64 * bytesPerMb;

export type HandlerFailure = "hung" | "outOfMemory";

export interface WatchedThread {
	readonly progress: { read(): RunningHandler | null };
	/** Heap plus external memory. Resolves even while a handler runs, and rejects if the thread has exited. */
	memoryBytes(): Promise<number>;
}

export type WatchLimits = Pick<ExecutorOptions, "watchdogMs" | "heapMb">;

class Watchdog {
	readonly #thread: WatchedThread;
	readonly #limits: WatchLimits;
	readonly #onFailure: (handler: RunningHandler, failure: HandlerFailure) => void;
	readonly #timer: NodeJS.Timeout;
	readonly #stalledPollsMax: number;
	#stalledPolls = 0;
	#lastHandlerCount = -1;
	#baselineBytes = 0;
	#latestBytes = 0;
	#isStopped = false;

	constructor(
		thread: WatchedThread,
		limits: WatchLimits,
		onFailure: (handler: RunningHandler, failure: HandlerFailure) => void,
	) {
		this.#thread = thread;
		this.#limits = limits;
		this.#onFailure = onFailure;
		const periodMs = Math.max(1, Math.min(periodMsMax, Math.floor(limits.watchdogMs / pollsMin)));
		this.#stalledPollsMax = Math.ceil(limits.watchdogMs / periodMs);
		this.#timer = setInterval(() => this.#poll(), periodMs);
		this.#timer.unref();
	}

	stop(): void {
		this.#isStopped = true;
		clearInterval(this.#timer);
	}

	#poll(): void {
		const handler = this.#thread.progress.read();
		if (handler === null || handler.count !== this.#lastHandlerCount) {
			this.#lastHandlerCount = handler?.count ?? -1;
			this.#stalledPolls = 0;
			this.#baselineBytes = 0;
			return;
		}
		this.#stalledPolls++;
		if (this.#stalledPolls >= this.#stalledPollsMax)
			this.#report(handler, this.#latestBytes - this.#baselineBytes > runawayGrowthBytes ? "outOfMemory" : "hung");
		else this.#checkMemory(handler);
	}

	#checkMemory(handler: RunningHandler): void {
		this.#thread.memoryBytes().then(
			(bytes) => {
				if (this.#isStopped || this.#lastHandlerCount !== handler.count) return;
				if (this.#baselineBytes === 0) this.#baselineBytes = bytes;
				this.#latestBytes = bytes;
				// Only growth counts, because the thread also holds the memories of Python processes.
				const isRunaway = bytes - this.#baselineBytes > this.#limits.heapMb * bytesPerMb;
				if (isRunaway && this.#thread.progress.read()?.count === handler.count) this.#report(handler, "outOfMemory");
			},
			() => {}, // the thread has exited, which is reported elsewhere
		);
	}

	#report(handler: RunningHandler, failure: HandlerFailure): void {
		this.stop();
		this.#onFailure(handler, failure);
	}
}

/** @returns a function that stops the watchdog; it also stops after its first report */
export function watchInlineHandlers(
	thread: WatchedThread,
	limits: WatchLimits,
	onFailure: (handler: RunningHandler, failure: HandlerFailure) => void,
): () => void {
	const watchdog = new Watchdog(thread, limits, onFailure);
	return () => watchdog.stop();
}
