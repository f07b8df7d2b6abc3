import { expect, test } from "vitest";
import { stripMarkdown } from "./lesson-text.ts";

test.each([
	["`web-3` crashes", "web-3 crashes"],
	["**More** than [half](#6s)", "More than half"],
	["2 \\* 3, and a \\{ brace", "2 * 3, and a { brace"],
	["plain text", "plain text"],
])("the plain text of %s is %s", (markdown, text) => expect(stripMarkdown(markdown)).toBe(text));
