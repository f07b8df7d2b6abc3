/** The table of supported browsers agrees with the compiler's settings and the manual, and its check runs anywhere. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAst } from "vite";
import { expect, test } from "vitest";
import { rootDirectory } from "../../scripts/build-state.mjs";
import { browserCheck, oldestBrowsers } from "../../scripts/supported-browsers.ts";

const read = (path: string): string => readFileSync(join(rootDirectory, path), "utf8");

test.each(["pure", "web", "page"])("tsconfig.%s.json rejects built-ins after ES2024", (name) => {
	const libraries: string[] = JSON.parse(read(`tsconfig.${name}.json`)).compilerOptions.lib;
	const advice = "a newer library needs newer versions in scripts/supported-browsers.ts";
	expect(
		libraries.filter((library) => !library.startsWith("DOM")),
		advice,
	).toEqual(["ES2024"]);
});

test("the manual names the oldest browsers", () => {
	expect(read("docs/students/one-file.md").replaceAll("\n", " ")).toContain(oldestBrowsers);
});

test("the check uses only the syntax of ES5", () => {
	const tree = JSON.stringify(parseAst(browserCheck()));
	expect(tree).toContain('"kind":"var"');
	expect(tree).not.toMatch(/"(Arrow\w+|Template\w+|Chain\w+|Spread\w+|ForOf\w+|\w+Pattern|let|const|\?\?)"/);
});
