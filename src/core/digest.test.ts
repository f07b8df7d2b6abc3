import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { computeBlockDigest, DigestChain, toHex } from "./digest.ts";
import { blockEvents } from "./log-sink.ts";

const recordArbitrary = fc.array(fc.integer({ min: -2_147_483_648, max: 2_147_483_647 }), {
	minLength: 6,
	maxLength: 30,
});

function computeDigest(records: readonly (readonly number[])[], header = "h"): string {
	const chain = new DigestChain(header);
	for (const words of records) if (chain.add(Int32Array.from(words), 0, words.length)) chain.closeBlock();
	return toHex(chain.value());
}

describe("the digest", () => {
	test("changes with any bit of any event", async () => {
		await fc.assert(
			fc.property(
				fc.array(recordArbitrary, { minLength: 1, maxLength: 5 }),
				fc.nat(),
				fc.nat(),
				fc.nat(31),
				(records, recordIndex, word, bit) => {
					const changed = records.map((words) => [...words]);
					const target = changed[recordIndex % changed.length] as number[];
					target[word % target.length] = (target[word % target.length] as number) ^ (1 << bit);
					expect(computeDigest(changed)).not.toBe(computeDigest(records));
				},
			),
			{ numRuns: 500, seed: 1 },
		);
	});

	test("depends on the order and number of events and on the header", () => {
		const a = [1, 6, 0, 0, 0, 0];
		const b = [2, 6, 0, 0, 0, 0];
		const digests = [
			computeDigest([a, b]),
			computeDigest([b, a]),
			computeDigest([a]),
			computeDigest([a, b, b]),
			computeDigest([a, b], "other"),
		];
		expect(new Set(digests).size).toBe(digests.length);
	});

	test("does not depend on an event's offset in its buffer", () => {
		const chain = new DigestChain("h");
		chain.add(Int32Array.from([9, 9, 9, 1, 6, 0, 0, 0, 0, 9]), 3, 6);
		expect(toHex(chain.value())).toBe(computeDigest([[1, 6, 0, 0, 0, 0]]));
	});

	test("chains blocks by SHA-256 over the previous value and the event hashes", () => {
		const previous = new Uint8Array(32).fill(3);
		const hashes = new Uint8Array(blockEvents * 8).fill(5);
		expect(toHex(computeBlockDigest(previous, hashes))).toBe(
			createHash("sha256").update(previous).update(hashes).digest("hex"),
		);
	});

	test("reading the value of an open block has no side effects", () => {
		const polled = new DigestChain("h");
		const unpolled = new DigestChain("h");
		for (let i = 0; i < blockEvents + 10; i++) {
			const words = Int32Array.from([i, 6, i, 0, 0, 0]);
			if (i < 10 || i > blockEvents - 10) polled.value();
			for (const chain of [polled, unpolled]) if (chain.add(words, 0, 6)) chain.closeBlock();
		}
		expect(toHex(polled.value())).toBe(toHex(unpolled.value()));
	});
});
