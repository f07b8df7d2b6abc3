import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InFlightHeap } from "./in-flight-heap.ts";
import { compareByArrival, InFlightMessage } from "./in-flight-message.ts";

type Key = Pick<InFlightMessage, "atUs" | "nextVertex" | "tieBreaker" | "from" | "sequence" | "copy">;

/** Small ranges, so that every key component gets to break a tie. */
const key = fc.record({
	atUs: fc.constantFrom(0, 1, 2_147_483_648, 9_007_199_254_740_991),
	nextVertex: fc.integer({ min: 0, max: 2 }),
	tieBreaker: fc.constantFrom(0, 5, 4_294_967_295),
	from: fc.integer({ min: 0, max: 2 }),
	sequence: fc.integer({ min: 1, max: 3 }),
	copy: fc.integer({ min: 0, max: 1 }),
});

const keyToTuple = ({ atUs, nextVertex, tieBreaker, from, sequence, copy }: Key): number[] => [
	atUs,
	nextVertex,
	tieBreaker,
	from,
	sequence,
	copy,
];
const distinctKeys = fc.uniqueArray(key, { selector: (messageKey) => keyToTuple(messageKey).join(), maxLength: 80 });

function drain(heap: InFlightHeap): number[][] {
	const out: number[][] = [];
	while (heap.size > 0) out.push(keyToTuple(heap.pop()));
	return out;
}

function compareTuples(a: number[], b: number[]): number {
	for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return (a[i] as number) - (b[i] as number);
	return 0;
}

test("pops messages in key order regardless of insertion order", async () => {
	await fc.assert(
		fc.property(
			distinctKeys.chain((keys) => fc.tuple(fc.constant(keys), fc.shuffledSubarray(keys, { minLength: keys.length }))),
			([keys, shuffled]) => {
				const heap = new InFlightHeap();
				for (const messageKey of shuffled) heap.push(Object.assign(new InFlightMessage(), messageKey));
				expect(heap.nextUs).toBe(Math.min(Number.POSITIVE_INFINITY, ...keys.map(({ atUs }) => atUs)));
				expect(drain(heap)).toEqual(keys.map(keyToTuple).sort(compareTuples));
			},
		),
		{ seed: 11, numRuns: 300 },
	);
});

test("extract leaves the remaining messages in order", async () => {
	await fc.assert(
		fc.property(distinctKeys, fc.integer({ min: 0, max: 3 }), (keys, sequence) => {
			const heap = new InFlightHeap();
			for (const messageKey of keys) heap.push(Object.assign(new InFlightMessage(), messageKey));
			const extracted = heap.extract((message) => message.sequence === sequence);
			expect(extracted.sort(compareByArrival).map(keyToTuple)).toEqual(
				keys
					.filter((messageKey) => messageKey.sequence === sequence)
					.map(keyToTuple)
					.sort(compareTuples),
			);
			expect(drain(heap)).toEqual(
				keys
					.filter((messageKey) => messageKey.sequence !== sequence)
					.map(keyToTuple)
					.sort(compareTuples),
			);
		}),
		{ seed: 12, numRuns: 300 },
	);
});

test("grows beyond its initial capacity", () => {
	const heap = new InFlightHeap();
	for (let i = 0; i < 2_000; i++)
		heap.push(Object.assign(new InFlightMessage(), { atUs: (i * 7_919) % 2_000, sequence: i }));
	expect(drain(heap).map(([atUs]) => atUs)).toEqual(Array.from({ length: 2_000 }, (_, i) => i));
});
