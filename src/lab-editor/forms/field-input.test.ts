import { expect, test } from "vitest";
import { parseInput } from "./field-input.ts";

test.each(["“200ms”", '"200ms"', "‘200ms’", "„200ms“"])(
	"%s in a duration field is read without its quotation marks",
	(input) => {
		expect(parseInput(input, { kind: "duration", from: "1us" }, undefined)).toBe("200ms");
	},
);

test("a text keeps its quotation marks", () => {
	expect(parseInput("“Lab”", { kind: "text" }, undefined)).toBe("“Lab”");
});
