import { expect, test } from "vitest";
import { labId, list, text, z } from "./schema.ts";

test.each<[z.ZodType, unknown, string]>([
	[text(16_384), "x".repeat(20_000), "expected at most 16,384 characters"],
	[z.string().min(1), "", "expected at least 1 character"],
	[list(z.int(), 2), [1, 2, 3], "expected at most 2 entries"],
	[z.number().positive(), 0, "expected more than 0"],
	[z.int(), 0.5, "expected a whole number"],
	[z.enum(["on", "off"]), "of", "expected on, off"],
	[labId, "A/b", "it has the wrong form, or a character that is not allowed"],
	[z.strictObject({}), { colour: 1 }, 'Quorate does not know the field "colour"'],
	[z.union([z.int(), z.boolean()]), "a", "expected something else here"],
])("no schema rejects a value in the validator's own words (%#)", (schema, value, message) => {
	expect(schema.safeParse(value).error?.issues[0]?.message).toBe(message);
});
