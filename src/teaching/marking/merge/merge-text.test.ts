import { expect, test } from "vitest";
import { mergeText, paragraphBreak } from "./merge-text.ts";

/** Each letter is a paragraph. */
const toText = (letters: string): string => [...letters].join(paragraphBreak);
const merge = (base: string, mine: string, theirs: string) =>
	mergeText(toText(base), { mine: toText(mine), theirs: toText(theirs) });

test.each([
	["abcd", "Xbcd", "abcY", "XbcY"],
	["abcd", "aXcd", "abYd", "aXYd"],
	["abcd", "acd", "abcdY", "acdY"],
	["abcd", "aXcd", "aXcY", "aXcY"],
	["abcd", "aXcd", "aYcZ", "a[X|Y]cZ"],
	["abcd", "acd", "aYcd", "a[|Y]cd"],
	["ab", "aXb", "aYb", "a[X|Y]b"],
])("%s, edited to %s and to %s, merges to %s", (base, mine, theirs, expected) => {
	const merged = merge(base, mine, theirs).map((hunk) =>
		hunk.later === null ? `[${hunk.mine.join("")}|${hunk.theirs.join("")}]` : hunk[hunk.later].join(""),
	);
	expect(merged.join("")).toBe(expected);
});

test("the hunks of any two short edits add up to both texts", () => {
	const texts = [..."abX"].flatMap((one) => [one, ...[..."abY"].flatMap((two) => [one + two, `${one}${two}c`])]);
	for (const mine of texts)
		for (const theirs of texts) {
			const hunks = merge("abc", mine, theirs);
			const sides = [hunks.flatMap((hunk) => hunk.mine), hunks.flatMap((hunk) => hunk.theirs)];
			expect(sides.map((side) => side.join(""))).toEqual([mine, theirs]);
		}
});
