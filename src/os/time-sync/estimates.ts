/**
 * Estimates the time of another node's clock over a network. All three methods need only the four times of one
 * exchange. Pure arithmetic, in whole microseconds.
 */

/** The four times of an exchange: request and answer on the client's clock, arrival and departure on the server's. */
export interface Exchange {
	readonly askedUs: number;
	readonly receivedUs: number;
	readonly sentUs: number;
	readonly answeredUs: number;
}

/** Correction for the client's clock, and its maximum error. */
export interface Estimate {
	readonly offsetUs: number;
	readonly boundUs: number;
}

/**
 * The server's time plus half of the round trip. With a minimum latency of `minUs` one way, the error is at most half
 * the round trip minus this latency, however the rest is distributed.
 *
 * @source Cristian, Probabilistic Clock Synchronization (Distributed Computing 1989), section 3
 */
export function cristian({ askedUs, sentUs, answeredUs }: Exchange, minUs: number): Estimate {
	const roundTripUs = answeredUs - askedUs;
	return { offsetUs: sentUs + Math.floor(roundTripUs / 2) - answeredUs, boundUs: Math.ceil(roundTripUs / 2) - minUs };
}

/** An exchange, for the clock filter. */
export interface Sample extends Estimate {
	/** Round trip minus the time at the server. */
	readonly delayUs: number;
}

/**
 * Offset and delay from all four times; the error of the offset is at most half the delay.
 *
 * @source RFC 5905, section 8: theta = ((T2 - T1) + (T3 - T4)) / 2, delta = (T4 - T1) - (T3 - T2)
 */
export function ntpSample({ askedUs, receivedUs, sentUs, answeredUs }: Exchange): Sample {
	const delayUs = answeredUs - askedUs - (sentUs - receivedUs);
	return {
		offsetUs: Math.round((receivedUs - askedUs + sentUs - answeredUs) / 2),
		delayUs,
		boundUs: Math.ceil(delayUs / 2),
	};
}

export interface TimedSample extends Sample {
	/** On the client's monotonic clock. */
	readonly takenUs: number;
}

/** The error of a sample grows with its age, because clocks drift by up to 500 ppm (RFC 5905, section 7.2). */
export function boundAtUs({ boundUs, takenUs }: TimedSample, nowUs: number): number {
	return boundUs + Math.ceil((nowUs - takenUs) / 2_000);
}

/**
 * Stores the last eight samples and uses the one with the smallest delay, because it waited in the fewest queues. A
 * sample that contradicts the newest one is discarded: the server's clock has jumped since.
 *
 * @source RFC 5905, section 10, the clock filter algorithm
 */
export class ClockFilter {
	readonly #size: number;
	#samples: TimedSample[] = [];

	constructor(size = 8) {
		this.#size = size;
	}

	/** @returns the sample to use */
	add(sample: TimedSample): TimedSample {
		const agrees = (older: TimedSample): boolean =>
			Math.abs(older.offsetUs - sample.offsetUs) <= boundAtUs(older, sample.takenUs) + sample.boundUs;
		this.#samples = [...this.#samples, sample].slice(-this.#size).filter(agrees);
		return this.#samples.reduce((best, other) => (other.delayUs <= best.delayUs ? other : best));
	}
}

/**
 * The mean of the clocks that differ from the master's by at most `toleranceUs`, including the master's with offset 0.
 * The correction of each clock is this mean minus its own offset.
 *
 * @param offsetsUs of the others, relative to the master's clock
 * @source Gusella and Zatti, The Accuracy of the Clock Synchronization Achieved by TEMPO in Berkeley UNIX 4.3BSD (IEEE
 * Trans. Software Engineering 1989), the fault-tolerant average
 */
export function berkeleyMeanUs(offsetsUs: readonly number[], toleranceUs: number): number {
	const agreeing = [0, ...offsetsUs.filter((offsetUs) => Math.abs(offsetUs) <= toleranceUs)];
	return Math.round(agreeing.reduce((sum, offsetUs) => sum + offsetUs, 0) / agreeing.length);
}
