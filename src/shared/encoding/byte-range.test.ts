import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ByteArena, type ByteRange, copyBytes, lengthOf } from "./byte-range.ts";

const bytesOf = ({ bytes, start, end }: ByteRange): number[] => [...bytes.slice(start, end)];

describe("ByteArena", () => {
	test("stored copies survive later allocations and changes to the source", async () => {
		await fc.assert(
			fc.property(fc.array(fc.uint8Array({ maxLength: 6_000 }), { maxLength: 60 }), (values) => {
				const arena = new ByteArena();
				const ranges = values.map((value) => {
					const source = new Uint8Array([1, 2, 3, ...value, 4]);
					const range = arena.store(source, 3, 3 + value.length);
					source.fill(0xff);
					return range;
				});
				expect(ranges.map(bytesOf)).toEqual(values.map((value) => [...value]));
				expect(ranges.map(lengthOf)).toEqual(values.map(({ length }) => length));
			}),
			{ seed: 1, numRuns: 100 },
		);
	});

	test("a large value gets its own array, so that a small range cannot retain it", () => {
		const arena = new ByteArena();
		const small = arena.store(new Uint8Array(10), 0, 10);
		const large = arena.store(new Uint8Array(5_000), 0, 5_000);
		expect(large.bytes).not.toBe(small.bytes);
		expect(large.bytes.length).toBe(5_000);
		expect(arena.store(new Uint8Array(10), 0, 10).bytes).toBe(small.bytes);
	});
});

test("copyBytes copies exactly the requested range, short or long", async () => {
	await fc.assert(
		fc.property(
			fc.uint8Array({ minLength: 1, maxLength: 300 }),
			fc.nat(300),
			fc.nat(300),
			fc.nat(50),
			(source, a, b, to) => {
				const start = Math.min(a, b, source.length);
				const end = Math.min(Math.max(a, b), source.length);
				const target = new Uint8Array(400).fill(7);
				copyBytes(source, start, end, target, to);
				const expected = [...new Uint8Array(400).fill(7)];
				expected.splice(to, end - start, ...source.slice(start, end));
				expect([...target]).toEqual(expected);
			},
		),
		{ seed: 2, numRuns: 200 },
	);
});
