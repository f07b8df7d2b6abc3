/**
 * Fixed-size log-linear histogram of durations. Reported values are never too low and at most 1/128 too high.
 *
 * @source Gil Tene's HdrHistogram: linear buckets within powers of two
 */
/** Values below this have one bucket each. */
const exactBelow = 256;
const bucketsPerOctave = 128;
const exponentMax = 53;

const powersOfTwo = Array.from({ length: exponentMax + 1 }, (_, exponent) => {
	let power = 1;
	for (let step = 0; step < exponent; step++) power *= 2;
	return power;
});

const twoTo32 = 4_294_967_296;

/** Position of the highest set bit of a positive safe integer. */
function highestBit(value: number): number {
	return value >= twoTo32 ? 63 - Math.clz32(Math.floor(value / twoTo32)) : 31 - Math.clz32(value);
}

export class Histogram {
	readonly #counts = new Float64Array(exactBelow + (exponentMax - 8 + 1) * bucketsPerOctave);
	#max = 0;
	count = 0;

	clone(): Histogram {
		const copy = new Histogram();
		copy.#counts.set(this.#counts);
		copy.#max = this.#max;
		copy.count = this.count;
		return copy;
	}

	/** @param value a non-negative safe integer */
	add(value: number): void {
		this.#counts[this.#bucketIndex(value)] = (this.#counts[this.#bucketIndex(value)] as number) + 1;
		this.count++;
		if (value > this.#max) this.#max = value;
	}

	#bucketIndex(value: number): number {
		if (value < exactBelow) return value;
		const shift = highestBit(value) - 7;
		return (
			exactBelow +
			(shift - 1) * bucketsPerOctave +
			(Math.floor(value / (powersOfTwo[shift] as number)) - bucketsPerOctave)
		);
	}

	/** The largest value in a bucket. */
	#upperBound(bucket: number): number {
		if (bucket < exactBelow) return bucket;
		const shift = Math.floor((bucket - exactBelow) / bucketsPerOctave) + 1;
		const subBucket = ((bucket - exactBelow) % bucketsPerOctave) + bucketsPerOctave;
		return (subBucket + 1) * (powersOfTwo[shift] as number) - 1;
	}

	/** The value at a one-based rank, overestimated by at most 1/128. */
	atRank(rank: number): number {
		let cumulative = 0;
		for (let bucket = 0; bucket < this.#counts.length; bucket++) {
			cumulative += this.#counts[bucket] as number;
			if (cumulative >= rank) return Math.min(this.#upperBound(bucket), this.#max);
		}
		return this.#max;
	}
}
