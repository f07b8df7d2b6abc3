import { expect, test } from "vitest";
import { labelStyleOf, namesPositions, type OptionList } from "./option-references.ts";

const question = (options: readonly string[], text = "Which?"): OptionList => ({
	text,
	options: options.map((option) => ({ text: option })),
});
const after = (...last: readonly string[]): OptionList => question(["A crash", "A cut link", "A pause", ...last]);

test.each([
	["Both A and B", "ABC"],
	["**A** and **C**.", "ABC"],
	["A, B, but not C", "ABC"],
	["Neither A nor B can cause it", "ABC"],
	["Only B", "ABC"],
	["(a) or (b)", "abc"],
	["The same as option B, but later", "ABC"],
	["Options 1 and 3 are correct", "123"],
	["Both 1 and 2", "123"],
	["The first two", null],
	["The opposite of the previous option", null],
	["Two of the above", null],
	["Both of the above", null],
	["None of the answers below", null],
])("“%s” names positions, and needs the labels %s", (text, style) => {
	expect(namesPositions(after(text))).toBe(true);
	expect(labelStyleOf(after(text))).toBe(style);
});

test.each([
	"B",
	"1.5",
	"1/2",
	"Only 2",
	"2 of 3",
	"A lost answer",
	"It answers a request twice",
	"It answers 2 requests",
	"Both a crash and a pause",
	"The first answer is lost",
	"The last two messages",
	"The load stays below the limit",
	"None of the above",
	"All of these",
])("“%s” names no position", (text) => {
	expect(namesPositions(after(text))).toBe(false);
});

test("“All of the above” names positions unless it is the one last option", () => {
	expect(namesPositions(after("All of the above", "A slow disk"))).toBe(true);
	expect(namesPositions(after("All of the above", "None of the above"))).toBe(true);
});

test.each([
	question(["4", "5", "1 or 2"]),
	question(["Only A", "Only B", "Both A and B"]),
	question(["The leader", "A follower", "Both A and B"], "Nodes A and B are cut off. Who accepts writes?"),
	question(["A) A crash", "B) A cut link", "Both A and B"]),
])("names, quantities and labels that the author has typed get no labels: %#", (list) => {
	expect(namesPositions(list)).toBe(true);
	expect(labelStyleOf(list)).toBeNull();
});
