/**
 * Detects hung handlers on node threads by polling shared memory, each time the kernel has slept for a whole slice of
 * real time.
 *
 * The timeout runs only while no node in the window makes progress; otherwise the computer is merely slow, and load
 * must not change a run. Each slice counts with its nominal length, so a system suspend causes no false positive.
 */
import { QuorateError } from "../../../shared/errors.ts";
import { inspecting, type ThreadMemory, threadStates } from "./thread-memory.ts";

export interface WatchdogTimeouts {
	readonly handlerMsMax: number;
	readonly startMsMax: number;
}

const slicesPerTimeout = 5;
const sliceMsMax = 250;

export class Watchdog {
	/** How long the kernel sleeps between polls. */
	readonly sliceMs: number;
	readonly #timeouts: WatchdogTimeouts;
	#stalledMs = 0;
	/** The nodes' status words at the last poll. */
	#snapshot = "";

	constructor(timeouts: WatchdogTimeouts) {
		this.#timeouts = timeouts;
		this.sliceMs = Math.max(1, Math.min(sliceMsMax, timeouts.handlerMsMax / slicesPerTimeout));
	}

	/** Restarts the timeout. */
	reset(): void {
		this.#stalledMs = 0;
	}

	/**
	 * Call after a slice in which the kernel was not signalled.
	 * @param waiting the nodes that have not finished their window
	 * @returns whether those that are running service code should be abandoned
	 * @throws QuorateError `internal` if no service code is running and nothing has progressed for `startMsMax`
	 */
	poll(waiting: readonly ThreadMemory[]): boolean {
		const snapshot = waiting
			.map(({ progress, state, pendingRequests, pauseMark }) => `${progress}/${state}/${pendingRequests}/${pauseMark}`)
			.join();
		if (snapshot !== this.#snapshot || waiting.some(({ isPaused }) => isPaused)) {
			this.#snapshot = snapshot;
			this.#stalledMs = 0;
			return false;
		}
		this.#stalledMs += this.sliceMs;
		if (waiting.some(isInServiceCode)) return this.#stalledMs >= this.#timeouts.handlerMsMax;
		if (this.#stalledMs < this.#timeouts.startMsMax) return false;
		const startingCount = waiting.filter(({ state }) => state === threadStates.starting).length;
		throw new QuorateError(
			"internal",
			`${waiting.length} node threads do not answer, ${startingCount} of them have never started`,
		);
	}
}

/** Whether the thread is in a handler or an inspection, as opposed to runtime code. */
export function isInServiceCode({ progress }: ThreadMemory): boolean {
	return progress > 0 || progress === inspecting;
}
