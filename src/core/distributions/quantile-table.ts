/**
 * A quantile function tabulated over 32-bit words. Resolution increases towards word 0, so the far tail is as accurate as the
 * centre: each word below 128 has its own knot, and each octave above has 128 knots (as in HDR histograms). Lookups interpolate
 * linearly, take O(1), and are monotonic if the knots are.
 */

const stepBits = 7;
const knotsPerOctave = 1 << stepBits;
/** Includes one knot past the largest word, for interpolation. */
const knotCount = (32 - stepBits) * knotsPerOctave + knotsPerOctave + 1;

export type QuantileTable = Float64Array;

/** Cumulative probability at the midpoint of a word's cell. */
function probabilityAt(word: number): number {
	return (word + 0.5) / 4_294_967_296;
}

function wordOfKnot(index: number): number {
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
	for (let i = 0; i < knotCount; i++) table[i] = quantile(probabilityAt(Math.min(wordOfKnot(i), wordLimit)));
	return table;
}

/** @param word unsigned 32-bit */
export function lookUp(table: QuantileTable, word: number): number {
	if (word < knotsPerOctave) return table[word] as number;
	const shift = 31 - Math.clz32(word) - stepBits;
	const index = (shift << stepBits) + (word >>> shift);
	const low = table[index] as number;
	const offset = word & ((1 << shift) - 1);
	return low + (((table[index + 1] as number) - low) * offset) / (1 << shift);
}
