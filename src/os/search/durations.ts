/** The durations of the latest answers, from which a percentile is estimated. Pure. */

const samplesMax = 1_000;
/** An estimate from fewer answers would be wrong. */
const samplesMin = 50;

export class Durations {
	readonly #samples: number[] = [];
	#next = 0;

	add(durationUs: number): void {
		this.#samples[this.#next] = durationUs;
		this.#next = (this.#next + 1) % samplesMax;
	}

	/** @param ratio 0.95: 95 of 100 answers take at most so long @returns undefined with too few answers */
	percentile(ratio: number): number | undefined {
		if (this.#samples.length < samplesMin) return undefined;
		return this.#samples.toSorted((a, b) => a - b)[Math.ceil(ratio * this.#samples.length) - 1];
	}
}
