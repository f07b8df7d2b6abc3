/**
 * Assigns time intervals to lanes so that none overlap within a lane. Trace viewers draw a lane as a call stack and
 * misrender partial overlaps.
 */
export class Lanes {
	/** Time from which each lane is free; Infinity while it has an open interval. */
	readonly #freeFromUs: number[] = [];

	get count(): number {
		return this.#freeFromUs.length;
	}

	/** Reserves the lowest lane that is free at `startUs`, until `release` is called. */
	acquire(startUs: number): number {
		const lane = this.#lowestFreeLane(startUs);
		this.#freeFromUs[lane] = Number.POSITIVE_INFINITY;
		return lane;
	}

	release(lane: number, endUs: number): void {
		this.#freeFromUs[lane] = endUs;
	}

	/** Assigns a finished interval to the lane that became free most recently. */
	assign(startUs: number, endUs: number): number {
		let bestLane = -1;
		this.#freeFromUs.forEach((freeFromUs, lane) => {
			if (freeFromUs <= startUs && (bestLane < 0 || freeFromUs > (this.#freeFromUs[bestLane] as number)))
				bestLane = lane;
		});
		const lane = bestLane < 0 ? this.count : bestLane;
		this.#freeFromUs[lane] = endUs;
		return lane;
	}

	#lowestFreeLane(startUs: number): number {
		const lane = this.#freeFromUs.findIndex((freeFromUs) => freeFromUs <= startUs);
		return lane < 0 ? this.count : lane;
	}
}
