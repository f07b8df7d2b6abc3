/**
 * Maps a uniform 32-bit word to an integer from a given distribution, using inverse-CDF tables built with deterministic
 * arithmetic. Every sampler is monotonic: a larger word never gives a shorter delay.
 */
import { assert, unreachable } from "../../shared/errors.ts";
import type { JitterModel } from "../../shared/plan/plan.ts";
import { exponential, naturalLog } from "./exact-math.ts";
import { normalQuantile } from "./normal-quantile.ts";
import { buildTailTable, lookUp, type QuantileTable } from "./quantile-table.ts";

const twoTo31 = 2_147_483_648;
const wordMax = 4_294_967_295;

/** Building a table takes milliseconds, and hundreds of node threads that may never need it can boot at once. */
function lazyTable(build: () => QuantileTable): () => QuantileTable {
	let table: QuantileTable | undefined;
	return () => {
		table ??= build();
		return table;
	};
}

/** Exponential distribution with mean 1, indexed from the upper tail: word 0 is the largest value. */
const exponentialTable = lazyTable(() => buildTailTable((probability) => -naturalLog(probability)));

/** Lower half of the standard normal distribution; the upper half follows by symmetry. */
const normalTable = lazyTable(() => buildTailTable((probability) => normalQuantile(probability), twoTo31));

/** Standard normal value of a word: antisymmetric, `z(~word) = -z(word)`. */
function standardNormal(word: number): number {
	return word < twoTo31 ? lookUp(normalTable(), word) : -lookUp(normalTable(), wordMax - word);
}

/** Exponential sample for an unsigned 32-bit word, rounded to an integer. */
export function sampleExponential(mean: number, word: number): number {
	return Math.round(mean * lookUp(exponentialTable(), wordMax - word));
}

/** Normal sample for an unsigned 32-bit word, rounded to an integer. May be negative. */
export function sampleNormal(mean: number, deviation: number, word: number): number {
	return Math.round(mean + deviation * standardNormal(word)) + 0;
}

/** Maps an unsigned 32-bit word monotonically to a non-negative integer number of microseconds. */
export type JitterSampler = (word: number) => number;

/**
 * Per-run cache of samplers by model, so that the thousands of links of a mesh share one table. Samplers are pure, so
 * sharing cannot affect a run.
 */
export class JitterSamplers {
	readonly #byModel = new Map<string, JitterSampler>();

	getOrCreate(model: JitterModel): JitterSampler {
		const key = JSON.stringify(model);
		const cached = this.#byModel.get(key);
		if (cached !== undefined) return cached;
		const sampler = createJitterSampler(model);
		this.#byModel.set(key, sampler);
		return sampler;
	}
}

export function createJitterSampler(model: JitterModel): JitterSampler {
	switch (model.kind) {
		case "constant": {
			const us = roundJitterUs(model.us);
			return () => us;
		}
		case "uniform": {
			const valueCount = roundJitterUs(model.maxUs) + 1;
			return (word) => Math.floor((word / 4_294_967_296) * valueCount);
		}
		case "exponential": {
			const mean = model.meanUs;
			assert(mean >= 0, `the jitter mean is non-negative, got ${mean}`);
			return (word) => sampleExponential(mean, word);
		}
		case "normal": {
			const { meanUs, deviationUs } = model;
			assert(deviationUs >= 0, `the jitter deviation is non-negative, got ${deviationUs}`);
			return (word) => Math.max(0, sampleNormal(meanUs, deviationUs, word));
		}
		case "lognormal":
			return createLognormal(model.medianUs, model.sigma);
		case "empirical":
			return createEmpirical(model.quantilesUs);
		default:
			return unreachable(model);
	}
}

function roundJitterUs(us: number): number {
	assert(us >= 0, `jitter is non-negative, got ${us} us`);
	return Math.round(us);
}

function createLognormal(medianUs: number, sigma: number): JitterSampler {
	assert(medianUs >= 0 && sigma >= 0, `the jitter median and sigma are non-negative, got ${medianUs} and ${sigma}`);
	const lower = normalTable().map((z) => medianUs * exponential(sigma * z));
	const upper = normalTable().map((z) => medianUs * exponential(-sigma * z));
	return (word) => Math.round(word < twoTo31 ? lookUp(lower, word) : lookUp(upper, wordMax - word));
}

function createEmpirical(quantilesUs: readonly number[]): JitterSampler {
	assert(quantilesUs.length > 0, "an empirical jitter has at least one quantile");
	const table = Float64Array.from(quantilesUs);
	table.forEach((us, index) => {
		assert(
			us >= (index === 0 ? 0 : (table[index - 1] as number)),
			"empirical jitter quantiles are non-negative and ascending",
		);
	});
	const lastIndex = table.length - 1;
	return (word) => {
		const position = (word / wordMax) * lastIndex;
		const index = Math.floor(position);
		const low = table[index] as number;
		return index === lastIndex
			? Math.round(low)
			: Math.round(low + ((table[index + 1] as number) - low) * (position - index));
	};
}
