/** PNG text chunks, checked with third-party decoders. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { decode, encode } from "fast-png";
import { afterAll, expect, test } from "vitest";
import { TempFolder } from "../../../../../test/support/temp-folder.ts";
import { insertTextChunks } from "./png-text.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const data = Uint8Array.from({ length: 5 * 3 * 4 }, (_, i) => (i * 37) & 0xff);
const png = encode({ width: 5, height: 3, data, channels: 4, depth: 8 });
const texts = [
	{ keyword: "Title", text: "Load balancing" },
	{ keyword: "quorate", text: '{"quorate":{"seed":1}}' },
	{ keyword: "Comment", text: "Ünïcode \u0000 😀 \u202e" },
];

test("text chunks are readable and the pixels are unchanged", () => {
	// A view into a larger buffer, as a browser may provide.
	const padded = new Uint8Array(png.length + 10);
	padded.set(png, 7);
	const {
		text,
		width,
		height,
		data: pixels,
	} = decode(insertTextChunks(padded.subarray(7, 7 + png.length), texts), { checkCrc: true });
	expect(text).toMatchObject({ Title: "Load balancing", quorate: '{"quorate":{"seed":1}}' });
	expect([width, height, [...pixels]]).toEqual([5, 3, [...data]]);
});

test("non-ASCII text is stored as UTF-8 in an iTXt chunk", () => {
	const bytes = Buffer.from(insertTextChunks(png, texts));
	const chunkOffset = bytes.indexOf("iTXt");
	const content = bytes.subarray(chunkOffset + 4, chunkOffset + 4 + bytes.readUInt32BE(chunkOffset - 4));
	expect(content.toString("utf8")).toBe("Comment\0\0\0\0\0Ünïcode   😀 \u202e");
});

const hasPngcheck = spawnSync("pngcheck", ["-h"]).error === undefined;

test.skipIf(!hasPngcheck)("pngcheck finds no errors (if installed)", () => {
	const file = folder.file("texts.png");
	writeFileSync(file, insertTextChunks(png, texts));
	const { stdout, status } = spawnSync("pngcheck", ["-t", "-v", file], { encoding: "utf8" });
	expect(stdout).toMatch(
		/chunk tEXt .*keyword: Title[\s\S]*keyword: quorate[\s\S]*chunk iTXt .*keyword: Comment[\s\S]*No errors detected/,
	);
	expect(status).toBe(0);
});
