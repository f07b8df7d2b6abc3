import { expect, test } from "vitest";
import { bundleProgram, launcherSource } from "../../src/shared/program/bundle.ts";
import { findIn } from "../../src/shared/program/resolve-import.ts";

const paths = ["a.py", "quorate.py", "up.py", "lib/__init__.py", "lib/node.py", "lib/deep/x.py", "lib/deep/y.py"];
const find = findIn(new Map([...paths.map((path) => [path, ""] as const), ["3-b/main.py", "import up"]]));

const bundledBy = (source: string, path = "main.py"): readonly string[] | undefined =>
	bundleProgram({ path, source }, find).program?.modules.flatMap((module) => (module.path === path ? [] : module.path));

test.each([
	["import json, a as b", ["a.py"]],
	["def f():\r\n\ttry: import a\r\n\texcept ImportError: pass", ["a.py"]],
	["import lib.deep.x", ["lib/__init__.py", "lib/deep/x.py"]],
	[
		"from lib.deep import (\n  x as up,  # import a, up\n  y,\n)",
		["lib/__init__.py", "lib/deep/x.py", "lib/deep/y.py"],
	],
	["from lib \\\n  import *", ["lib/__init__.py"]],
	["from lib import Node", ["lib/__init__.py"]],
	['"""\nimport a\n"""\n# import up\nimport quorate', []],
	["if x\nimport a", ["a.py"]],
])("%j reaches its own files and no others", (source, expected) => {
	expect(bundledBy(source)).toEqual(expected);
});

test("imports do not leave the program's folder", () => {
	expect(bundledBy("import a\nfrom .. import up\nfrom .deep import x", "lib/main.py")).toEqual([
		"lib/__init__.py",
		"lib/deep/x.py",
	]);
});

test("a launcher makes another file the main one, which can import from the launcher's folder", () => {
	const { program } = bundleProgram({ path: "start.py", source: launcherSource("3-b/main.py") }, find);
	expect([program?.main, program?.modules.map(({ path }) => path)]).toEqual([
		"3-b/main.py",
		["3-b/main.py", "start.py", "up.py"],
	]);
});

test("a refused file is a problem at its import", () => {
	const { problems } = bundleProgram({ path: "main.py", source: "\nimport a" }, (path) =>
		path === "a.py" ? { refusal: "it is not a regular file" } : undefined,
	);
	expect(problems).toMatchObject([
		{ line: 2, message: "cannot import a.py: it is not a regular file", isRefusal: true },
	]);
});
