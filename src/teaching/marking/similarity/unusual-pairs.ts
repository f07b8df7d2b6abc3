/**
 * Finds the pairs of answers that have more in common than the rest of the class explains. It knows only sets of
 * features, and nothing of programs, texts or students. Pure.
 *
 * A feature weighs 1 if at most two authors have it, and less the more authors do. An overlap is the weight that two
 * answers share. An answer's usual overlap is that with the closest author outside the largest ring that is reported.
 * A pair's excess is its overlap beyond the usual one, and its excess ratio is the fraction of the possible excess.
 * Either answer can be the original, so additions to a copy do not hide it.
 */

export interface FeatureSet {
	/** Answers with the same author are never a pair, and count once. */
	readonly author: number;
	readonly keys: ReadonlySet<string>;
}

export interface Thresholds {
	/** A pair's strength is its excess, multiplied this often by its excess ratio. */
	readonly ratioPower: number;
	/** For a very large and varied class. */
	readonly strengthMin: number;
}

export interface UnusualPair {
	/** Indices of the answers; `first` is the lower. */
	readonly first: number;
	readonly second: number;
	readonly strength: number;
}

const ringSizeMin = 5;
const ringRatio = 0.05;
/** A feature that more of the class has weighs nothing. */
const commonRatio = 0.5;
/** A smaller class is weighted like one of this size, because it says little about what is common. */
const classSizeMin = 20;
/** Independent answers share this much of their weight, even where the class is too small to show it. */
const usualRatioMin = 0.15;
const excessRatioMin = 0.3;
const smallClass = { extraStrength: 3, halvingSize: 10 } as const;

/** A twin has this much of another answer's weight. */
const twinOverlapRatio = 0.95;
const uniformClassExtraStrength = 5;

/** The factor by which this class's pairs must be stronger than those of a very large and varied class. */
function cautionFor(profiles: readonly Profile[], authorCount: number): number {
	// A small class understates the usual overlap.
	const forSize = 1 + smallClass.extraStrength / (1 + authorCount / smallClass.halvingSize);
	// If most answers have a twin, the question has few different answers, and twins are coincidences.
	const twinRatio = profiles.filter(({ hasTwin }) => hasTwin).length / (profiles.length + smallClass.halvingSize);
	return forSize * (1 + uniformClassExtraStrength * twinRatio * twinRatio * twinRatio);
}

function strengthOf(overlap: number, { weight, usualOverlap }: Profile, { ratioPower }: Thresholds): number {
	const usual = Math.max(usualOverlap, weight * usualRatioMin);
	const excess = overlap - usual;
	if (excess <= 0) return 0;
	const excessRatio = excess / (weight - usual);
	if (excessRatio < excessRatioMin) return 0;
	let strength = excess;
	for (let power = 0; power < ratioPower; power++) strength *= excessRatio;
	return strength;
}

/** The most authors who can share an answer before it counts as common. */
export const ringSizeMax = (authorCount: number): number => Math.max(ringSizeMin, Math.floor(authorCount * ringRatio));

/** Linear between powers of two, because `Math.log2` may round differently on another computer. @param value from 1 */
function approximateLog2(value: number): number {
	const exponent = 31 - Math.clz32(value);
	return exponent + value / (1 << exponent) - 1;
}

function weightOf(holderCount: number, authorCount: number): number {
	if (holderCount > Math.max(ringSizeMin, authorCount * commonRatio)) return 0;
	const classSize = Math.max(classSizeMin, authorCount);
	return approximateLog2(classSize / Math.max(1, holderCount - 1)) / approximateLog2(classSize);
}

interface Posting {
	readonly weight: number;
	readonly answers: readonly number[];
}

const noPosting: Posting = { weight: 0, answers: [] };

interface Profile {
	/** The sum of the weights of the answer's features. */
	readonly weight: number;
	readonly hasTwin: boolean;
	readonly usualOverlap: number;
	/** The answers with at least the usual overlap. */
	readonly closest: readonly { readonly index: number; readonly overlap: number }[];
}

export class ClassIndex {
	readonly authorCount: number;
	readonly #answers: readonly FeatureSet[];
	readonly #postings = new Map<string, Posting>();

	constructor(answers: readonly FeatureSet[]) {
		this.#answers = answers;
		this.authorCount = new Set(answers.map(({ author }) => author)).size;
		const holders = new Map<string, number[]>();
		for (const [index, { keys }] of answers.entries())
			for (const key of keys) {
				const indices = holders.get(key);
				if (indices === undefined) holders.set(key, [index]);
				else indices.push(index);
			}
		for (const [key, indices] of holders) {
			const holderCount = new Set(indices.map((index) => this.#authorOf(index))).size;
			const weight = weightOf(holderCount, this.authorCount);
			if (weight > 0) this.#postings.set(key, { weight, answers: indices });
		}
	}

	/** Whether so much of the class has this feature that it is ignored. */
	isCommon(key: string): boolean {
		return !this.#postings.has(key);
	}

	/** A pair appears twice if each answer is unusually like the other. */
	findPairs(thresholds: Thresholds): readonly UnusualPair[] {
		const profiles = this.#answers.map((_, own) => this.#profileOf(own));
		const strengthMin = thresholds.strengthMin * cautionFor(profiles, this.authorCount);
		return profiles.flatMap((profile, own) => {
			return profile.closest.flatMap(({ index, overlap }) => {
				const strength = strengthOf(overlap, profile, thresholds);
				return strength < strengthMin ? [] : { first: Math.min(own, index), second: Math.max(own, index), strength };
			});
		});
	}

	#authorOf(index: number): number {
		return (this.#answers[index] as FeatureSet).author;
	}

	#profileOf(own: number): Profile {
		const { author, keys } = this.#answers[own] as FeatureSet;
		const overlaps = new Float64Array(this.#answers.length);
		for (const key of keys) {
			const { weight, answers } = this.#postings.get(key) ?? noPosting;
			for (const index of answers) overlaps[index] = (overlaps[index] as number) + weight;
		}
		const weight = overlaps[own] as number;
		const neighbours = Array.from(overlaps, (overlap, index) => ({ index, overlap }))
			.filter(({ index, overlap }) => overlap > 0 && this.#authorOf(index) !== author)
			.sort((a, b) => b.overlap - a.overlap);
		const hasTwin = neighbours.some(({ overlap }) => overlap >= weight * twinOverlapRatio);
		const ring = new Set([author]);
		for (const [rank, { index, overlap }] of neighbours.entries()) {
			ring.add(this.#authorOf(index));
			if (ring.size > ringSizeMax(this.authorCount))
				return { weight, hasTwin, usualOverlap: overlap, closest: neighbours.slice(0, rank) };
		}
		return { weight, hasTwin, usualOverlap: 0, closest: neighbours };
	}
}
