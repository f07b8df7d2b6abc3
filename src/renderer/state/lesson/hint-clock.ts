/** Timer that reveals one hint every 30 seconds, and finally offers "Show me". */

const hintEveryMs = 30_000;

export interface HintClockDependencies {
	onHint(shownCount: number): void;
	onCanShow(): void;
}

export class HintClock {
	readonly #dependencies: HintClockDependencies;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(dependencies: HintClockDependencies) {
		this.#dependencies = dependencies;
	}

	start(hintCount: number): void {
		this.stop();
		const offer = (shownCount: number): void => {
			if (shownCount > hintCount) this.#dependencies.onCanShow();
			else {
				this.#dependencies.onHint(shownCount);
				this.#timer = setTimeout(() => offer(shownCount + 1), hintEveryMs);
			}
		};
		this.#timer = setTimeout(() => offer(1), hintEveryMs);
	}

	stop(): void {
		clearTimeout(this.#timer);
	}
}
