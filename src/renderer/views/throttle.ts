/**
 * Adaptive throttle with leading and trailing calls. Runs an action at most once per interval, and backs off when the action is
 * slow, so that it uses at most a fifth of the time and the page stays responsive.
 */
const backoffFactor = 5;

export interface ThrottleDependencies {
	action(): void;
	readonly intervalMs: number;
	/** Calls back when the action's effects, including painting, are complete. Used to measure its cost. */
	whenSettled?(callback: () => void): void;
}

export class Throttle {
	readonly #dependencies: ThrottleDependencies;
	#lastRunMs = Number.NEGATIVE_INFINITY;
	#costMs = 0;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: ThrottleDependencies) {
		this.#dependencies = dependencies;
	}

	trigger(): void {
		if (this.#timer !== undefined) return;
		const waitMs = this.#lastRunMs + Math.max(this.#dependencies.intervalMs, this.#costMs * backoffFactor) - performance.now();
		if (waitMs <= 0) this.#run();
		else this.#timer = setTimeout(() => this.#run(), waitMs);
	}

	close(): void {
		clearTimeout(this.#timer);
	}

	#run(): void {
		const { action, whenSettled } = this.#dependencies;
		const startMs = performance.now();
		this.#timer = undefined;
		this.#lastRunMs = startMs;
		action();
		whenSettled?.(() => {
			this.#costMs = performance.now() - startMs;
		});
	}
}
