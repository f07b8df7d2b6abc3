/**
 * Estimates the CPU time of a request from earlier requests: the mean is the estimate, and the largest recent value
 * shows how wrong it can be. Pure; any thread.
 */

/** Weight of the newest value in the mean: a slow server is noticed after a few dozen requests. */
const newestShare = 1 / 16;
/**
 * The largest value shrinks by this part with each request, so a single outlier has an effect for about 1,000 requests.
 */
const decayShare = 1 / 1_024;

export class CostEstimate {
	#meanUs: number;
	#largestUs: number;

	constructor(firstGuessUs: number) {
		this.#meanUs = firstGuessUs;
		this.#largestUs = firstGuessUs;
	}

	get meanUs(): number {
		return this.#meanUs;
	}

	/** Never below the mean. */
	get largestUs(): number {
		return this.#largestUs;
	}

	learn(costUs: number): void {
		this.#meanUs += (costUs - this.#meanUs) * newestShare;
		this.#largestUs -= (this.#largestUs - this.#meanUs) * decayShare;
		this.#largestUs = Math.max(this.#largestUs, this.#meanUs, costUs);
	}
}
