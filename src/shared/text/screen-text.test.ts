import { expect, test } from "vitest";
import { screenText } from "./screen-text.ts";

test.each([
	["a\tb\n😀 שלום\n", "a\tb\n😀 שלום\n"],
	["one\r\ntwo\r\n", "one\ntwo\n"],
	["  9%\r 10%\r100%\ndone", "100%\ndone"],
	["a long line\rshort", "shortg line"],
	["😀😀\rx", "x😀"],
	["50%\r", "50%"],
	["a long line\r\x1b[Kshort", "short"],
	["a long line\x1b[2K\rshort", "short      "],
	["|\b/\b-\b\b\b+", "+"],
	["\x1b[1;31mred\x1b[0m \x1b[38;2;1;2;3mgrey\x1b(B\x1b[m", "red grey"],
	["\x1b[2J\x1b[H\x1b[?25ltop", "top"],
	["\x1b]0;title\x07a \x1b]8;;https://example.org\x1b\\link\x1b]8;;\x1b\\", "a link"],
	["cut \x1b[3", "cut "],
	["\x1b]never ends\nnext", "\nnext"],
	["\0a\x07b\x0cc\x7fd\x9be", "abcde"],
])("%j is shown as %j", (output, shown) => {
	expect(screenText(output)).toBe(shown);
});
