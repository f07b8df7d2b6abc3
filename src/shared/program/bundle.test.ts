import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Bundle, bundleProgram, findProblems, formatProgramProblem } from "./bundle.ts";
import type { Program } from "./program.ts";
import { findIn } from "./resolve-import.ts";
import { findPathProblem, programLimits } from "./source-path.ts";

type Sources = { readonly [path: string]: string };

/** The first file is the entry. */
function bundle(sources: Sources): Bundle {
	const [path, source] = Object.entries(sources)[0] as [string, string];
	return bundleProgram({ path, source }, findIn(new Map(Object.entries(sources))));
}

const problemsOf = (sources: Sources): readonly string[] => bundle(sources).problems.map(formatProgramProblem);

/** Evaluates the test's own sources as the sandbox would, and returns the entry's exports. */
function evaluate(sources: Sources): { readonly [name: string]: unknown } {
	expect(problemsOf(sources)).toEqual([]);
	const { entry, modules } = bundle(sources).program as Program;
	const load = (path: string | undefined): { readonly [name: string]: unknown } => {
		const { code, imports } = modules.find((each) => each.path === path) as Program["modules"][number];
		const module = { exports: {} };
		new Function("exports", "require", "module", code)(
			module.exports,
			(specifier: string) => load(imports[specifier]),
			module,
		);
		return module.exports;
	};
	return load(entry);
}

describe("compilation", () => {
	test("TypeScript with enums, ES modules, CommonJS and JSON import each other", () => {
		const exported = evaluate({
			"main.ts": `import type { Node } from "quorate";\nimport { Kind } from "./kind.js";\nimport old from "./lib";\nimport { T } from "./types";\nconst n: T = 1;\nexport default [Kind.B, old.size, n];`,
			"kind.ts": "export enum Kind { A, B }",
			"lib/index.js": 'module.exports = require("../data");',
			"data.json": '{ "size": 3 }',
		});
		expect(exported.default).toEqual([1, 3, 1]);
	});

	test("CommonJS stays sloppy, and an ES module is strict", () => {
		const probe = "(function () { return this === undefined; })()";
		expect(evaluate({ "a.js": `exports.isStrict = ${probe};` }).isStrict).toBe(false);
		expect(evaluate({ "a.ts": `exports.isStrict = ${probe} as boolean;` }).isStrict).toBe(false);
		expect(evaluate({ "a.js": `"use strict"; () => import("fs"); exports.isStrict = ${probe};` }).isStrict).toBe(true);
		expect(evaluate({ "a.js": `export const isStrict = ${probe};` }).isStrict).toBe(true);
	});

	test("every line keeps its number", () => {
		const source = `#!/usr/bin/env node\nimport {\n\ta,\n} from "./a";\ninterface I {\n\tx: 1;\n}\nenum E {\n\tA,\n}\nconst u = import\n.meta.url;\nmarker(a);\n`;
		const code = bundle({ "main.ts": source, "a.ts": "export const a = 1;" }).program?.modules.at(-1)?.code ?? "";
		expect(code.split("\n").findIndex((line) => line.includes("marker"))).toBe(12);
		expect(code).not.toContain("#!");
	});

	test("import.meta and import() work", async () => {
		const { url, loaded } = evaluate({
			"a.mjs": 'export const url = import.meta.url, loaded = import("./b.cjs");',
			"b.cjs": "exports.b = 2;",
		});
		expect(url).toBe("file:///a.mjs");
		expect(await loaded).toMatchObject({ b: 2 });
	});

	test.each(["a.js", "a.ts"])("each variable of an export statement is exported from %s", (path) => {
		const type = path === "a.ts" ? ": number" : "";
		const source = `export const a${type} = (0, 1),\nb = a + 1, { c } = { c: b + 1 }, d = 4;\nexport let e${type}, f = 6, größe = 7;\ne = 5;`;
		expect({ ...evaluate({ [path]: source }) }).toEqual({ a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, größe: 7 });
	});

	test("only the entry may await at the top level", () => {
		const isAsync = (source: string): boolean => bundle({ "a.js": source }).program?.modules[0]?.isAsync === true;
		expect(["await 1;", "for await (const x of y) {}", "if (a) { await b; }"].map(isAsync)).toEqual([true, true, true]);
		const nested = [
			"async function f() { await 1; }",
			"async (x) => await x;",
			"class A { async m() { await 1; } }",
			"a.await; ({ await: 1 });",
			"`await`",
		];
		expect(nested.filter(isAsync)).toEqual([]);
		expect(problemsOf({ "a.js": 'import "./b.js"; start();', "b.js": "\nawait 1;" })).toEqual([
			"b.js:2:1: await outside a function is only possible in the program's main file, a.js",
		]);
	});

	test("a byte-order mark and CRLF do not change the program", () => {
		expect(bundle({ "a.js": "\ufeff#!node\r\nx = `a\r\nb`;\r\n" }).program).toEqual(
			bundle({ "a.js": "#!node\nx = `a\nb`;\n" }).program,
		);
	});
});

describe("imports", () => {
	test("only imported files are included, and bare specifiers are left to the runtime", () => {
		const { program } = bundle({
			"a.js": '// require("./c")\nrequire("node:fs"); require(`./b`); x.require("./c"); "require(\'./c\')";',
			"b.js": 'require("./a.js");',
			"c.js": "",
		});
		expect(program?.modules.map(({ path, imports }) => [path, imports])).toEqual([
			["a.js", { "./b": "b.js" }],
			["b.js", { "./a.js": "a.js" }],
		]);
	});

	test("an entry that consists of one import makes that file the main module", () => {
		const sources = {
			"start.js": "import './a/main';\r\n",
			"a/main.js": 'import "../lib.js";\nawait 1;',
			"lib.js": "",
		};
		expect(bundle(sources).program).toMatchObject({ entry: "start.js", main: "a/main.js" });
		expect(
			findProblems({
				path: "a/main.js",
				source: sources["a/main.js"],
				files: new Map(Object.entries(sources)),
				entry: "start.js",
			}),
		).toEqual([]);
		expect(problemsOf({ ...sources, "start.js": "import './a/main';\nlet x;" })).toEqual([
			expect.stringContaining("await outside a function"),
		]);
	});

	test("TypeScript prefers x.ts to a compiled x.js, and JavaScript does not", () => {
		const others = { "x.js": "exports.is = 'js';", "x.ts": "exports.is = 'ts';" };
		expect(evaluate({ "a.ts": 'export { is } from "./x.js";', ...others }).is).toBe("ts");
		expect(evaluate({ "a.js": 'export { is } from "./x.js";', ...others }).is).toBe("js");
	});

	test.each([
		["../outside.js", "a program can import only files inside its own folder"],
		["../../outside.js", "a program can import only files inside its own folder"],
		["..\\\\outside.js", "a program can import only files inside its own folder"],
		["/outside.js", "a program can import only files inside its own folder"],
		["C:/outside.js", "a program can import only files inside its own folder"],
		["./missing", "file not found"],
		["./clock.js", "its name is src/Clock.js; upper and lower case must match"],
		["./.secret.json", "a program cannot use hidden files or folders"],
		["./week1.key.json", "a program cannot use a key file"],
		["./notes.txt", "a program consists of"],
		["./nul.js", "this file name is not possible on Windows"],
	])("%s is refused", (specifier, reason) => {
		const files = {
			"outside.js": "",
			"src/Clock.js": "",
			"src/.secret.json": "1",
			"src/week1.key.json": "1",
			"src/notes.txt": "",
		};
		const [problem] = problemsOf({ "src/a.js": `\nrequire("${specifier}");`, ...files });
		expect(problem).toMatch(/^src\/a\.js:2:9: cannot import/);
		expect(problem).toContain(reason);
	});

	test("no specifier makes the bundler look outside the program's folder", async () => {
		const segment = fc.constantFrom("..", ".", "", "src", "a", "a.js", "src2", "\\\\..", "...", "a.json");
		const staysInside = (segments: readonly string[]): void =>
			void bundleProgram({ path: "src/main.js", source: `require("./${segments.join("/")}")` }, (path) => {
				expect([path.startsWith("src/"), findPathProblem(path)]).toEqual([true, undefined]);
				return undefined;
			});
		await fc.assert(fc.property(fc.array(segment, { maxLength: 6 }), staysInside), { seed: 1, numRuns: 300 });
	});

	test("a computed name is an error, unless `require` is the program's own function", () => {
		expect(problemsOf({ "a.js": 'x = require("./" + name);' })).toEqual([
			expect.stringMatching(/^a\.js:1:5: the name of an imported file cannot be computed/),
		]);
		expect(problemsOf({ "a.js": "function require(ok) {} require(1 < 2);" })).toEqual([]);
	});
});

describe("problems", () => {
	test.each([
		["a.ts", "const a: number = 1;\nlet b = a a;", 'a.ts:2:11: syntax error: unexpected "a", expected ";"'],
		["a.js", "function f() {\n", "a.js:2:1: syntax error: unexpected end of the file"],
		["a.js", "x = 'abc", "a.js:1:5: syntax error: unterminated string constant"],
		["a.js", "x = “abc”;", "use straight quotation marks"],
		["a.js", "}); leak(); (function () {", 'a.js:1:1: syntax error: unexpected "}"'],
		["a.js", "[".repeat(100_000), "a.js:1:1: the code is nested too deeply"],
		["a.js", `${"(a = ".repeat(60)}1${") => 1".repeat(60)}`, "a.js:1:1: the code is nested too deeply"],
		[
			"a.js",
			Array.from({ length: 201 }, (_, index) => `import "m${index}";`).join(""),
			"a.js:1:1: the file has more than 200 imports",
		],
	])("%s %#", (path, source, expected) => {
		expect(findProblems({ path, source, files: new Map() }).map(formatProgramProblem)).toEqual([
			expect.stringContaining(expected),
		]);
	});

	test("invalid JSON is not quoted", () => {
		expect(problemsOf({ "a.js": 'require("./b.json")', "b.json": '{\n"password" 1}' })).toEqual([
			"b.json:2:12: the file is not valid JSON",
		]);
	});

	test("too many files or characters are refused", () => {
		const chain = Array.from({ length: programLimits.files + 1 }, (_, index) => [
			`m${index}.js`,
			`require("./m${(index + 1) % (programLimits.files + 1)}")`,
		]);
		expect(problemsOf(Object.fromEntries(chain))).toEqual(["m0.js:1:1: the programs have more than 64 files"]);
		expect(problemsOf({ "a.js": " ".repeat(programLimits.chars + 1) })).toEqual([
			"a.js:1:1: the programs have more than 500000 characters",
		]);
	});

	test("any text gives a program or a problem inside the file", async () => {
		const piece = fc.constantFrom(
			...'import export default require await enum class async ( ) { } < > ` ${ " / \\ => . meta x * from "./a" : ; \n'.split(
				" ",
			),
		);
		const isHandled = (pieces: readonly string[], path: string): void => {
			const source = pieces.join(" ");
			const { program, problems } = bundle({ [path]: source });
			expect(program === undefined).toBe(problems.length > 0);
			expect(problems.filter(({ from }) => !(from >= 0 && from <= source.length))).toEqual([]);
		};
		await fc.assert(fc.property(fc.array(piece, { maxLength: 10 }), fc.constantFrom("a.js", "a.ts"), isHandled), {
			seed: 1,
			numRuns: 500,
		});
	});
});
