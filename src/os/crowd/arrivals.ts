/**
 * Draws the arrival times of visitors, with one random number per visitor at most. Arrivals are drawn at a constant
 * mean rate. Then the time scale is stretched and compressed to get waves and bursts. So `ratePerSecond` is the
 * long-run mean for every shape.
 *
 * @source Cinlar, Introduction to Stochastic Processes (1975), 4.7: a Poisson process with a varying rate is one with a
 * constant rate, transformed by the inverse of the cumulative rate
 */
import type { Random } from "../../core/node-api.ts";
import { usPerSecond } from "../../shared/units.ts";

/**
 * - `uniform`: the same time between all arrivals.
 * - `poisson`: independent visitors.
 * - `wave`: like `poisson`, with a rate that rises and falls linearly around the mean.
 * - `burst`: like `poisson`, with a burst at the end of every period.
 */
export const arrivalShapes = ["uniform", "poisson", "wave", "burst"] as const;
export type ArrivalShape = (typeof arrivalShapes)[number];

export interface ArrivalModel {
	readonly shape: ArrivalShape;
	/** Long-run mean. */
	readonly ratePerSecond: number;
	readonly wavePeriodUs: number;
	/** 0: constant rate; 1: the rate is between 0 and twice the mean. */
	readonly waveDepth: number;
	readonly burstPeriodUs: number;
	readonly burstLengthUs: number;
	/** Rate during a burst, as a multiple of the normal rate. */
	readonly burstFactor: number;
}

const nsPerSecond = 1_000_000_000;

export class Arrivals {
	readonly #model: ArrivalModel;
	readonly #random: Random;
	#ratePerSecond: number;
	/** The time of the latest change of the rate, and the arrivals since then. */
	#sinceUs = 0;
	#count = 0;
	/** Time so far at a constant rate, in nanoseconds, so that rounding does not change the rate. */
	#uniformNs = 0;

	constructor(model: ArrivalModel, random: Random) {
		this.#model = model;
		this.#random = random;
		this.#ratePerSecond = model.ratePerSecond;
	}

	get ratePerSecond(): number {
		return this.#ratePerSecond;
	}

	/**
	 * Forgets the arrival that was drawn last, and continues with another mean rate. Waves and bursts keep their times.
	 * @param atUs since the start
	 */
	setRate(ratePerSecond: number, { atUs }: { readonly atUs: number }): void {
		this.#ratePerSecond = ratePerSecond;
		this.#sinceUs = atUs;
		this.#count = 0;
		this.#uniformNs = unwarpedUs(this.#model, atUs) * 1_000;
	}

	/**
	 * The rate must be above 0.
	 * @returns the time of the next arrival, in whole microseconds since the start; never earlier than the last one
	 */
	nextUs(): number {
		const ratePerSecond = this.#ratePerSecond;
		this.#count++;
		if (this.#model.shape === "uniform") return this.#sinceUs + Math.floor((this.#count * usPerSecond) / ratePerSecond);
		this.#uniformNs += this.#random.exponential(nsPerSecond / ratePerSecond);
		return Math.floor(warpedUs(this.#model, this.#uniformNs / 1_000));
	}
}

/** Converts a time at the constant mean rate to the time with the same expected number of visitors. */
export function warpedUs(model: ArrivalModel, uniformUs: number): number {
	switch (model.shape) {
		case "uniform":
		case "poisson":
			return uniformUs;
		case "wave":
			return warpedByWaveUs(uniformUs, model.wavePeriodUs, model.waveDepth);
		case "burst":
			return warpedByBurstUs(uniformUs, model);
	}
}

/** The inverse of `warpedUs`, by bisection. Both times are equal at the end of every period. */
function unwarpedUs(model: ArrivalModel, atUs: number): number {
	let lowUs = 0;
	let highUs = atUs + Math.max(model.wavePeriodUs, model.burstPeriodUs);
	while (lowUs < highUs) {
		const middleUs = Math.floor((lowUs + highUs) / 2);
		if (warpedUs(model, middleUs) < atUs) lowUs = middleUs + 1;
		else highUs = middleUs;
	}
	return lowUs;
}

/** The rate starts at its lowest, rises for half a period and falls for the other half. */
function warpedByWaveUs(uniformUs: number, periodUs: number, depth: number): number {
	if (depth === 0) return uniformUs;
	const halfUs = periodUs / 2;
	const half = Math.floor(uniformUs / halfUs);
	const share = uniformUs / halfUs - half;
	const rising = half % 2 === 0;
	// While the rate rises, the share of visitors up to x is (1 - depth) x + depth x^2; solved for x.
	const visitors = rising ? share : 1 - share;
	const low = 1 - depth;
	const x = (Math.sqrt(low * low + 4 * depth * visitors) - low) / (2 * depth);
	return (half + (rising ? x : 1 - x)) * halfUs;
}

/** First the normal rate, then the burst. */
function warpedByBurstUs(uniformUs: number, { burstPeriodUs, burstLengthUs, burstFactor }: ArrivalModel): number {
	const quietUs = burstPeriodUs - burstLengthUs;
	// Visitors per microsecond relative to the mean rate, so that the number in a period is correct.
	const quietRate = burstPeriodUs / (quietUs + burstFactor * burstLengthUs);
	const period = Math.floor(uniformUs / burstPeriodUs);
	const within = uniformUs - period * burstPeriodUs;
	const quietVisitors = quietUs * quietRate;
	const warped =
		within < quietVisitors ? within / quietRate : quietUs + (within - quietVisitors) / (quietRate * burstFactor);
	return period * burstPeriodUs + warped;
}
