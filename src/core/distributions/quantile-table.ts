/**
 * A quantile function (inverse CDF) tabulated over uniform 32-bit random words. The table stores its value at sample
 * points ("knots"), which get denser towards word 0, so the far tail is as accurate as the centre: each word below 128
 * has its own knot, and each octave (power-of-two range) above has 128, as in HDR histograms. Lookups interpolate
 * linearly, take O(1), and are monotonic if the knots are.
 */

const knotBitsPerOctave = 7;
const knotsPerOctave = 1 << knotBitsPerOctave;
/** Includes one knot past the largest word, for interpolation. */
const knotCount = (32 - knotBitsPerOctave) * knotsPerOctave + knotsPerOctave + 1;

export type QuantileTable = Float64Array;

/** Cumulative probability for a word: the midpoint of the 2^-32 wide interval that it represents. */
function wordToProbability(word: number): number {
	return (word + 0.5) / 4_294_967_296;
}

function knotIndexToWord(index: number): number {
	if (index < knotsPerOctave) return index;
	const octave = Math.floor(index / knotsPerOctave) - 1;
	let scale = 1;
	for (let i = 0; i < octave; i++) scale *= 2;
	return ((index % knotsPerOctave) + knotsPerOctave) * scale;
}

/**
 * @param quantile a monotonic quantile function; called for probabilities from 2^-33 to `wordLimit` / 2^32
 * @param wordLimit the largest word that will be looked up; later knots repeat its value
 */
export function buildTailTable(quantile: (probability: number) => number, wordLimit = 4_294_967_295): QuantileTable {
	const table = new Float64Array(knotCount);
	for (let i = 0; i < knotCount; i++) table[i] = quantile(wordToProbability(Math.min(knotIndexToWord(i), wordLimit)));
	return table;
}

/** @param word unsigned 32-bit */
export function lookUp(table: QuantileTable, word: number): number {
	if (word < knotsPerOctave) return table[word] as number;
	const shift = 31 - Math.clz32(word) - knotBitsPerOctave;
	const index = (shift << knotBitsPerOctave) + (word >>> shift);
	const low = table[index] as number;
	const offset = word & ((1 << shift) - 1);
	return low + (((table[index + 1] as number) - low) * offset) / (1 << shift);
}
