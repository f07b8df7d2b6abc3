/** src/os/shell/unix/coreutils.test.ts compares generated patterns with GNU grep. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PatternError } from "./grep-pattern.ts";
import { createLineMatcher, type Search } from "./line-matcher.ts";

const basic = { syntax: "basic", ignoresCase: false, isWholeWord: false } as const;

function findAll(pattern: string, line: string, options: Partial<Search> = {}): readonly string[] {
	return [...createLineMatcher({ ...basic, pattern, ...options }).findAll(line)].filter((part) => part !== "");
}

function codeOf(search: Search): PatternError["code"] | null {
	try {
		const matcher = createLineMatcher(search);
		matcher.test("a b😀");
		Array.from(matcher.findAll("a b😀"));
		return null;
	} catch (error) {
		if (error instanceof PatternError) return error.code;
		throw error;
	}
}

test("the longest alternative wins, as in POSIX", () => {
	expect(findAll("a|ab|abc", "abcab", { syntax: "extended" })).toEqual(["abc", "ab"]);
});

test("words have the letters of all scripts", () => {
	expect(findAll("caf.", "cafés café caf", { isWholeWord: true })).toEqual(["café"]);
	expect(findAll(String.raw`\<.ж\b`, "ёж ёжик уж")).toEqual(["ёж", "уж"]);
	expect(findAll(String.raw`a\b.*\b`, "a")).toEqual(["a"]);
});

test("each line of a pattern is an alternative, also in a plain text", () => {
	expect(findAll("a.\nb", "ax a. b", { syntax: "fixed" })).toEqual(["a.", "b"]);
});

test("a pattern that makes a backtracking engine run for years finds its answer", () => {
	expect(createLineMatcher({ ...basic, syntax: "extended", pattern: "^(a+)+$" }).test(`${"a".repeat(5_000)}b`)).toBe(
		false,
	);
});

test.each([
	["(a)\\1", "unsupported"],
	["\\d+", "unsupported"],
	["*.txt", "unsupported"],
	["(?i)a", "unsupported"],
	["[а-я]", "unsupported"],
	["[[=a=]]", "unsupported"],
	["a{1001}", "unsupported"],
	["(a{100}){100}", "unsupported"],
	[`a{${"9".repeat(400)}}`, "unsupported"],
	[`${"(".repeat(21)}a${")".repeat(21)}`, "unsupported"],
	[`a${"*".repeat(900)}`, "unsupported"],
	["(a", "invalid"],
	["a{2,1}", "invalid"],
	["[a-c-e]", "invalid"],
	["[]", "invalid"],
	["[:alpha:]", "invalid"],
])("the extended pattern %s is %s", (pattern, code) => {
	expect(codeOf({ ...basic, syntax: "extended", pattern })).toBe(code);
});

test("any pattern either works or is rejected with a reason", async () => {
	const unit = fc.constantFrom(..."\\\\[]^$(){}|*+?.,-:a1b<w😀\n", "[:alpha:]");
	const search: fc.Arbitrary<Search> = fc.record({
		pattern: fc.string({ unit, maxLength: 10 }),
		syntax: fc.constantFrom("basic", "extended", "fixed"),
		ignoresCase: fc.boolean(),
		isWholeWord: fc.boolean(),
	});
	const property = fc.property(search, (each) => void codeOf(each));
	await fc.assert(property, { numRuns: 2_000, seed: 1 });
});
