import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { decode, encode } from "../../shared/codec.ts";
import { bytesOfText, type PackedText, packText, textOfBytes, unpackText } from "./byte-text.ts";
import { encodeUtf8, joinBytes } from "./utf8.ts";

const edgeByte = fc.constantFrom(
	0x80,
	0x8f,
	0x90,
	0x9f,
	0xa0,
	0xbf,
	0xc0,
	0xc2,
	0xe0,
	0xed,
	0xef,
	0xf0,
	0xf4,
	0xf5,
	0xff,
);
const anyBytes = fc
	.array(
		fc.oneof(
			anyCharacter.map(encodeUtf8),
			fc.array(edgeByte, { maxLength: 4 }).map((bytes) => Uint8Array.from(bytes)),
			fc.uint8Array({ maxLength: 3 }),
		),
	)
	.map(joinBytes);

test("any bytes survive as a text, also in a message", async () => {
	const property = fc.property(anyBytes, (bytes) => {
		const received = decode(encode(packText(textOfBytes(bytes)))) as PackedText;
		expect(bytesOfText(unpackText(received))).toEqual(bytes);
	});
	await fc.assert(property, { numRuns: 2_000 });
});

test("a long text survives", () => {
	const bytes = Uint8Array.from({ length: 50_000 }, (_, index) => (index * 7) % 256);
	expect(bytesOfText(textOfBytes(bytes))).toEqual(bytes);
});

/** The texts are those of Python's `bytes.decode("utf-8", "surrogateescape")`. */
test.each([
	[[0x63, 0xe9, 0xc3, 0xa9], "c\udce9é"],
	[[0xef, 0xbb, 0xbf, 0xff, 0xef, 0xbf, 0xbd], "\ufeff\udcff\ufffd"],
	[[0xed, 0xb2, 0x80], "\udced\udcb2\udc80"],
	[[0xc0, 0x80, 0xf0, 0x9f, 0x92, 0x80, 0xf0, 0x9f], "\udcc0\udc80💀\udcf0\udc9f"],
])("%j keeps its valid characters", (bytes, text) => {
	expect(textOfBytes(Uint8Array.from(bytes))).toBe(text);
});
