import { expect, test } from "vitest";
import { mentionsVerb, plainHead, standingBefore, withoutGroupMember, writtenTimeUs } from "./written-line.ts";

test("a verb is mentioned only as a whole word", () => {
	expect(mentionsVerb("6s  crash web-3", "crash")).toBe(true);
	expect(mentionsVerb("6s pause crash-test", "crash")).toBe(false);
});

test.each([
	["6s crash nobody", 6_000_000],
	["- 250 ms crash a", 250_000],
	["every 2s 5 times crash a", undefined],
])("the time of %j is %s", (line, atUs) => {
	expect(writtenTimeUs(line)).toBe(atUs);
});

test("a standing belongs only to the target right after it", () => {
	const line = "1s crash followers of db-* web-1";
	expect(standingBefore(line, line.indexOf("db-*"))).toBe("followers");
	expect(standingBefore(line, line.indexOf("web-1"))).toBeUndefined();
});

test.each([
	["1s partition {x b} {c}", "1s partition {b} {c}"],
	["1s partition {b, x} {c}", "1s partition {b} {c}"],
	["1s partition {x} {c}", null],
	["1s partition {leader of x b} {c}", null],
	["1s crash b x", null],
])("%j without x is %j", (line, expected) => {
	const from = line.indexOf("x");
	expect(withoutGroupMember(line, { from, to: from + 1 })).toBe(expected);
});

test("the head of a hidden fault loses its one of", () => {
	expect(["slow disk One  of", "slow disk"].map(plainHead)).toEqual(["slow disk", "slow disk"]);
});
