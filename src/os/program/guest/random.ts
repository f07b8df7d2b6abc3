/** Random numbers from the node's seeded stream, with the generator xoshiro128** (Blackman and Vigna, 2018). */

let [a, b, c, d] = [1, 0, 0, 0];

export function seedRandom(words: readonly number[]): void {
	// The state must not be all zero.
	[a, b, c, d] = [(words[0] ?? 0) | 1, (words[1] ?? 0) | 0, (words[2] ?? 0) | 0, (words[3] ?? 0) | 0];
}

function nextWord(): number {
	const scaled = Math.imul(b, 5);
	const word = Math.imul((scaled << 7) | (scaled >>> 25), 9);
	const shifted = b << 9;
	c ^= a;
	d ^= b;
	b ^= c;
	a ^= d;
	c ^= shifted;
	d = (d << 11) | (d >>> 21);
	return word;
}

/** In [0, 1), with 53 random bits, because programs make unique ids from it. */
export const random = (): number => ((nextWord() >>> 5) * 0x400_0000 + (nextWord() >>> 6)) / 0x20_0000_0000_0000;
