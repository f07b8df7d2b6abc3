/**
 * Starts a worker before it is needed, so that its user does not wait for its code to load. The worker gets its job by
 * message.
 */
import type { Worker } from "node:worker_threads";

export class StandbyWorker {
	readonly #start: () => Worker;
	#worker: Worker | null = null;

	constructor(start: () => Worker) {
		this.#start = start;
	}

	/** Does nothing if a worker is waiting. A waiting worker does not keep the process alive. */
	prepare(): void {
		if (this.#worker !== null) return;
		const worker = this.#start();
		this.#worker = worker;
		worker.unref();
		// The error is reported when `take` starts a replacement, which fails in the same way.
		const discard = (): void => {
			if (this.#worker === worker) this.#worker = null;
		};
		worker.once("error", discard).once("exit", discard);
	}

	/** Returns the waiting worker, or else a new one. */
	take(): Worker {
		const worker = this.#worker ?? this.#start();
		this.#worker = null;
		worker.ref();
		return worker;
	}

	/** Terminates the waiting worker, if any. */
	async close(): Promise<void> {
		const worker = this.#worker;
		this.#worker = null;
		await worker?.terminate();
	}
}
