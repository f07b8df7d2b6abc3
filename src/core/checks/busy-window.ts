/**
 * Streaming sliding-window sum of one node's CPU time. A window consists of 100 steps and slides by one step.
 *
 * A computation is reported only when it finishes. On one core computations finish in order, so every step before the
 * latest finish is final. On several cores a step becomes final nine windows later, and a longer computation counts
 * only for its last nine windows.
 */

export const windowSteps = 100;
/** On several cores, how many steps back a finishing computation may still add CPU time. */
const lateStepsMax = 9 * windowSteps;
/** A power of two that holds one window plus `lateStepsMax`. */
const ringSteps = 1_024;
const ringMask = ringSteps - 1;

export interface WindowSink {
	/**
	 * Called for each complete window that contains work.
	 * @param lastStep the window's last step, for `findLastLogIndex`
	 * @param busyUs CPU time in the window, summed over all cores
	 */
	onWindow(lastStep: number, busyUs: number): void;
}

export class BusyWindow {
	readonly #stepUs: number;
	readonly #lateSteps: number;
	readonly #busyUs = new Float64Array(ringSteps);
	readonly #logIndexes = new Float64Array(ringSteps).fill(-1);
	/** The first step that is not final. */
	#nextStep = 0;
	/** The latest step that contains work. */
	#latestBusyStep = -1;
	/** CPU time of the final steps in the window that ends at `#nextStep`. */
	#sumUs = 0;
	#latestLogIndex = 0;

	constructor(stepUs: number, cores: number) {
		this.#stepUs = stepUs;
		this.#lateSteps = cores === 1 ? 0 : lateStepsMax;
	}

	clone(): BusyWindow {
		const copy = new BusyWindow(this.#stepUs, this.#lateSteps === 0 ? 1 : 2);
		copy.#busyUs.set(this.#busyUs);
		copy.#logIndexes.set(this.#logIndexes);
		copy.#nextStep = this.#nextStep;
		copy.#latestBusyStep = this.#latestBusyStep;
		copy.#sumUs = this.#sumUs;
		copy.#latestLogIndex = this.#latestLogIndex;
		return copy;
	}

	/** Adds a computation that ran from `startedUs` to `finishedUs`. Call in order of `finishedUs`. */
	add(startedUs: number, finishedUs: number, logIndex: number, sink: WindowSink): void {
		if (finishedUs <= startedUs) return;
		const stepUs = this.#stepUs;
		const lastStep = Math.floor((finishedUs - 1) / stepUs);
		const firstStep = Math.max(Math.floor(startedUs / stepUs), lastStep - lateStepsMax);
		const firstOpenStep = lastStep - this.#lateSteps;
		// Finalise earlier steps first to free ring slots; the steps that this computation completes follow below.
		this.#finalise(Math.min(firstStep, firstOpenStep), sink);
		for (let step = Math.max(firstStep, this.#nextStep); step <= lastStep; step++) {
			const slot = step & ringMask;
			const fromUs = Math.max(startedUs, step * stepUs);
			const toUs = Math.min(finishedUs, (step + 1) * stepUs);
			this.#busyUs[slot] = (this.#busyUs[slot] as number) + toUs - fromUs;
		}
		this.#logIndexes[lastStep & ringMask] = logIndex;
		this.#latestLogIndex = logIndex;
		if (lastStep > this.#latestBusyStep) this.#latestBusyStep = lastStep;
		this.#finalise(firstOpenStep, sink);
	}

	/** Finalises every step before `endStep`. */
	#finalise(endStep: number, sink: WindowSink): void {
		// Windows that start after the latest work are idle and can be skipped.
		const busyEndStep = Math.min(endStep, this.#latestBusyStep + 1 + windowSteps);
		while (this.#nextStep < busyEndStep) {
			const step = this.#nextStep;
			this.#sumUs = this.#slide(step, this.#sumUs, sink);
			const leavingSlot = (step - windowSteps + 1) & ringMask;
			// Clear the slot of the step that leaves the window, for reuse.
			if (step + 1 >= windowSteps) {
				this.#sumUs -= this.#busyUs[leavingSlot] as number;
				this.#busyUs[leavingSlot] = 0;
				this.#logIndexes[leavingSlot] = -1;
			}
			this.#nextStep++;
		}
		if (this.#nextStep < endStep) this.#nextStep = endStep;
	}

	/** Adds a step to the sum, emits the window that ends with it, and returns the new sum. */
	#slide(step: number, sumUs: number, sink: WindowSink): number {
		// Slots beyond the latest work hold stale data from the previous lap.
		const sum = step > this.#latestBusyStep ? sumUs : sumUs + (this.#busyUs[step & ringMask] as number);
		if (step + 1 >= windowSteps && sum > 0) sink.onWindow(step, sum);
		return sum;
	}

	/**
	 * Log index of the last computation that finished in the window ending at `lastStep`, or else of the latest one,
	 * which outlasted it. Valid only during `onWindow`.
	 */
	findLastLogIndex(lastStep: number): number {
		for (let step = Math.min(lastStep, this.#latestBusyStep); step > lastStep - windowSteps && step >= 0; step--) {
			const logIndex = this.#logIndexes[step & ringMask] as number;
			if (logIndex >= 0) return logIndex;
		}
		return this.#latestLogIndex;
	}

	/** Emits the windows that end by `endUs` and are not final yet, without changing state. */
	peek(endUs: number, sink: WindowSink): void {
		const endStep = Math.min(Math.floor(endUs / this.#stepUs), this.#latestBusyStep + 1 + windowSteps);
		let sumUs = this.#sumUs;
		for (let step = this.#nextStep; step < endStep; step++) {
			sumUs = this.#slide(step, sumUs, sink);
			if (step + 1 >= windowSteps) sumUs -= this.#busyUs[(step - windowSteps + 1) & ringMask] as number;
		}
	}
}
