import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeLab, encodeLab } from "./lab-bytes.ts";
import { labIdFor } from "./lab-files.ts";

const seed = 22;
const characters = fc.constantFrom(..."ab: -#\t\n\r", "\r\n", "ä", "€", "“", "\u00a0", "\ufeff", "Ж", "😀");
const texts = fc.array(characters, { maxLength: 30 }).map((parts) => `t${parts.join("")}`);

test("decoding and encoding a Unicode file gives the same bytes", async () => {
	const files = fc.tuple(texts, fc.boolean(), fc.constantFrom("utf8", "le", "be")).map(([text, hasBom, encoding]) => {
		const bytes = Buffer.from(`${hasBom ? "\ufeff" : ""}${text}`, encoding === "utf8" ? "utf8" : "utf16le");
		return encoding === "be" ? bytes.swap16() : bytes;
	});
	await fc.assert(
		fc.property(files, (bytes) => bytes.equals(encodeLab(decodeLab(bytes, "lab.yaml")).bytes)),
		{ seed, numRuns: 500 },
	);
});

test("every character of Windows-1252 keeps its byte", () => {
	const undefinedBytes = [0x81, 0x8d, 0x8f, 0x90, 0x9d];
	for (let byte = 0x80; byte <= 0xff; byte++) {
		if (undefinedBytes.includes(byte)) continue;
		const bytes = Uint8Array.of(0x61, byte, 0x0d, 0x0a);
		expect(encodeLab(decodeLab(bytes, "lab.yaml"))).toMatchObject({ bytes, encoding: "windows-1252" });
	}
});

test("any text reads back as typed, in UTF-8 if its encoding cannot hold it", async () => {
	await fc.assert(
		fc.property(
			fc.array(characters),
			fc.constantFrom("utf-8", "utf-16le", "utf-16be", "windows-1252"),
			fc.boolean(),
			(parts, encoding, hasBom) => {
				const text = parts.join("");
				return decodeLab(encodeLab({ text, encoding, hasBom }).bytes, "lab.yaml").text === text;
			},
		),
		{ seed, numRuns: 500 },
	);
	expect(encodeLab({ text: "title: Ж", encoding: "windows-1252", hasBom: false }).encoding).toBe("utf-8");
});

test("a text that no file can hold is refused with its line", () => {
	for (const character of ["\0", "\ud800"])
		expect(() => encodeLab({ text: `a: b\nc: ${character}`, encoding: "utf-8", hasBom: false })).toThrow("Line 2 has");
});

test("any name becomes a lab id that is a safe folder name", async () => {
	const names = ["Größe 2!", "../../etc/passwd", "C:\\x", "CON", "..", "", "лаб", "mine.yaml", "3 servers"];
	expect(names.map(labIdFor)).toEqual([
		"grosse-2",
		"etc-passwd",
		"c-x",
		"con-lab",
		"my-lab",
		"my-lab",
		"my-lab",
		"mine",
		"lab-3-servers",
	]);
	await fc.assert(
		fc.property(
			fc.string({ unit: fc.oneof(characters, fc.constantFrom(..."./\\\0İßZ9")), maxLength: 300, size: "max" }),
			(name) => /^[a-z0-9][a-z0-9-]{0,57}$/.test(labIdFor(name)),
		),
		{ seed },
	);
});
