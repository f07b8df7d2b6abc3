import { describe, expect, test } from "vitest";
import { readTree, rootDirectory } from "./files.ts";
import { findTidyViolations, longFiles } from "./tidy.ts";

const header = "/**\n * What it is for.\n */\n";

describe("the project", () => {
	const tree = readTree(
		rootDirectory,
		["."],
		[".ts", ".tsx", ".mjs", ".md", ".css", ".html", ".json", ".yaml", ".yml"],
	);

	test("passes the tidy rules", () => {
		expect(findTidyViolations(tree)).toEqual([]);
	});

	test("lists no unnecessary exception in longFiles", () => {
		const unnecessary = Object.keys(longFiles).filter((path) => (tree.get(path)?.split("\n").length ?? 0) <= 600);
		expect(unnecessary).toEqual([]);
	});
});

describe("the tidy check", () => {
	const check = (path: string, text: string): readonly string[] => findTidyViolations(new Map([[path, text]]));

	test("accepts valid files", () => {
		expect(check("src/core/event-log.ts", `${header}export const x = 1;\n`)).toEqual([]);
		expect(check("src/renderer/App.tsx", `${header}export const x = 1;\n`)).toEqual([]);
		expect(check("src/core/event-log.test.ts", "export const x = 1;\n")).toEqual([]);
		expect(check("docs/notes.md", "a line break  \nhere\n")).toEqual([]);
	});

	test.each([
		["a long file", "src/core/a.ts", `${header}${"x;\n".repeat(600)}`, /603 lines/],
		["trailing whitespace", "src/core/a.ts", `${header}x; \n`, /whitespace on line 4/],
		["a carriage return", "docs/a.md", "x\r\n", /whitespace on line 1/],
		["a missing newline", "docs/a.md", "x", /newline/],
		["two newlines", "docs/a.md", "x\n\n", /newline/],
		["a focused test", "src/core/a.test.ts", `${"test"}.only("x");\n`, /focused test/],
		["a focused suite", "src/core/a.test.ts", `${"describe"}.concurrent.only("x");\n`, /focused test/],
		["a skipped test", "src/core/a.test.ts", `${"it"}.skip("x");\n`, /disabled test/],
		["a suppressed type error", "src/core/a.ts", `${header}// @ts-${"ignore"}\n`, /suppresses/],
		["a to-do marker", "src/core/a.ts", `${header}// TO${"DO"}: it\n`, /to-do marker/],
		["a debugger statement", "src/core/a.ts", `${header}debugger;\n`, /debugger/],
		["a name in camel case", "src/core/eventLog.ts", `${header}x;\n`, /kebab-case/],
		["a component in kebab case", "src/renderer/app-bar.tsx", `${header}x;\n`, /PascalCase/],
		["a file without a header", "src/core/a.ts", "export const x = 1;\n", /header/],
		["an empty header", "scripts/a.mjs", "/** */\n", /header/],
	])("reports %s", (_what, path, text, expectedMessage) => {
		const violations = check(path, text);
		expect(violations).toHaveLength(1);
		expect(violations[0]).toMatch(expectedMessage);
	});
});
