import { Buffer as PortableBuffer } from "buffer/index.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { anyCharacter } from "../../test/support/any-text.ts";
import { decode, decodeAny, decodeRange, encode, encodeAny, encodeTransient, type PlainValue } from "./codec.ts";
import { ByteArena, fullRange } from "./encoding/byte-range.ts";
import { decodeSmall, encodeSmall } from "./encoding/small-values.ts";
import { QuorateError } from "./errors.ts";

const plainValue = fc.letrec<{ value: PlainValue }>((tie) => ({
	value: fc.oneof(
		{ maxDepth: 4 },
		fc.constant(null),
		fc.boolean(),
		fc.maxSafeInteger(),
		fc.double({ noNaN: true }),
		fc.string({ unit: anyCharacter }),
		fc.uint8Array({ maxLength: 6_000 }),
		fc.array(tie("value"), { maxLength: 5 }),
		fc.dictionary(
			fc.string().filter((key) => key !== "__proto__"),
			tie("value"),
			{ maxKeys: 5, noNullPrototype: true },
		),
	),
})).value;

function isPlain(input: unknown): boolean {
	if (typeof input !== "object" || input === null)
		return input === null || ["boolean", "number", "string", "undefined"].includes(typeof input);
	if (Array.isArray(input)) return input.every(isPlain);
	const prototype = Object.getPrototypeOf(input);
	return prototype === Uint8Array.prototype || (prototype === Object.prototype && Object.values(input).every(isPlain));
}

describe("the codec", () => {
	test("encodes a Buffer of the one-file page as bytes", () => {
		const bytes = PortableBuffer.from([1, 2, 3]) as Uint8Array;
		expect(decode(encode({ bytes }))).toEqual({ bytes: Uint8Array.of(1, 2, 3) });
	});

	test("round-trips any plain value", async () => {
		await fc.assert(
			fc.property(plainValue, (input) => {
				expect(decode(encode(input))).toEqual(input);
			}),
			{ numRuns: 500, seed: 1 },
		);
	});

	test("encodeTransient produces the same bytes as encode, and decodeRange reads them in place", async () => {
		await fc.assert(
			fc.property(plainValue, plainValue, (input, other) => {
				const encoded = encode(input);
				encode(other);
				const { bytes, start, end } = encodeTransient(input);
				expect([...bytes.subarray(start, end)]).toEqual([...encoded]);
				const padded = new Uint8Array([9, 9, ...encoded, 9]);
				expect(decodeRange({ bytes: padded, start: 2, end: padded.length - 1 })).toEqual(input);
				expect(decodeRange(fullRange(encoded))).toEqual(input);
			}),
			{ numRuns: 200, seed: 4 },
		);
	});

	test("the small-value fast path agrees with the general codec", async () => {
		const integer = fc.oneof(fc.nat(300), fc.integer({ min: -300, max: 70_000 }), fc.maxSafeInteger());
		const text = fc.oneof(
			fc.string({ maxLength: 40 }),
			fc.constantFrom("visitor", "path", "__proto__", "web-11", "web-21", "é"),
		);
		const smallValue = fc.letrec<{ value: PlainValue }>((tie) => ({
			value: fc.oneof(
				{ maxDepth: 3, withCrossShrink: true },
				fc.oneof(integer, text, fc.boolean(), fc.constant(null), fc.double({ noNaN: true })),
				fc.array(tie("value"), { maxLength: 17 }),
				fc.dictionary(text, tie("value"), { maxKeys: 17, noNullPrototype: true }),
			),
		})).value;
		let fastPathCount = 0;
		await fc.assert(
			fc.property(smallValue, (input) => {
				const { bytes, start, end } = encodeAny(input);
				const general = { bytes: bytes.slice(start, end), start: 0, end: end - start };
				const fastEncoded = encodeSmall(input);
				if (fastEncoded !== null)
					expect([...fastEncoded.bytes.subarray(fastEncoded.start, fastEncoded.end)]).toEqual([...general.bytes]);
				const fastDecoded = decodeSmall(general);
				if (fastDecoded !== undefined) expect(fastDecoded).toEqual(decodeAny(general));
				if (fastEncoded !== null && fastDecoded !== undefined) fastPathCount++;
			}),
			{ numRuns: 1_000, seed: 7 },
		);
		expect(fastPathCount).toBeGreaterThan(150);
	});

	test("the fast decoder declines truncated input and trailing bytes", () => {
		const { bytes, start, end } = encodeAny({ visitor: 70_000, path: "/" });
		for (let length = 0; length < end - start; length++)
			expect(decodeSmall({ bytes, start, end: start + length })).toBeUndefined();
		expect(decodeSmall({ bytes, start, end: end + 1 })).toBeUndefined();
	});

	test.each([100, 5_000, 100_000])(
		"an arena copy of a transient encoding survives the next encoding: %d bytes",
		(length) => {
			const input = new Uint8Array(length).map((_, at) => at % 251);
			const { bytes, start, end } = encodeTransient(input);
			const stored = new ByteArena().store(bytes, start, end);
			encode(new Uint8Array(length).fill(0x55));
			expect((decodeRange(stored) as Uint8Array).every((byte, at) => byte === input[at])).toBe(true);
		},
	);

	test("encodes equal values to equal bytes, regardless of earlier calls", async () => {
		await fc.assert(
			fc.property(plainValue, plainValue, (input, other) => {
				const first = [...encode(input)];
				encode(other);
				expect([...encode(input)]).toEqual(first);
			}),
			{ numRuns: 200, seed: 2 },
		);
	});

	test.each([10, 5_000])("decodes %i bytes into a plain Uint8Array that the caller owns", (length) => {
		const encoded = encode({ bulk: new Uint8Array(length).fill(7) });
		const { bulk } = decode(encoded) as { bulk: Uint8Array };
		expect(Object.getPrototypeOf(bulk)).toBe(Uint8Array.prototype);
		bulk.fill(9);
		expect((decode(encoded) as { bulk: Uint8Array }).bulk[0]).toBe(7);
	});

	test("arbitrary bytes decode to a value or throw an internal error", async () => {
		await fc.assert(
			fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
				let outcome: unknown;
				try {
					outcome = decode(bytes);
				} catch (error) {
					outcome = error;
				}
				expect(outcome instanceof Error ? (outcome as { code?: string }).code : "value").toMatch(/^(internal|value)$/);
			}),
			{ numRuns: 2_000, seed: 3 },
		);
		expect(() => decode(encode("whole").subarray(0, 3))).toThrow(/undecodable/);
	});

	test("a corrupted encoding does not affect later calls", async () => {
		await fc.assert(
			fc.property(
				plainValue,
				plainValue,
				fc.array(fc.tuple(fc.nat(40), fc.nat(255)), { minLength: 1, maxLength: 4 }),
				(input, other, changes) => {
					const tampered = encode(input);
					for (const [at, byte] of changes) tampered[at % tampered.length] = byte;
					try {
						expect(isPlain(decode(tampered))).toBe(true);
					} catch (error) {
						expect(error).toBeInstanceOf(QuorateError);
					}
					expect([...encode(decode(encode(other)))]).toEqual([...encode(other)]);
				},
			),
			{ numRuns: 1_000, seed: 7 },
		);
	});

	test("rejects non-plain data at any depth", () => {
		const nonPlainEncodings = [
			[0xc1],
			[0xd6, 0xff, 0, 0, 0, 1],
			[0xd4, 0x42, 1],
			[0xc7, 3, 0x74, 1, 2, 3],
			[0xc8, 0, 1, 0x73, 0x90],
			[0xd4, 0x72, 0x40, 0x91, 0xa1, 0x61, 5],
		];
		for (const bytes of nonPlainEncodings) {
			expect(() => decode(new Uint8Array(bytes))).toThrow(/no plain data/);
			expect(() => decode(new Uint8Array([0x92, 0xc0, 0x81, 0xa1, 0x61, ...bytes]))).toThrow(/no plain data/);
		}
		// The same bytes are legal inside a string or binary value.
		for (const bytes of nonPlainEncodings)
			expect(decode(encode({ a: new Uint8Array(bytes), b: [1e9, -40_000, "ï".repeat(300)] }))).toMatchObject({
				a: new Uint8Array(bytes),
			});
	});

	test("accepts its own output and only ever decodes to plain data", async () => {
		await fc.assert(
			fc.property(plainValue, (input) => void expect(() => decode(encode(input))).not.toThrow()),
			{ numRuns: 300, seed: 5 },
		);
		const markers = fc.constantFrom(
			0xc1,
			0xc7,
			0xc8,
			0xc9,
			0xd4,
			0xd5,
			0xd6,
			0xd7,
			0xd8,
			0x42,
			0x62,
			0x65,
			0x69,
			0x70,
			0x72,
			0x73,
			0x74,
			0x78,
			0xff,
			0x90,
			0x91,
			0x92,
			0x80,
			0x81,
			0xa1,
			0,
			1,
		);
		await fc.assert(
			fc.property(fc.array(markers, { maxLength: 12 }), (bytes) => {
				let input: unknown;
				try {
					input = decode(new Uint8Array(bytes));
				} catch {
					return;
				}
				expect(isPlain(input)).toBe(true);
			}),
			{ numRuns: 5_000, seed: 6 },
		);
	});
});

test("a text of any length keeps its leading byte order marks", () => {
	for (const length of [...Array.from({ length: 300 }, (_, index) => index), 65_530, 70_000]) {
		const text = `\ufeff${"x".repeat(length)}`;
		const value = [text, { [text]: `\ufeff${text}`, bytes: new TextEncoder().encode(text) }, `a${text}`, 7];
		expect(decode(encode(value)), `${length} characters`).toEqual(value);
	}
});
