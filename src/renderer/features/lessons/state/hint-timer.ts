/**
 * Helps a student who is stuck on a task: reveals one more hint every 30 seconds, and offers the solution after the
 * last hint.
 */

const hintIntervalMs = 30_000;

export interface HintTimerDependencies {
	onHint(shownCount: number): void;
	onSolutionAvailable(): void;
}

export class HintTimer {
	readonly #dependencies: HintTimerDependencies;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: HintTimerDependencies) {
		this.#dependencies = dependencies;
	}

	start(hintCount: number): void {
		this.stop();
		const offer = (shownCount: number): void => {
			if (shownCount > hintCount) this.#dependencies.onSolutionAvailable();
			else {
				this.#dependencies.onHint(shownCount);
				this.#timer = setTimeout(() => offer(shownCount + 1), hintIntervalMs);
			}
		};
		this.#timer = setTimeout(() => offer(1), hintIntervalMs);
	}

	stop(): void {
		clearTimeout(this.#timer);
	}
}
