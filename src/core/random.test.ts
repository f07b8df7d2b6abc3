import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Philox, purposes, wordToIntBelow, wordToRatio } from "./random.ts";

type Words = readonly [number, number, number, number];

const mask = 0xffff_ffffn;

/** Reference Philox4x32-10 from the paper, in bigints: slow, but accepts any 64-bit key. */
function referencePhilox(counter: Words, key: readonly [number, number]): number[] {
	let [x0, x1, x2, x3] = counter.map(BigInt) as [bigint, bigint, bigint, bigint];
	let [k0, k1] = key.map(BigInt) as [bigint, bigint];
	for (let round = 0; round < 10; round++) {
		const product0 = 0xd2511f53n * x0;
		const product1 = 0xcd9e8d57n * x2;
		x0 = (product1 >> 32n) ^ x1 ^ k0;
		x1 = product1 & mask;
		x2 = (product0 >> 32n) ^ x3 ^ k1;
		x3 = product0 & mask;
		k0 = (k0 + 0x9e3779b9n) & mask;
		k1 = (k1 + 0xbb67ae85n) & mask;
	}
	return [x0, x1, x2, x3].map(Number);
}

function drawWords(philox: Philox, [c0, c1, c2, c3]: Words): number[] {
	philox.draw(c0, c1, c2, c3);
	return [philox.w0, philox.w1, philox.w2, philox.w3];
}

// Known-answer vectors from Random123 (kat_vectors, philox4x32 10): all zeros, all ones, digits of pi.
test.each<{ counter: Words; key: readonly [number, number]; words: Words }>([
	{ counter: [0, 0, 0, 0], key: [0, 0], words: [0x6627e8d5, 0xe169c58d, 0xbc57ac4c, 0x9b00dbd8] },
	{
		counter: [0xffffffff, 0xffffffff, 0xffffffff, 0xffffffff],
		key: [0xffffffff, 0xffffffff],
		words: [0x408f276d, 0x41c83b0e, 0xa20bc7c6, 0x6d5451fd],
	},
	{
		counter: [0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344],
		key: [0xa4093822, 0x299f31d0],
		words: [0xd16cfe09, 0x94fdcceb, 0x5001e420, 0x24126ea1],
	},
])("the reference matches the published vector for $counter", ({ counter, key, words }) => {
	expect(referencePhilox(counter, key)).toEqual(words);
});

const wordArbitrary = fc.integer({ min: 0, max: 0xffffffff });

test("Philox agrees with the reference for every seed and counter", async () => {
	await fc.assert(
		fc.property(fc.maxSafeNat(), wordArbitrary, wordArbitrary, wordArbitrary, wordArbitrary, (seed, c0, c1, c2, c3) => {
			const key = [seed % 4_294_967_296, Math.floor(seed / 4_294_967_296)] as const;
			expect(drawWords(new Philox(seed), [c0, c1, c2, c3])).toEqual(referencePhilox([c0, c1, c2, c3], key));
		}),
		{ seed: 1, numRuns: 2_000 },
	);
});

test("a draw depends only on its counter, not on earlier draws", () => {
	const philox = new Philox(42);
	const first = drawWords(philox, [purposes.link, 1, 2, 3]);
	drawWords(philox, [purposes.link, 9, 9, 9]);
	expect(drawWords(philox, [purposes.link, 1, 2, 3])).toEqual(first);
});

describe("statistics for counters that differ in one small component", () => {
	const drawCount = 1 << 16;

	/** Chi-square of the top four bits over 16 cells. A uniform stream exceeds 50 about once in 100,000. */
	function chiSquare(words: readonly number[]): number {
		const cells = new Array<number>(16).fill(0);
		for (const value of words) cells[value >>> 28] = (cells[value >>> 28] as number) + 1;
		const expected = words.length / 16;
		return cells.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
	}

	/** Correlation of two streams. An independent pair exceeds 5 / sqrt(n) about once in two million. */
	function correlation(a: readonly number[], b: readonly number[]): number {
		let sum = 0;
		for (let i = 0; i < a.length; i++) sum += (wordToRatio(a[i] as number) - 0.5) * (wordToRatio(b[i] as number) - 0.5);
		return (sum / a.length) * 12;
	}

	/** The four output streams for consecutive messages of one sender. */
	function drawStreams(seed: number, purpose: number, sender: number): number[][] {
		const philox = new Philox(seed);
		const words = Array.from({ length: drawCount }, (_, sequence) => drawWords(philox, [purpose, sender, sequence, 0]));
		return [0, 1, 2, 3].map((index) => words.map((output) => output[index] as number));
	}

	const baseStreams = drawStreams(1, purposes.link, 0);

	test("every word is uniform", () => {
		for (const stream of baseStreams) expect(chiSquare(stream)).toBeLessThan(50);
	});

	test("every bit is set about half of the time", () => {
		for (const stream of baseStreams)
			for (let bit = 0; bit < 32; bit++) {
				const setCount = stream.filter((value) => ((value >>> bit) & 1) === 1).length;
				expect(Math.abs(setCount - drawCount / 2)).toBeLessThan(5 * Math.sqrt(drawCount / 4));
			}
	});

	test("the four words of a draw, neighbouring draws, seeds, purposes and senders are uncorrelated", () => {
		const others = [
			...baseStreams.slice(1),
			(baseStreams[0] as number[]).slice(1).concat(0),
			...[
				drawStreams(2, purposes.link, 0),
				drawStreams(1, purposes.jitter, 0),
				drawStreams(1, purposes.link, 1),
				drawStreams(1, purposes.link | 256, 0),
			].map(([first]) => first as number[]),
		];
		for (const other of others)
			expect(Math.abs(correlation(baseStreams[0] as number[], other))).toBeLessThan(5 / Math.sqrt(drawCount));
	});

	test("each purpose yields different words", () => {
		const distinctOutputs = new Set(
			Object.values(purposes).map((purpose) => drawWords(new Philox(1), [purpose, 0, 0, 0]).join()),
		);
		expect(distinctOutputs.size).toBe(Object.values(purposes).length);
	});
});

test("wordToRatio maps a word into [0, 1) and wordToIntBelow into [0, bound)", async () => {
	expect([wordToRatio(0), wordToRatio(0x80000000)]).toEqual([0, 0.5]);
	expect(wordToRatio(0xffffffff)).toBeLessThan(1);
	await fc.assert(
		fc.property(wordArbitrary, fc.integer({ min: 1, max: 1_000_000 }), (value, bound) => {
			const result = wordToIntBelow(value, bound);
			expect(Number.isInteger(result) && result >= 0 && result < bound).toBe(true);
		}),
		{ seed: 2, numRuns: 1_000 },
	);
	expect([0, 0x3fffffff, 0x40000000, 0xffffffff].map((value) => wordToIntBelow(value, 4))).toEqual([0, 0, 1, 3]);
});
