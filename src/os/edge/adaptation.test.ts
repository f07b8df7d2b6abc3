import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { bufferMapOf, nextRendition } from "./adaptation.ts";

const second = 1_000_000;
/** Highest first. For a buffer of 8 s, the reservoir is 3 s, and from 7 s on all renditions are allowed. */
const rates = [400, 200, 100];
const map = { reservoirUs: 3 * second, fullUs: 7 * second };
/** The rate that the buffer allows: 100 at 3 s, 400 at 7 s. */
const at = (previous: number, seconds: number): number => nextRendition(rates, previous, seconds * second, map);

/** @source Huang and others (2014), algorithm 1, line by line */
describe("by the buffer alone", () => {
	test("up to the reservoir, the lowest rendition is used", () => {
		for (const previous of [-1, 0, 1, 2]) expect([at(previous, 0), at(previous, 3)]).toEqual([2, 2]);
	});

	test("with a full buffer, the highest rendition is used", () => {
		for (const previous of [-1, 0, 1, 2]) expect([at(previous, 7), at(previous, 60)]).toEqual([0, 0]);
	});

	test("a higher one is used only when the buffer allows its rate", () => {
		expect(at(2, 3 + (4 * 99) / 300)).toBe(2);
		expect(at(2, 3 + (4 * 101) / 300)).toBe(1);
		expect(at(1, 6.9)).toBe(1);
	});

	test("a lower one is used only when the buffer no longer allows the present rate, so it does not change too often", () => {
		expect(at(0, 3 + (4 * 101) / 300)).toBe(0);
		// Down from the highest when only the middle one is allowed; and to the lowest one above the allowed rate.
		expect(at(0, 3 + (4 * 99) / 300)).toBe(1);
		expect(at(1, 3.1)).toBe(1);
		expect(at(0, 3.1)).toBe(1);
		expect(at(1, 3)).toBe(2);
	});

	test("from the lowest one it can increase by several steps at once", () => {
		expect(nextRendition([800, 400, 200, 100], 3, 6 * second, map)).toBe(1);
	});

	test("a single rendition is always used", async () => {
		await fc.assert(
			fc.property(fc.nat(20), (seconds) => nextRendition([300], 0, seconds * second, map) === 0),
			{ seed: 1 },
		);
	});

	test("the result is always valid, and a fuller buffer never gives a lower rendition", async () => {
		const falling = fc
			.uniqueArray(fc.integer({ min: 1, max: 10_000 }), { minLength: 1, maxLength: 5 })
			.map((list) => list.sort((a, b) => b - a));
		await fc.assert(
			fc.property(falling, fc.nat(5), fc.nat(10 * second), fc.nat(10 * second), (list, previous, oneUs, otherUs) => {
				const before = (previous % (list.length + 1)) - 1;
				const [less, more] = [Math.min(oneUs, otherUs), Math.max(oneUs, otherUs)].map((us) =>
					nextRendition(list, before, us, map),
				) as [number, number];
				return less >= 0 && less < list.length && more >= 0 && more <= less;
			}),
			{ seed: 7, numRuns: 2_000 },
		);
	});
});

test("the reservoir is 3/8 of the buffer, and the highest rendition starts at 90 % (4.2)", () => {
	expect(bufferMapOf(240 * second)).toEqual({ reservoirUs: 90 * second, fullUs: 216 * second });
});
