import { expect, test } from "vitest";
import { joinQuantity, type QuantityKind, splitQuantity } from "./quantity-input.ts";

test.each<[string, QuantityKind, string, string]>([
	["0,5 S", "duration", "0.5", "s"],
	["-20µs", "duration", "-20", "us"],
	["200", "duration", "200", ""],
	["0.07", "ratio", "7", "%"],
	["150%", "ratio", "150", "%"],
	["off", "ratio", "off", ""],
	["1Gbit/s", "bitRate", "1", "Gbit/s"],
	["unlimited", "bitRate", "unlimited", ""],
])("%s as a %s has the amount %s and the unit '%s'", (text, kind, amount, unit) => {
	expect(splitQuantity(text, kind)).toEqual({ amount, unit });
});

test("the selected unit is added only to a bare number, and an ambiguous number is not guessed", () => {
	const amounts = ["200", "0,5", "2s", "unlimited", "", "1,000"];
	const joined = amounts.map((amount) => joinQuantity({ amount, unit: "ms" }));
	expect(joined).toEqual(["200ms", "0.5ms", "2s", "unlimited", "", "1,000ms"]);
});
