import { expect, test } from "vitest";
import { fillPlaceholders } from "./lesson-text.ts";
import { inflectNoun } from "./noun-after-number.ts";

const english = { language: "en" };

test.each([
	["copies", "copy"],
	["servers", "server"],
	["crashes", "crash"],
	["caches", "cache"],
	["processes of this node", "process of this node"],
	["times given up", "time given up"],
	["orders were lost", "order was lost"],
	["requests and", "request and"],
	["ms", "ms"],
	["is left", "is left"],
	["does not answer", "does not answer"],
	["plus 2", "plus 2"],
	["", ""],
])("after 1, %j becomes %j", (plural, singular) => {
	expect(inflectNoun("1", plural, english)).toBe(singular);
	expect(inflectNoun("2", plural, english)).toBe(plural);
	expect(inflectNoun("1", plural, { language: "de" })).toBe(plural);
});

test("a noun after a placeholder agrees with the inserted number", () => {
	const fillWithCount = (count: string): string =>
		fillPlaceholders(
			"{errors} visitors got {errors} errors. Step {errors} is next. \\{errors} errors",
			() => count,
			english,
		);
	expect(fillWithCount("1")).toBe("1 visitor got 1 error. Step 1 is next. \\{errors} errors");
	expect(fillWithCount("12")).toBe("12 visitors got 12 errors. Step 12 is next. \\{errors} errors");
});
