/** Measuring, wrapping and truncating random texts, checked with a font's own widths and the host's segmenter. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { splitGraphemes, truncate, widestWordPx, wrapWords } from "../../../src/drawing/text/fit.ts";
import { estimateWidth, fonts, measureIn } from "../../../src/drawing/text/fonts.ts";
import { seedCount } from "../../support/depth.ts";
import { anyTitle } from "../../support/drawing/any-title.ts";
import { graphemesOf, trueWidthPx } from "../../support/drawing/text-extents.ts";

const sizePx = 10;
const measure = measureIn(fonts.print.regular, sizePx);
const options = { seed: 1, numRuns: seedCount(100, 2_000) };
/** The widest character is an emoji of three parts. */
const anyWidthPx = fc.integer({ min: 50, max: 600 });
const withoutSpaces = (text: string): readonly string[] => graphemesOf(text).filter((each) => each !== " ");
/** Each character is one unit wide. */
const countCharacters = (text: string): number => graphemesOf(text).length;

test.each(["regular", "bold"] as const)("%s print is never wider than its estimate", async (weight) => {
	const property = fc.property(anyTitle, (text) => {
		const estimatePx = estimateWidth(text, sizePx, fonts.print[weight]);
		expect(trueWidthPx(text, sizePx, weight)).toBeLessThanOrEqual(estimatePx + 1e-6);
	});
	await fc.assert(property, options);
});

test.each(Object.entries(fonts))("in the %s font, a Chinese letter is square and an accent has no width", (_, font) => {
	expect(estimateWidth("实验", sizePx, font.regular)).toBe(2 * sizePx);
	expect(estimateWidth("e\u0301", sizePx, font.regular)).toBe(estimateWidth("e", sizePx, font.regular));
});

test("graphemes are those of Unicode", async () => {
	for (const text of ["क्षत्रिय", "น้ำกำลัง", "한글".normalize("NFD"), "🇩🇪🇫🇷🇮", "می‌خواهم"])
		expect(splitGraphemes(text)).toEqual(graphemesOf(text));
	await fc.assert(
		fc.property(anyTitle, (text) => void expect(splitGraphemes(text)).toEqual(graphemesOf(text))),
		options,
	);
});

test("wrapped rows fit, and hold every character whole and in order", async () => {
	const property = fc.property(anyTitle, anyWidthPx, (text, widthPx) => {
		const rows = wrapWords(text, widthPx, measure);
		expect(rows.filter((row) => measure(row) > widthPx || row === "" || row !== row.trim())).toEqual([]);
		expect(rows.flatMap(withoutSpaces)).toEqual(withoutSpaces(text));
		expect(wrapWords(text, widestWordPx(text, measure), measure).join(" ")).toBe(text);
	});
	await fc.assert(property, options);
});

test("a truncated text is the longest beginning that fits", async () => {
	const property = fc.property(anyTitle, anyWidthPx, (text, widthPx) => {
		const characters = graphemesOf(text);
		const beginnings = characters.map((_, i) => `${characters.slice(0, i).join("").trimEnd()}…`);
		expect(truncate(text, widthPx, measure)).toBe([...beginnings, text].findLast((each) => measure(each) <= widthPx));
	});
	await fc.assert(property, options);
});

test("truncation can keep the end, and leaves nothing if no character fits", () => {
	expect(truncate("123456", 4, countCharacters, "end")).toBe("…456");
	expect(truncate("123456", 1, countCharacters)).toBe("");
});

test.each([
	["it took 12 ms more", 10, ["it took", "12 ms more"]],
	["one\n\n two three", 20, ["one", "two three"]],
	["a 多数多数多数", 4, ["a 多数", "多数多数"]],
	[" \n", 10, []],
])("%j is wrapped at %d characters", (text, width, rows) => {
	expect(wrapWords(text, width, countCharacters)).toEqual(rows);
});

test("the last allowed row has an ellipsis only if something is left out", () => {
	const wrap = (text: string) => wrapWords(text, 7, countCharacters, 2);
	expect(wrap("one two three")).toEqual(["one two", "three"]);
	expect(wrap("one two six seven")).toEqual(["one two", "six se…"]);
	expect(wrap("one\ntwo\nthree")).toEqual(["one", "two…"]);
});
