import { describe, expect, test } from "vitest";
import { findUnusedExports } from "./exports.ts";
import { readTree, rootDirectory } from "./files.ts";

/**
 * Exports used without an import: views (globbed), Vitest setup files, and the sandbox's part of the node program
 * (loaded by the supervisor from the build). The page's build maps Node's modules to their replacements.
 */
const isUsedImplicitly = (path: string, name: string): boolean =>
	(/\.(view\.tsx|lesson\.ts)$/.test(path) && name === "view") ||
	path.startsWith("test/support/setup/") ||
	path.startsWith("src/main/one-file/node/") ||
	path === "src/main/threads/nodes/sandbox-part.ts";

test("every export is imported by another module", () => {
	const tree = readTree(rootDirectory, ["."], [".ts", ".tsx", ".mjs"]);
	expect(findUnusedExports(tree, isUsedImplicitly)).toEqual([]);
});

describe("the unused-export check", () => {
	const findUnused = (files: { readonly [path: string]: string }): readonly string[] =>
		findUnusedExports(new Map(Object.entries(files)), isUsedImplicitly);
	const exporterSource =
		"export const one = 1;\nexport function two() { return one; }\nexport interface Three { readonly four: Four }\nexport type Four = 4;\n";

	test("reports values that only their own file uses, and types that are never referenced", () => {
		expect(findUnused({ "src/a.ts": exporterSource })).toEqual(["src/a.ts one", "src/a.ts two", "src/a.ts Three"]);
	});

	test.each([
		["by name", 'import { one, two as three } from "./a.ts"; import type { Three } from "./a.ts";', []],
		["as a namespace", 'import * as all from "./a.ts";', []],
		["dynamically", 'const { one } = await import("./a.ts");', []],
		["as a type", 'type All = typeof import("./a.ts");', []],
		["for re-export", 'export { one } from "./a.ts";', ["src/a.ts two", "src/a.ts Three", "src/b.ts one"]],
	])("accepts an export that is imported %s", (_form, text, expected) => {
		expect(findUnused({ "src/a.ts": exporterSource, "src/b.ts": text })).toEqual(expected);
	});

	test("distinguishes modules with the same file name", () => {
		expect(
			findUnused({
				"src/a.ts": "export const one = 1;",
				"src/x/a.ts": "export const one = 1;",
				"src/b.ts": 'import { one } from "./x/a.ts";',
			}),
		).toEqual(["src/a.ts one"]);
	});

	test("reports each name of a destructured export", () => {
		expect(findUnused({ "src/a.ts": "export const { one, two: [three, , four] } = all;" })).toEqual([
			"src/a.ts one",
			"src/a.ts three",
			"src/a.ts four",
		]);
	});

	test("accepts exports that are used implicitly", () => {
		expect(findUnused({ "src/raft.view.tsx": "export const view = 1;\nexport const other = 2;" })).toEqual([
			"src/raft.view.tsx other",
		]);
	});
});
