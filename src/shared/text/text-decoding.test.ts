import { expect, test } from "vitest";
import { decodeText } from "./text-decoding.ts";

const text = "id: shop\r\ntitle: Käse – 5 €\r\n";

function utf16(littleEndian: boolean, hasBom: boolean): Uint8Array {
	const units = [...(hasBom ? "\ufeff" : ""), ...text].map((character) => character.charCodeAt(0));
	const view = new DataView(new ArrayBuffer(units.length * 2));
	for (const [index, unit] of units.entries()) view.setUint16(index * 2, unit, littleEndian);
	return new Uint8Array(view.buffer);
}

test.each([
	["UTF-8", new TextEncoder().encode(text)],
	["UTF-8 with a BOM", new TextEncoder().encode(`\ufeff${text}`)],
	["UTF-16LE", utf16(true, true)],
	["UTF-16LE without a BOM", utf16(true, false)],
	["UTF-16BE", utf16(false, true)],
	["UTF-16BE without a BOM", utf16(false, false)],
])("%s is decoded", (_what, bytes) => {
	expect(decodeText(bytes, "lab.yaml")).toBe(text);
});

test.each([
	["K\xe4se \x96 5 \x80", "Käse – 5 €"],
	["\x84Gru\xdf\x93", "„Gruß“"],
	["\xab\xa0caf\xe9\xa0\xbb", "«\u00a0café\u00a0»"],
])("Windows-1252 is decoded, even where some bytes are valid UTF-8 (%#)", (bytes, expected) => {
	expect(decodeText(Buffer.from(bytes, "latin1"), "lab.yaml")).toBe(expected);
});

test.each([
	["mixed encodings", "id: shop\ntitle: \xc3\x9c K\xe4se", "2:11"],
	["a stray byte after a UTF-8 mark", "\xef\xbb\xbfK\xe4se", "1:2"],
	["Windows-1250", "Dvo\xf8\xe1k\n\x8a\x9dastn\xfd", "2:2"],
	["Windows-1251", "a: \xcf\xf0\xe8\xe2\xe5\xf2", "1:4"],
])("a file with %s is rejected at the first invalid byte", (_what, bytes, position) => {
	expect(() => decodeText(Buffer.from(bytes, "latin1"), "lab.yaml")).toThrow(
		`lab.yaml:${position}: the file is not UTF-8`,
	);
});

test.each([
	["{\\rtf1\\ansi id: shop}", "a formatted document (RTF)"],
	["PK\u0003\u0004 word/document.xml", "a word processor document"],
])("the error names the format of a document that is not plain text", (start, format) => {
	expect(() => decodeText(new TextEncoder().encode(start), "lab.yaml")).toThrow(format);
});
