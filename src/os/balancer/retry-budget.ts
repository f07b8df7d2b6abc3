/**
 * Limits retries. Retries help if few requests fail. If many fail because the servers are overloaded, retries increase
 * the load. So in any ten seconds, retries can be at most a fixed part of the requests, plus a few for times with
 * little load.
 *
 * @source Google, Site Reliability Engineering (2016), ch. 21, "Deciding to retry"; Finagle RetryBudget
 */
import { usPerSecond } from "../../shared/units.ts";

const slots = 10;

export class RetryBudget {
	readonly #ratio: number;
	readonly #floor: number;
	readonly #requests: number[] = new Array<number>(slots).fill(0);
	readonly #retries: number[] = new Array<number>(slots).fill(0);
	/** The second of the newest slot. */
	#second = 0;
	#requestSum = 0;
	#retrySum = 0;

	/** @param options `ratio`: retries per request; `floor`: retries that are always allowed in ten seconds */
	constructor(options: { readonly ratio: number; readonly floor: number }) {
		this.#ratio = options.ratio;
		this.#floor = options.floor;
	}

	countRequest(nowUs: number): void {
		const slot = this.#advanceTo(nowUs);
		this.#requests[slot] = (this.#requests[slot] as number) + 1;
		this.#requestSum++;
	}

	/** Uses one retry, if there is one left. */
	tryRetry(nowUs: number): boolean {
		const slot = this.#advanceTo(nowUs);
		if (this.#retrySum >= this.#floor + this.#ratio * this.#requestSum) return false;
		this.#retries[slot] = (this.#retries[slot] as number) + 1;
		this.#retrySum++;
		return true;
	}

	get recentRetries(): number {
		return this.#retrySum;
	}

	/** Removes slots older than ten seconds. @returns the slot of the present second */
	#advanceTo(nowUs: number): number {
		const second = Math.floor(nowUs / usPerSecond);
		const passed = Math.min(slots, second - this.#second);
		for (let step = 1; step <= passed; step++) {
			const slot = (this.#second + step) % slots;
			this.#requestSum -= this.#requests[slot] as number;
			this.#retrySum -= this.#retries[slot] as number;
			this.#requests[slot] = 0;
			this.#retries[slot] = 0;
		}
		this.#second = second;
		return second % slots;
	}
}
