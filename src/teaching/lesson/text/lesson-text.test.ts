import { expect, test } from "vitest";
import { fillPlaceholders, stripMarkdown } from "./lesson-text.ts";

test.each([
	["`web-3` crashes", "web-3 crashes"],
	["**More** than [half](#6s)", "More than half"],
	["2 \\* 3, and a \\{ brace", "2 * 3, and a { brace"],
	["plain text", "plain text"],
])("the plain text of %s is %s", (markdown, text) => expect(stripMarkdown(markdown)).toBe(text));

test.each([
	["Open {latest a.b c}.", "my_notes-1", "Open my\\_notes\\-1."],
	["Type `cat {latest a.b c}`.", "my_notes-1", "Type `cat my_notes-1`."],
	["Type `cat {latest a.b c}`.", "a`\n[b](c)", "Type `cat a' [b](c)`."],
])("a value stays literal text in %j: %j", (markdown, value, filled) => {
	expect(fillPlaceholders(markdown, () => value)).toBe(filled);
});
