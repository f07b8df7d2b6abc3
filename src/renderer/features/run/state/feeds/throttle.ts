/** Runs an action at most once per interval, with leading and trailing calls, so the last trigger is never dropped. */

/** A slow action uses at most a fifth of the time, so that the page stays responsive. */
const backoffFactor = 5;

export interface ThrottleOptions {
	action(): void;
	readonly intervalMs: number;
	/**
	 * Delays the trailing call, so that a further trigger can run the action first, together with the caller's other
	 * work.
	 */
	readonly trailingDelayMs?: number;
	/** Enables back-off. Calls back when the action's effects, including painting, are complete. */
	whenSettled?(callback: () => void): void;
}

export class Throttle {
	readonly #options: ThrottleOptions;
	#lastRunMs = Number.NEGATIVE_INFINITY;
	#costMs = 0;
	#timer: ReturnType<typeof setTimeout> | undefined;
	#isClosed = false;

	constructor(options: ThrottleOptions) {
		this.#options = options;
	}

	/** @param isUrgent run at once, in place of a pending trailing call */
	trigger(isUrgent = false): void {
		if (this.#isClosed) return;
		const waitMs =
			this.#lastRunMs + Math.max(this.#options.intervalMs, this.#costMs * backoffFactor) - performance.now();
		if (isUrgent || waitMs <= 0) this.#run();
		else this.#timer ??= setTimeout(() => this.#run(), waitMs + (this.#options.trailingDelayMs ?? 0));
	}

	close(): void {
		this.#isClosed = true;
		clearTimeout(this.#timer);
	}

	#run(): void {
		const startMs = performance.now();
		clearTimeout(this.#timer);
		this.#timer = undefined;
		this.#lastRunMs = startMs;
		this.#options.action();
		this.#options.whenSettled?.(() => {
			this.#costMs = performance.now() - startMs;
		});
	}
}
