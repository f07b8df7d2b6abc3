/**
 * Throttles snapshots for lists and panels to a few per second: nobody reads numbers faster, and rendering rows is the page's
 * largest cost. The last snapshot is always emitted. Canvases bypass the throttle.
 */
import type { InstantView } from "./contract-types.ts";

export const listIntervalMs = 125;

export class ListThrottle {
	readonly #emit: (view: InstantView) => void;
	readonly #nowMs: () => number;
	#pending: InstantView | null = null;
	#emittedAtMs = Number.NEGATIVE_INFINITY;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(emit: (view: InstantView) => void, nowMs = () => performance.now()) {
		this.#emit = emit;
		this.#nowMs = nowMs;
	}

	/** @param isUrgent emit at once, because the user requested this snapshot */
	offer(view: InstantView, isUrgent: boolean): void {
		const waitMs = this.#emittedAtMs + listIntervalMs - this.#nowMs();
		this.#pending = view;
		if (isUrgent || waitMs <= 0) this.#flush();
		else this.#timer ??= setTimeout(() => this.#flush(), waitMs);
	}

	close(): void {
		clearTimeout(this.#timer);
		this.#pending = null;
	}

	#flush(): void {
		clearTimeout(this.#timer);
		this.#timer = undefined;
		const view = this.#pending;
		if (view === null) return;
		this.#pending = null;
		this.#emittedAtMs = this.#nowMs();
		this.#emit(view);
	}
}
