import * as fc from "fast-check";
import { expect, test } from "vitest";
import { attachedSourceCharsMax, attachFiles, detachFiles, type SourceFiles } from "./attached-files.ts";

const lab = "id: mine\n";
const filesOf = (sources: { readonly [path: string]: string }): SourceFiles => new Map(Object.entries(sources));

test("the trailer has a fixed format, because sessions and assignments store it", () => {
	expect(attachFiles(lab, filesOf({ "b.js": "b\n", "a.js": "a" }))).toBe(
		'id: mine\n\n# sandbox version 3\n--- # program files\n{"a.js":"a","b.js":"b\\n"}\n',
	);
	expect(attachFiles(lab, new Map())).toBe(lab);
});

test("any lab text and sources come back unchanged, even sources that look like a trailer", async () => {
	const pieces = ["\n", "\r\n", '"', "\\", "\0", "\ud800", "é😀", "---", "{}", " "];
	const textOf = (...others: readonly string[]) =>
		fc.array(fc.constantFrom(...pieces, ...others)).map((parts) => parts.join(""));
	const sources = fc
		.dictionary(fc.constantFrom("a.js", "b.ts", "lib/c.json"), textOf("\n--- # program files\n"))
		.map(filesOf);
	const property = fc.property(
		textOf(),
		sources,
		(text, files) => void expect(detachFiles(attachFiles(text, files))).toEqual({ text, files }),
	);
	await fc.assert(property, { seed: 1, numRuns: 200 });
});

test("attaching a file replaces its earlier version and keeps the others", () => {
	const first = attachFiles(lab, filesOf({ "a.js": "starter", "judge.js": "judge" }));
	expect(attachFiles(first, filesOf({ "a.js": "edited" }))).toBe(
		attachFiles(lab, filesOf({ "judge.js": "judge", "a.js": "edited" })),
	);
});

test("a text that names no version of the sandbox stays so when its code is replaced", () => {
	const withCode = (code: string): string => `${lab}\n--- # program files\n{"a.js":"${code}"}\n`;
	expect(detachFiles(withCode("starter"))).toMatchObject({ text: lab });
	expect(attachFiles(withCode("starter"), filesOf({ "a.js": "edited" }))).toBe(withCode("edited"));
});

test.each(['{"a.js":"cut off', '{"a.js":1}', "null", "", "5", "[]", '["a"]', '"text"'])(
	"the trailer %j is refused",
	(json) => {
		expect(() => detachFiles(`${lab}\n--- # program files\n${json}\n`)).toThrow("damaged");
	},
);

test("a text beyond the limit is refused", () => {
	expect(() => detachFiles(attachFiles(lab, filesOf({ "a.js": "x".repeat(attachedSourceCharsMax) })))).toThrow(
		`more than ${attachedSourceCharsMax} characters`,
	);
});
