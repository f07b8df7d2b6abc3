/**
 * Counter-based random numbers: the output is a pure function of (seed, purpose, i, j, k) and independent of earlier
 * draws. Adding a message or removing a fault therefore changes no other random value.
 *
 * @source Salmon, Moraes, Dror, Shaw: Parallel Random Numbers: As Easy as 1, 2, 3 (SC'11), Philox4x32-10
 */

/** Stream ids, part of every counter. Never renumber them: that would change all runs. */
export const purposes = {
	link: 1,
	jitter: 2,
	program: 3,
	disk: 4,
	clock: 5,
	tie: 6,
	hiddenFault: 7,
	requestError: 8,
	outage: 9,
} as const;

const multiplier0 = 0xd2511f53;
const multiplier1 = 0xcd9e8d57;
const weyl0 = 0x9e3779b9;
const weyl1 = 0xbb67ae85;
const rounds = 10;

/** High 32 bits of the product of two unsigned 32-bit integers. */
function multiplyHigh(a: number, b: number): number {
	const aLow = a & 0xffff;
	const aHigh = a >>> 16;
	const bLow = b & 0xffff;
	const bHigh = b >>> 16;
	const middle = aHigh * bLow + ((aLow * bLow) >>> 16);
	const middle2 = aLow * bHigh + (middle & 0xffff);
	return (aHigh * bHigh + (middle >>> 16) + (middle2 >>> 16)) >>> 0;
}

/** Generator for one seed. Stateless apart from its output fields, so draws may be made in any order. */
export class Philox {
	readonly #key0: number;
	readonly #key1: number;
	/** Output of the last `draw`: four unsigned 32-bit words. */
	w0 = 0;
	w1 = 0;
	w2 = 0;
	w3 = 0;

	/** @param seed a non-negative safe integer */
	constructor(seed: number) {
		this.#key0 = seed >>> 0;
		this.#key1 = Math.floor(seed / 4_294_967_296) >>> 0;
	}

	/** Computes `w0` to `w3` for a counter. `c0` is usually one of `purposes`. */
	draw(c0: number, c1: number, c2: number, c3: number): void {
		let x0 = c0 >>> 0;
		let x1 = c1 >>> 0;
		let x2 = c2 >>> 0;
		let x3 = c3 >>> 0;
		let key0 = this.#key0;
		let key1 = this.#key1;
		for (let round = 0; round < rounds; round++) {
			const high0 = multiplyHigh(multiplier0, x0);
			const low0 = Math.imul(multiplier0, x0) >>> 0;
			const high1 = multiplyHigh(multiplier1, x2);
			const low1 = Math.imul(multiplier1, x2) >>> 0;
			x0 = (high1 ^ x1 ^ key0) >>> 0;
			x1 = low1;
			x2 = (high0 ^ x3 ^ key1) >>> 0;
			x3 = low0;
			key0 = (key0 + weyl0) >>> 0;
			key1 = (key1 + weyl1) >>> 0;
		}
		this.w0 = x0;
		this.w1 = x1;
		this.w2 = x2;
		this.w3 = x3;
	}
}

/** Maps a 32-bit word exactly to [0, 1). */
export function wordToRatio(word: number): number {
	return word / 4_294_967_296;
}

/** Maps a 32-bit word to an integer in [0, bound) by multiply-shift; the bias is less than bound / 2^32. */
export function wordToIntBelow(word: number, bound: number): number {
	return Math.floor((word / 4_294_967_296) * bound);
}
