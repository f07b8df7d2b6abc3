import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { compareCodePoints, decodeUtf8, encodeUtf8 } from "./utf8.ts";

test("a text keeps a byte order mark at its start", () => {
	expect(decodeUtf8(encodeUtf8("\ufeffa😀"))).toBe("\ufeffa😀");
});

test("texts are ordered as their bytes", async () => {
	const text = fc.string({ unit: fc.oneof(fc.constantFrom("ｆ", "😀", "😁"), anyCharacter), maxLength: 3 });
	const property = fc.property(text, text, (a, b) => {
		expect(Math.sign(compareCodePoints(a, b))).toBe(Buffer.compare(Buffer.from(a), Buffer.from(b)));
	});
	await fc.assert(property, { numRuns: 500 });
});
