import * as fc from "fast-check";
import { expect, test } from "vitest";
import { valueText } from "../../../shared/check/value-text.ts";
import { readPrintedNumber, readTypedNumber } from "./typed-number.ts";

test.each([
	["0,125", "", 0.125],
	[".125", "", 0.125],
	["1/8", "", 0.125],
	["1 1/2", "", 1.5],
	["1½", "s", 1.5],
	["Two", "servers", 2],
	["twenty-one", "", 21],
	["ten thousand", "answers", 10_000],
	["10k", "answers", 10_000],
	["10,000", "answers", 10_000],
	["10\u202f000", "answers", 10_000],
	["1.234,5", "", 1_234.5],
	["1,234,567.5", "", 1_234_567.5],
	["1e3", "", 1_000],
	["0.5 s", "ms", 500],
	["0,57s", "ms", 570],
	["half a second", "ms", 500],
	["250 µs", "ms", 0.25],
	["80 %", "%", 80],
	["about 4 s.", "s", 4],
	["1 crash", "crashes", 1],
	["５０", "servers", 50],
	["−3", "", -3],
	["10 MB/s", "MB/s", 10],
])("%j in a field with unit %j is read as %d", (typed, unit, value) =>
	expect(readTypedNumber(typed, unit)).toMatchObject({ value }),
);

test.each([
	["", ""],
	["many", ""],
	["2 or 3", ""],
	["2-3", "servers"],
	["2 3", ""],
	["1,2,3", ""],
	["1/0", ""],
	["10²", ""],
	["not 5", ""],
	["<5", ""],
	["two thirds", ""],
	["one hundred twenty", ""],
	["2 dozen", "servers"],
	["5 ms", "servers"],
	["5 GB", "MB"],
	["5 gigabytes", "megabytes"],
	["5 m", "s"],
	["1/8", "%"],
	["1,250", "s"],
	["10.000", "answers"],
])("%j in a field with unit %j is rejected with a correction message", (typed, unit) =>
	expect(readTypedNumber(typed, unit)).toEqual({ problem: expect.stringContaining("Type ") }),
);

test("the message for an ambiguous number suggests two unambiguous spellings", () => {
	expect(readTypedNumber("1,125", "s")).toEqual({ problem: "This can mean two numbers. Type 1125 or 1.1250." });
	expect(["1125", "1.1250"].map((typed) => readTypedNumber(typed, "s"))).toEqual(
		[1_125, 1.125].map((value) => ({ value, unit: "s", alternative: null })),
	);
});

test("a value typed exactly as the UI formats it is read as that value", async () => {
	const kindAndUnit = fc.constantFrom(
		...([
			["count", "errors"],
			["count", ""],
			["us", "ms"],
			["us", "s"],
			["us", ""],
			["ratio", "%"],
		] as const),
	);
	const property = fc.property(fc.nat(), kindAndUnit, (value, [kind, unit]) => {
		const printed = valueText(value, kind);
		expect(readTypedNumber(printed, unit)).toMatchObject({ value: readPrintedNumber(printed, unit)?.value });
	});
	await fc.assert(property, { seed: 1, numRuns: 500 });
});

test("any input gives a finite number or a correction message", async () => {
	const property = fc.property(fc.string({ unit: fc.constantFrom(..."019.,/ -ek%s½'") }), (typed) => {
		const parsed = readTypedNumber(typed, "");
		return "problem" in parsed || Number.isFinite(parsed.value);
	});
	await fc.assert(property, { seed: 1, numRuns: 2_000 });
});
