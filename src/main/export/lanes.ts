/**
 * Assigns time intervals to lanes so that none overlap within a lane. Trace viewers draw a lane as a call stack and misrender
 * partial overlaps.
 */
export class Lanes {
	/** Time from which each lane is free; Infinity while it has an open interval. */
	readonly #freeFromUs: number[] = [];

	get count(): number {
		return this.#freeFromUs.length;
	}

	/** Reserves the lowest lane that is free at `startUs`, until `leave` is called. */
	enter(startUs: number): number {
		const lane = this.#lowestFree(startUs);
		this.#freeFromUs[lane] = Number.POSITIVE_INFINITY;
		return lane;
	}

	leave(lane: number, endUs: number): void {
		this.#freeFromUs[lane] = endUs;
	}

	/** Assigns a finished interval to the lane that became free most recently. */
	assign(startUs: number, endUs: number): number {
		let best = -1;
		this.#freeFromUs.forEach((free, lane) => {
			if (free <= startUs && (best < 0 || free > (this.#freeFromUs[best] as number))) best = lane;
		});
		const lane = best < 0 ? this.count : best;
		this.#freeFromUs[lane] = endUs;
		return lane;
	}

	#lowestFree(startUs: number): number {
		const lane = this.#freeFromUs.findIndex((free) => free <= startUs);
		return lane < 0 ? this.count : lane;
	}
}
