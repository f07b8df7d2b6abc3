import * as fc from "fast-check";
import { encode } from "fast-png";
import { expect, test } from "vitest";
import {
	findPicturePaths,
	type PictureFiles,
	pictureLimits,
	pictureProblem,
	picturesSchema,
} from "../pictures/pictures.ts";
import { expressionsInLesson } from "../text/expressions.ts";
import { toMathMl } from "../text/formula.ts";
import { fillPlaceholders } from "../text/lesson-text.ts";
import { allTokensOf } from "../text/markdown-tokens.ts";
import { readNumberRows, substituteNumbers } from "./numbers.ts";
import { parseLesson } from "./parse-lesson.ts";

const png = (width = 1) => encode({ width, height: 1, channels: 1, data: new Uint8Array(width) });
function padded(length: number) {
	const [start, end] = [png().subarray(0, -12), png().subarray(-12)];
	const chunk = Buffer.alloc(length - png().length);
	chunk.writeUInt32BE(chunk.length - 12);
	chunk.write("IDAT", 4);
	return Buffer.concat([start, chunk, end]);
}
const start = "---\ntitle: T\nsummary: S\nlab: ping\n---\n## One\n::run[Start]{until=1s}\n## Two\n\n";
const parse = (body: string, pictureFiles: PictureFiles = { "a.png": png(), "my ring (1).png": png() }) =>
	parseLesson({ text: start + body, fileName: "lesson.md", id: "t", language: "en", pictureFiles });
const warningsOf = (body: string, files?: PictureFiles) =>
	parse(body, files).warnings.map(({ line, column, message }) => `${line}:${column} ${message}`);

test.each([
	["See ![x](b.png)", /^10:5 .*no file b.png/],
	["![x](../a.png)", /beside the lesson/],
	["![x](%2e%2e%2fa.png)", /beside the lesson/],
	["![x](https://example.org/a.png)", /beside the lesson/],
	["![x](images/../../a.png)", /beside the lesson/],
	["![x](..%5Ca.png)", /beside the lesson/],
	["![x](/a.png)", /beside the lesson/],
	["![x](C:\\Users\\a.png)", /beside the lesson/],
	["![x](images/a.png)", /no file images\/a.png/],
	["![x](my ring.png)", /with spaces/],
	["![](a.png)", /describe/],
	["![Two sets$`n + 1`$](a.png)", /description cannot show a formula/],
	["One\ntwo $`\\nope`$", /^11:5 .*\\nope/],
	["$`\\href{https://example.org}{x}`$", /cannot be shown/],
	["$`\\def\\a{x}\\a`$", /cannot define/],
	["$`\\cancel{x}`$", /not supported/],
	["$`2 {errors of visit}`$", /not filled in/],
	["$`99% + x`$", /rest of the line/],
	["$`\\begin{alignedat}{99999999}a\\end{alignedat}`$", /environment/],
	["So $a^2$.", /^10:4 the dollar/],
	["[x](notes.pdf)", /only the text/],
	["[x](javascript:void)", /only the text/],
	["H<sub>2</sub>", /HTML/],
	["A &rarr; B", /character itself/],
	["A note[^1]", /footnotes/],
	["Do:\n\n- [ ] this", /box/],
	["- one\n- two", /first item/],
	["```mermaid\na\n```", /diagram/],
	["The set {a, b}", /^10:10 .*not a value/],
	["{erors of visit}", /did you mean "errors"/],
	["::continue[To $`t`$]{until=2s}", /button/],
	[
		":::write{#why}\nWhy?\n\n> Because.\n\n- names 2 points of failure\n- says why (2 points)\n:::",
		/^15:1 .*counts 1 point/,
	],
	[":::write{#why}\nWhy?\n\n> Because.\n\n- names the faults (1 point each)\n:::", /^15:1 .*only text/],
])("%j gets one warning", (body, expected) => {
	expect(warningsOf(body)).toEqual([expect.stringMatching(expected)]);
});

test.each([
	'![x](./a.png "Title") ![y](<my ring (1).png>) ![z](my%20ring%20(1).png)',
	"It costs $5 or $10. Type `$` or `$`, and `<b>` or \\{a}.",
	"[6 s](#6s), [a paper](https://example.org), $`\\boxed{\\overline{x}}`$",
])("%j gets no warning", (body) => {
	expect(warningsOf(body)).toEqual([]);
});

test("a text that overflows the lexer's stack does not stop the parser", () => {
	expect(parse(`A ${"*".repeat(4_000)}x${"*".repeat(4_000)}`).lesson.steps).toHaveLength(2);
});

test("only the braces of values are filled in", () => {
	const literal = "{ a, b } $`\\frac{errors}{ x } \\{1\\}`$\n\n```math\n{requests} \\{a}\n```";
	const { lesson } = parse(`{crashes} ${literal}`);
	expect(lesson.steps[1]?.blocks).toEqual([{ kind: "text", text: `{crashes} ${literal}` }]);
	expect(expressionsInLesson(lesson)).toEqual(["crashes"]);
	expect(fillPlaceholders(`{crashes} ${literal}`, () => "3")).toBe(`3 ${literal}`);
	expect(fillPlaceholders("`$` {crashes} `$`", () => "3")).toBe("`$` 3 `$`");
});

test("a student's number stays one term in a formula, and can select a picture", () => {
	expect(substituteNumbers("{n} `\n\n$`2^{n}`$", { n: 12 })).toBe("12 `\n\n$`2^{12}`$");
	expect(findPicturePaths("---\nnumbers: [{n: 1}, {n: 2}]\n---\n![x](r{n}.png)")).toEqual(["r1.png", "r2.png"]);
});

test.each(["\r\n", "\r", " \n"])("numbers reach a formula in a file whose lines end in %j", (end) => {
	const text = "---\nnumbers: [{n: 12}]\n---\n```math\n2^{n}\n```\n{n}".replaceAll("\n", end);
	expect(substituteNumbers(text, readNumberRows(text)[0])).toMatch(/2\^\{12\}\s+```\s+12$/);
});

test("pictures are limited in type, bytes and pixels", () => {
	expect(pictureProblem("a.png", png(pictureLimits.pixels))).toBeNull();
	expect(pictureProblem("a.png", png(pictureLimits.pixels + 1))).toMatch(/4097 × 1 pixels/);
	expect(pictureProblem("a.png", padded(pictureLimits.fileBytes + 1))).toMatch(/larger than 1 MB/);
	expect(pictureProblem("a.png", Buffer.from("<html>"))).toMatch(/is not a PNG/);
	expect(pictureProblem("a.svg", Buffer.from('<svg width="1" height="1"/>'))).toMatch(/xmlns/);
	const large = padded(pictureLimits.fileBytes);
	const files = { "a.png": large, "b.png": large, "c.png": png() };
	expect(warningsOf("![a](a.png)\n![b](b.png)\n![c](c.png)", files)).toEqual([expect.stringMatching(/^12:1 .*in all/)]);
});

test("a stored picture is checked again", () => {
	const stored = (type: string, bytes: Uint8Array) => `data:${type};base64,${Buffer.from(bytes).toString("base64")}`;
	const urls = [stored("image/png", png()), stored("text/html", png()), stored("image/png", png(5_000)), "/a.png"];
	expect(urls.map((url) => picturesSchema.safeParse({ "a.png": url }).success)).toEqual([true, false, false, false]);
});

test("any formula reaches the renderer as typed, and becomes MathML or a problem", async () => {
	const parts = ["{", "}", "\\{", "{errors}", "^", "_", "*", "$", "<b>", "&", "\\frac", "\\left(", " ", "x", "\\\\"];
	const anyTex = fc.string({ unit: fc.constantFrom(...parts), minLength: 1 });
	const property = fc.property(anyTex, (tex) => {
		const { text } = parse(`*A* $\`${tex}\`$ *b*`).lesson.steps[1]!.blocks[0] as { text: string };
		const formulas = allTokensOf(fillPlaceholders(text, () => "3")).filter((token) => token.type === "formula");
		expect(formulas).toMatchObject([{ tex }]);
		const math = toMathMl(formulas[0]!);
		expect("problem" in math ? math.problem : math.name).not.toBe("");
	});
	await fc.assert(property, { seed: 1, numRuns: 300 });
});
