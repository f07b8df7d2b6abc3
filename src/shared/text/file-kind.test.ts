import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readFixture, samples } from "../../../test/support/hosts/file-kinds.ts";
import { recogniseFile } from "./file-kind.ts";
import { decodeText } from "./text-decoding.ts";

const textKinds = ["progress", "assignment", "key", "course", "lab", "lesson", "page", "table"] as const;

test.each(textKinds)("recognises a file of kind %s in any encoding, with any line ends, and cut off", (kind) => {
	const text = samples[kind].toString().replace("\ufeff", "");
	const utf16 = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
	const forms = [text, `\ufeff${text}`, utf16, Buffer.from(utf16).swap16(), Buffer.from(text.slice(0, -20))];
	expect(forms.map(recogniseFile)).toEqual(forms.map(() => kind));
});

test.each(["key", "course"] as const)("a %s with reordered keys is not taken for its assignment", (kind) => {
	const { format, ...rest } = JSON.parse(samples[kind].toString());
	expect(recogniseFile(JSON.stringify({ ...rest, format }, null, 2))).toBe(kind);
});

test.each([
	["labs/*/lab.yaml", "lab"],
	["lessons/*/lesson*.md", "lesson"],
	["../docs/**/*.md", null],
	["lessons/*/*.{js,py}", null],
])("the built-in %s are of kind %s", (pattern, kind) => {
	const paths = globSync(join(import.meta.dirname, "../../../resources", pattern));
	expect(new Set(paths.map((path) => recogniseFile(readFileSync(path))))).toEqual(new Set([kind]));
});

test("an answer sheet, a quoted format and a lab between document markers are not mistaken", () => {
	expect(recogniseFile(readFixture("assignments/format-1/right.yaml"))).toBeNull();
	expect(recogniseFile(JSON.stringify({ answer: '"format": "quorate-key"' }))).toBeNull();
	expect(recogniseFile(`---\n${samples.lab}\n## The end\n---\n`)).toBe("lab");
});

test.each(["// week 3", "```json"])("a key is still a key after the line %s", (line) => {
	expect(recogniseFile(`${line}\n${samples.key}`)).toBe("key");
});

test("a binary file that contains a lab is not a lab", () => {
	expect(recogniseFile(Buffer.concat([Buffer.from("PK\u0003\u0004\0\n"), samples.lab]))).toBeNull();
});

test("no binary file comes with the advice to save it again in an editor", () => {
	const pictures = readFixture("assignments/format-9-pictures/ring/keys.png");
	for (const bytes of [samples.session, pictures, readFixture("marking/format-5.zip"), Buffer.from("%PDF-1.7")])
		expect(() => decodeText(bytes, "file")).toThrow(
			expect.objectContaining({ advice: expect.not.stringMatching(/save|Notepad/i) }),
		);
});
