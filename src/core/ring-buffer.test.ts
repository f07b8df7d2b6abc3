import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { writeFrame } from "../../test/support/threads/ring-frames.ts";
import { QuorateError } from "../shared/errors.ts";
import {
	RingReader,
	type RingRegion,
	RingWriter,
	ringBytesMin,
	ringFootprintBytes,
	ringHeaderWords,
} from "./ring-buffer.ts";

const seed = 20_260_101;

function makeRing(dataBytes: number, offsetBytes = 0): RingRegion {
	return { memory: new SharedArrayBuffer(offsetBytes + ringFootprintBytes(dataBytes)), offsetBytes, dataBytes };
}

/** Moves head and tail of a fresh ring to just before they wrap at 2^32. */
function moveNearWrap(region: RingRegion): void {
	const words = new Int32Array(region.memory, region.offsetBytes);
	const position = -(region.dataBytes / 4) | 0;
	words[0] = position;
	words[32] = position;
}

function createFrame(length: number, tag: number): Int32Array {
	return Int32Array.from({ length }, (_, index) => Math.imul(tag + 1, 2_654_435_761) + index);
}

/** Returns null if `work` fails an assertion. */
function nullOnAssertion<Result>(work: () => Result): Result | null {
	try {
		return work();
	} catch (error) {
		expect(error).toBeInstanceOf(QuorateError);
		return null;
	}
}

function peek(reader: RingReader): number[] | null {
	const start = reader.next();
	return start < 0 ? null : [...reader.words.subarray(start, start + reader.length)];
}

describe("a ring", () => {
	test("delivers frames intact and in order for any ring size, frame sizes and interleaving", async () => {
		const step = fc.oneof(
			fc.record({ operation: fc.constant("write" as const), share: fc.nat(1_000) }),
			fc.constant({ operation: "publish" as const }),
			fc.constant({ operation: "read" as const }),
			fc.constant({ operation: "release" as const }),
		);
		await fc.assert(
			fc.property(
				fc.integer({ min: 7, max: 12 }),
				fc.boolean(),
				fc.array(step, { maxLength: 400 }),
				(sizeBits, isNearWrap, steps) => {
					const region = makeRing(2 ** sizeBits, 64);
					if (isNearWrap) moveNearWrap(region);
					const writer = new RingWriter(region);
					const reader = new RingReader(region);
					const committed: number[][] = [];
					let publishedCount = 0;
					let hasFrame = false;
					for (const [tag, { operation, ...rest }] of steps.entries()) {
						if (operation === "write") {
							const words = createFrame(
								Math.floor(((rest as { share: number }).share / 1_000) * writer.payloadWordsMax),
								tag,
							);
							if (writeFrame(writer, words)) committed.push([...words]);
						} else if (operation === "publish") {
							writer.publish();
							publishedCount = committed.length;
						} else if (operation === "read") {
							const payload = peek(reader);
							hasFrame = payload !== null;
							expect(payload).toEqual(publishedCount > 0 ? committed[0] : null);
						} else if (hasFrame) {
							reader.release();
							committed.shift();
							publishedCount--;
							hasFrame = false;
						}
					}
					writer.publish();
					for (const words of committed) {
						expect(peek(reader)).toEqual(words);
						reader.release();
					}
					expect(reader.next()).toBe(-1);
				},
			),
			{ seed, numRuns: 500 },
		);
	});

	test("accepts a maximum-size frame at any head position when empty", () => {
		const region = makeRing(ringBytesMin);
		const writer = new RingWriter(region);
		const reader = new RingReader(region);
		for (let round = 0; round < 200; round++) {
			const words = createFrame(round % 3 === 0 ? writer.payloadWordsMax : round % 5, round);
			expect(writeFrame(writer, words)).toBe(true);
			writer.publish();
			expect(peek(reader)).toEqual([...words]);
			reader.release();
			expect(reader.next()).toBe(-1);
		}
	});

	test("writes a frame completely or not at all", () => {
		const writer = new RingWriter(makeRing(ringBytesMin));
		const reader = new RingReader(makeRing(ringBytesMin));
		expect(writeFrame(writer, createFrame(15, 0))).toBe(true);
		expect(writeFrame(writer, createFrame(15, 1))).toBe(true);
		expect(writeFrame(writer, createFrame(0, 2))).toBe(false);
		expect(reader.next()).toBe(-1);
	});

	test("makes a batch visible only when it is published", () => {
		const region = makeRing(1_024);
		const writer = new RingWriter(region);
		const reader = new RingReader(region);
		for (let index = 0; index < 3; index++) writeFrame(writer, Int32Array.of(index));
		expect(reader.next()).toBe(-1);
		writer.publish();
		for (let index = 0; index < 3; index++) {
			expect(peek(reader)).toEqual([index]);
			reader.release();
		}
	});

	test("discards an uncommitted reservation", () => {
		const region = makeRing(256);
		const writer = new RingWriter(region);
		const reader = new RingReader(region);
		writer.words[writer.reserve(20)] = 1;
		const start = writer.reserve(2);
		writer.words[start] = 7;
		writer.commit(1);
		writer.publish();
		expect(peek(reader)).toEqual([7]);
		reader.release();
		expect(reader.next()).toBe(-1);
	});

	test("waitForFrame times out when empty and returns immediately when a frame is ready", () => {
		const region = makeRing(256);
		const writer = new RingWriter(region);
		const reader = new RingReader(region);
		expect(reader.next()).toBe(-1);
		expect(reader.waitForFrame(10, 1)).toBe(false);
		writeFrame(writer, Int32Array.of(1));
		writer.publish();
		expect(reader.waitForFrame(0, Number.POSITIVE_INFINITY)).toBe(true);
	});

	test("rejects an oversized reservation and a commit larger than its reservation", () => {
		const writer = new RingWriter(makeRing(ringBytesMin));
		expect(() => writer.reserve(writer.payloadWordsMax + 1)).toThrow(/fits the ring/);
		expect(() => writer.reserve(-1)).toThrow(/fits the ring/);
		writer.reserve(3);
		expect(() => writer.commit(4)).toThrow(/reservation/);
		writer.commit(3);
		expect(() => writer.commit(1)).toThrow(/reservation/);
	});

	test("with corrupt memory, returns only in-bounds frames or fails an assertion", async () => {
		const anyWord = fc.oneof(fc.integer({ min: -3, max: 40 }), fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 }));
		const sizeWords = ringBytesMin / 4;
		await fc.assert(
			fc.property(
				anyWord,
				anyWord,
				fc.array(anyWord, { minLength: sizeWords, maxLength: sizeWords }),
				(head, tail, data) => {
					const region = makeRing(ringBytesMin);
					const words = new Int32Array(region.memory);
					words[0] = head;
					words[32] = tail;
					words.set(data, ringHeaderWords);
					const reader = nullOnAssertion(() => new RingReader(region));
					if (reader === null) return;
					// There is at most one frame per word, so one more read must find the ring empty.
					for (let reads = 0; reads <= sizeWords; reads++) {
						const start = nullOnAssertion(() => reader.next());
						if (start === null || start < 0) return;
						expect(start).toBeGreaterThan(ringHeaderWords);
						expect(start + reader.length).toBeLessThanOrEqual(ringHeaderWords + sizeWords);
						reader.release();
					}
					throw new Error("the reader returned more frames than the ring can hold");
				},
			),
			{ seed, numRuns: 2_000 },
		);
	});

	test.each([0, 64, 100, 384, 2 ** 29])("rejects a size of %i bytes", (dataBytes) => {
		expect(() => ringFootprintBytes(dataBytes)).toThrow(QuorateError);
	});
});
