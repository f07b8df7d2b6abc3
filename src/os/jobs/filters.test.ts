import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { encodeUtf8 } from "../common/utf8.ts";
import { type Filter, mapBlock, reduceBlocks, type Tally, tallyText } from "./filters.ts";

function tallyInBlocks(filter: Filter, text: string, blockBytes: number): Tally {
	const bytes = encodeUtf8(text);
	const blocks = Array.from({ length: Math.ceil(bytes.length / blockBytes) }, (_, index) =>
		mapBlock(filter, bytes.subarray(index * blockBytes, (index + 1) * blockBytes)),
	);
	return reduceBlocks(filter, blocks);
}

const piece = fc.constantFrom("\n", "\n", "\n", " ", "\u3000", "\ufeff", "fire", "FIRE", "ёж", "e\u0301", "😀");
const anyText = fc.string({ unit: fc.oneof(piece, piece, anyCharacter), maxLength: 30, size: "max" });
const anyFilter: fc.Arbitrary<Filter> = fc.record({
	name: fc.constantFrom("wc", "grep", "words"),
	pattern: fc.constantFrom("", "fire", "ЁЖ", "😀", "e f"),
	flags: fc.subarray(["i", "c", "v"]).map((letters) => letters.join("")),
});

test("blocks of every size give the tally of the whole text", async () => {
	const property = fc.property(anyFilter, anyText, (filter, text) => {
		const whole = JSON.stringify(tallyText(filter, text));
		for (let blockBytes = 1; blockBytes <= encodeUtf8(text).length + 1; blockBytes++)
			expect(JSON.stringify(tallyInBlocks(filter, text, blockBytes)), `blocks of ${blockBytes} bytes`).toBe(whole);
	});
	await fc.assert(property, { numRuns: 200 });
});

test.each([1, 2, 3, 7, 100])("a word or a character that crosses blocks of %i bytes counts once", (blockBytes) => {
	const tally = (name: Filter["name"]): Tally =>
		tallyInBlocks({ name, pattern: "😀ё", flags: "" }, "a😀ёb\u00a0a\n\na a😀ёb", blockBytes);
	expect(tally("wc")).toMatchObject({ lines: 2, words: 4, characters: 14 });
	expect(Object.fromEntries(tally("words").wordCounts)).toEqual({ "a😀ёb": 2, a: 2 });
	expect(tally("grep").matches).toEqual([
		[1, "a😀ёb\u00a0a"],
		[3, "a a😀ёb"],
	]);
});
