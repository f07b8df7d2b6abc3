import { expect, test } from "vitest";
import { decodeSource, encodeSource, tryEncodeSource } from "./python-encoding.ts";
import { decodeText } from "./text-decoding.ts";

const read = (bytes: string, fileName = "a.py"): string => decodeText(Buffer.from(bytes, "latin1"), fileName);

// The expected characters are those that CPython 3.14 reads, except that TextDecoder takes Latin-1 for Windows-1252.
test.each([
	["# coding: iso-8859-2\n", "\xa3", "Ł"],
	["#!/usr/bin/python\r\n# -*- coding: Windows-1251 -*-\r\n", "\xe4\xe0", "да"],
	["\n\t# vim: set fileencoding=koi8_r :\n", "\xc4", "д"],
	["# coding=latin-1\r", "\x80\xc3\xa9", "€Ã©"],
	["# coding: cp1252\n", "\x80", "€"],
	["# coding: latin5\n", "\xd0", "Ğ"],
	["# coding: gbk\n", "a", "a"],
	["# coding: cp850\n", "a", "a"],
	["# coding: utf-8-sig\n", "\xc5\x81", "Ł"],
	["# coding: UTF8\n", "\xc5\x81", "Ł"],
	["# coding: latin2\n# coding: latin9\n", "\xa3", "Ł"],
])("a file that begins with %j is read and written in that encoding", (head, bytes, text) => {
	expect(read(head + bytes)).toBe(head + text);
	expect(Buffer.from(encodeSource(head + text, "a.py")).toString("latin1")).toBe(head + bytes);
});

test.each([
	["on line 3", "#\n#\n# coding: latin2\n", "a.py"],
	["after a line of code", "import os\n# coding: latin2\n", "a.py"],
	["behind code", "x = 1  # coding: latin2\n", "a.py"],
	["in another language", "# coding: latin2\n", "lab.yaml"],
])("a declaration %s does not count", (_where, head, fileName) => {
	expect(read(`${head}\xc5\x81`, fileName)).toBe(`${head}Ł`);
});

test.each([
	["# coding: klingon\n'\xe9'", "klingon, in which Quorate cannot read line 2"],
	["\xef\xbb\xbf# coding: latin-1\n", "latin-1, but it begins with the byte-order mark of UTF-8"],
	["# coding: utf-8\n\n'\xe9'", "utf-8, in which Quorate cannot read line 3"],
	["# coding: utf-16\n", "utf-16, in which Quorate cannot read line 1"],
	["# coding: gbk\n'\xc4'", "gbk, in which Quorate cannot read line 2"],
])("%j is refused with its cause", (bytes, cause) => {
	expect(() => read(bytes)).toThrow(`a.py declares the encoding ${cause}`);
});

test("an encoding with several bytes for a character is read, and written as UTF-8", () => {
	const text = read("# coding: gbk\n'\xc4\xe3'");
	expect(text).toBe("# coding: gbk\n'你'");
	expect(Buffer.from(encodeSource(text, "a.py")).toString()).toBe("# coding: utf-8\n'你'");
});

test("a text that its declared encoding cannot hold is written as UTF-8, and declares that", () => {
	const text = "#!python\n# -*- coding: latin-1 -*-\n'Ł'";
	expect(tryEncodeSource(text, "a.py")).toBe("it declares the encoding latin-1, in which Quorate cannot write “Ł”");
	expect(decodeSource(encodeSource(text, "a.py"), "a.py")).toBe("#!python\n# -*- coding: utf-8 -*-\n'Ł'");
});
