import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";
import { buildImportGraph } from "./import-graph.ts";
import { checkImportRules, describeViolation, entryPoints, type Manifest } from "./import-rules.ts";
import { parseImports } from "./imports.ts";
import { findMisplacedFiles } from "./levels.ts";

const manifest: Manifest = {
	dependencies: { zod: "1", "better-sqlite3": "1", react: "1", "@noble/hashes": "1" },
	devDependencies: { vitest: "1", electron: "1" },
};

/** Formatted rule violations of an in-memory file tree. */
function findViolations(files: Readonly<Record<string, string>>): string[] {
	return checkImportRules(buildImportGraph(new Map(Object.entries(files))), manifest).map(describeViolation);
}

describe("the project's import graph", () => {
	const tree = readTree(rootDirectory, ["src", "test", "scripts"], [".ts", ".tsx", ".mjs"]);
	const assets = new Set(
		readTree(
			rootDirectory,
			["src", "docs", "resources/programs"],
			[".css", ".svg", ".md", ".cjs", ".d.ts", ".pyi"],
		).keys(),
	);
	const graph = buildImportGraph(tree, assets);

	test("obeys every import rule", () => {
		const projectManifest = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8")) as Manifest;
		expect(checkImportRules(graph, projectManifest).map(describeViolation)).toEqual([]);
	});

	test("has every module in its place", () => {
		expect(findMisplacedFiles(graph)).toEqual([]);
	});

	test("has no cycle among the services' folders", () => {
		const folderOf = (path: string): string | undefined => /^src\/os\/([^/]+)\//.exec(path)?.[1];
		const imported = new Map<string, Set<string>>();
		for (const path of graph.files.filter((file) => !isTestFile(file))) {
			const folder = folderOf(path);
			if (folder === undefined) continue;
			const targets = (graph.edgesOf.get(path) ?? []).map(({ to }) => to.kind === "file" && folderOf(to.path));
			const others = targets.filter((target) => typeof target === "string").filter((target) => target !== folder);
			imported.set(folder, new Set([...(imported.get(folder) ?? []), ...others]));
		}
		const importsItself = (folder: string): boolean => {
			const reached = new Set(imported.get(folder));
			for (const other of reached) for (const next of imported.get(other) ?? []) reached.add(next);
			return reached.has(folder);
		};
		expect(imported.get("store")).toContain("raft");
		expect([...imported.keys()].filter(importsItself)).toEqual([]);
	});

	test("contains imports from every layer", () => {
		for (const layer of [
			"src/shared/",
			"src/core/",
			"src/main/",
			"src/preload/",
			"src/renderer/",
			"test/",
			"scripts/",
		]) {
			const edges = graph.files
				.filter((path) => path.startsWith(layer))
				.flatMap((path) => graph.edgesOf.get(path) ?? []);
			expect(edges.length, layer).toBeGreaterThan(0);
		}
		expect(entryPoints.filter((entry) => tree.has(entry)).length).toBeGreaterThan(2);
	});
});

describe("the import rules", () => {
	test("accept a valid tree", () => {
		expect(
			findViolations({
				"src/shared/units.ts": `import { z } from "zod"; export const unit = z;`,
				"src/core/node-api.ts": `import type { unit } from "../shared/units.ts";`,
				"src/core/kernel.ts": `import "./node-api.ts"; import { sha256 } from "@noble/hashes/sha2.js";`,
				"src/os/echo/echo.ts": `import type { Api } from "../../core/node-api.ts"; import "../../shared/units.ts";`,
				"src/main/cli.ts": `import "../core/kernel.ts"; import "../os/echo/echo.ts"; import "node:fs"; import "./threads/host.ts"; import "./database/database.ts";`,
				"src/main/threads/host.ts": `import { Worker } from "node:worker_threads";`,
				"src/main/database/database.ts": `import Database from "better-sqlite3";`,
				"src/main/electron.ts": `import { app } from "electron";`,
				"src/preload/index.ts": `import { contextBridge } from "electron";`,
				"src/renderer/main.tsx": `import "react"; import "../shared/units.ts";`,
				"src/core/kernel.test.ts": `import { test } from "vitest"; import "../main/cli.ts"; import "node:fs";`,
			}),
		).toEqual([]);
	});

	const forbidden: readonly [claim: string, path: string, text: string, expectedMessage: RegExp][] = [
		[
			"shared may import no other layer",
			"src/shared/a.ts",
			`import "../core/kernel.ts";`,
			/src\/shared may import nothing outside itself/,
		],
		[
			"core may not import a service",
			"src/core/a.ts",
			`import "../os/echo.ts";`,
			/src\/core may import only src\/shared/,
		],
		["core may not import main", "src/core/a.ts", `export * from "../main/cli.ts";`, /imports src\/main\/cli\.ts/],
		[
			"a type-only import counts",
			"src/core/a.ts",
			`import type { Echo } from "../os/echo.ts";`,
			/imports src\/os\/echo\.ts/,
		],
		[
			"an inline import type counts",
			"src/core/a.ts",
			`export type Echo = import("../os/echo.ts").Echo;`,
			/imports src\/os\/echo\.ts/,
		],
		[
			"a dynamic import counts",
			"src/core/a.ts",
			`export const echo = import("../os/echo.ts");`,
			/imports src\/os\/echo\.ts/,
		],
		[
			"os may import only the node API from core",
			"src/os/a.ts",
			`import "../core/kernel.ts";`,
			/only src\/shared and src\/core\/node-api\.ts/,
		],
		[
			"the renderer may not import the kernel",
			"src/renderer/a.tsx",
			`import "../core/kernel.ts";`,
			/src\/renderer may import only src\/contract and src\/teaching and src\/lab-editor and src\/drawing/,
		],
		["main may not import the renderer", "src/main/a.ts", `import "../renderer/main.tsx";`, /other processes/],
		[
			"a folder may not import its own level",
			"src/renderer/features/marking/a.ts",
			`import "../lessons/Stage.tsx";`,
			/lessons is on the same level as/,
		],
		[
			"a view may not import the lesson page",
			"src/renderer/views/raft/a.ts",
			`import "../../features/lessons/Stage.tsx";`,
			/lessons is above src\/renderer\/views/,
		],
		[
			"a feature's state may not import its components",
			"src/renderer/features/lessons/state/a.ts",
			`import "../Stage.tsx";`,
			/lessons is above src\/renderer\/features\/lessons\/state/,
		],
		["shared has levels too", "src/shared/text/a.ts", `import "../units.ts";`, /units\.ts is above src\/shared\/text/],
		[
			"a folder may not import an entry point",
			"src/main/cli/a.ts",
			`import "../cli.ts";`,
			/cli\.ts is above src\/main\/cli;/,
		],
		[
			"a pure layer may not import Node built-ins",
			"src/core/a.ts",
			`import { readFileSync } from "node:fs";`,
			/must not use Node built-ins/,
		],
		[
			"built-ins are detected without the node: prefix",
			"src/shared/a.ts",
			`import { readFileSync } from "fs";`,
			/must not use Node built-ins/,
		],
		["a pure layer may use only allowlisted packages", "src/core/a.ts", `import "react";`, /may use only the packages/],
		[
			"only database.ts may import SQLite",
			"src/main/session-store/reader.ts",
			`import "better-sqlite3";`,
			/wraps all SQLite access/,
		],
		[
			"only thread code may import worker_threads",
			"src/main/cli.ts",
			`import "node:worker_threads";`,
			/results cannot depend on it/,
		],
		[
			"only the desktop host may import Electron",
			"src/main/session-store/reader.ts",
			`import type { App } from "electron";`,
			/runs without Electron/,
		],
		["packages must be declared", "src/main/a.ts", `import "left-pad/lib";`, /package\.json does not declare it/],
		[
			"packages must be declared for tests too",
			"src/main/a.test.ts",
			`import "left-pad";`,
			/package\.json does not declare it/,
		],
		[
			"production code may not import devDependencies",
			"src/main/a.ts",
			`import "vitest";`,
			/may import a devDependency only if/,
		],
		["a module may not import a test", "src/main/a.ts", `import "./cli.test.ts";`, /must not depend on tests/],
		["a script may not import a test", "scripts/a.ts", `import "../src/main/cli.test.ts";`, /must not depend on tests/],
		[
			"a missing file is reported",
			"src/main/a.ts",
			`import "./nowhere.ts";`,
			/src\/main\/nowhere\.ts, which does not exist/,
		],
		[
			"specifiers must be literals",
			"src/main/a.ts",
			`export const load = (name: string) => import(name);`,
			/statically analysable/,
		],
	];
	test.each(forbidden)("%s", (_claim, path, text, expectedMessage) => {
		const otherFiles = {
			"src/shared/units.ts": "",
			"src/core/kernel.ts": "",
			"src/os/echo.ts": "",
			"src/main/cli.ts": "",
			"src/main/cli.test.ts": "",
			"src/renderer/main.tsx": "",
			"src/renderer/features/lessons/Stage.tsx": "",
		};
		const violations = findViolations({ ...otherFiles, [path]: text });
		expect(violations).toHaveLength(1);
		expect(violations[0]).toMatch(expectedMessage);
		expect(violations[0]).toContain(`${path}:1 `);
	});

	test("report the import chain from the entry point to the offending module", () => {
		const [violation] = findViolations({
			"src/main/cli.ts": `import "./run.ts";`,
			"src/main/run.ts": `\nimport "../core/kernel.ts";`,
			"src/core/kernel.ts": `import type { Clock } from "./clock.ts";`,
			"src/core/clock.ts": `\n\nimport "node:os";`,
		});
		expect(violation).toBe(
			[
				"src/core/clock.ts:3 imports node:os",
				"    because  src/core must not use Node built-ins",
				"    chain    src/main/cli.ts",
				"          -> src/main/run.ts",
				"          -> src/core/kernel.ts",
				"          -> src/core/clock.ts",
				"          -> node:os",
			].join("\n"),
		);
	});

	test("report an import from a higher level of the same layer", () => {
		const files = {
			"src/main/run/options.ts": "",
			"src/main/threads/pool.ts": `import type { Options } from "../run/options.ts";`,
		};
		expect(findViolations(files)).toEqual([
			[
				"src/main/threads/pool.ts:1 imports src/main/run/options.ts",
				"    because  src/main/run is above src/main/threads; a folder may import only from lower levels, so that folders cannot form a cycle",
				"    chain    src/main/threads/pool.ts",
				"          -> src/main/run/options.ts",
			].join("\n"),
		]);
	});

	test("accept imports within a folder and from lower levels", () => {
		expect(
			findViolations({
				"src/renderer/main.tsx": `import "./App.tsx";`,
				"src/renderer/App.tsx": `import "./views/raft/model.ts";`,
				"src/renderer/views/raft/model.ts": `import "../view.ts"; import "../../strings.ts";`,
				"src/renderer/views/view.ts": "",
				"src/renderer/strings.ts": "",
			}),
		).toEqual([]);
	});

	test.each([
		"src/main/other/a.ts",
		"src/main/lab-service/a.ts",
		"src/shared/a.ts",
		"src/renderer/features/other/a.ts",
	])("report that %s has no level", (path) => {
		expect(findMisplacedFiles(buildImportGraph(new Map([[path, ""]])))).toEqual([
			expect.stringContaining(`${path} has no level`),
		]);
	});

	test("report a general module until a second feature uses it", () => {
		const files = new Map([
			["src/renderer/state/votes.ts", ""],
			["src/renderer/features/lessons/a.ts", `import "../../state/votes.ts";`],
		]);
		expect(findMisplacedFiles(buildImportGraph(files))).toEqual([
			expect.stringContaining("used only by src/renderer/features/lessons"),
		]);
		files.set("src/renderer/features/marking/a.ts", `import "../../state/votes.ts";`);
		expect(findMisplacedFiles(buildImportGraph(files))).toEqual([]);
	});

	test("detect forbidden transitive loads, ignoring type-only imports", () => {
		const files = {
			"src/main/simulation/cluster-thread.ts": `import "./wire.ts";`,
			"src/main/simulation/wire.ts": `import { open } from "../database/database.ts";`,
			"src/main/database/database.ts": `import Database from "better-sqlite3";`,
		};
		expect(findViolations(files)).toEqual([
			expect.stringMatching(
				/cluster-thread\.ts transitively loads better-sqlite3.*wire\.ts.*database\.ts.*-> better-sqlite3/s,
			),
		]);
		expect(
			findViolations({
				...files,
				"src/main/simulation/wire.ts": `import type { open } from "../database/database.ts";`,
			}),
		).toEqual([]);
	});

	test("report a cycle once, even if it includes type-only imports", () => {
		const violations = findViolations({
			"src/core/a.ts": `import type { B } from "./b.ts";`,
			"src/core/b.ts": `import { c } from "./c.ts";`,
			"src/core/c.ts": `export * from "./a.ts";`,
			"src/core/aside.ts": `import "./a.ts";`,
		});
		expect(violations).toHaveLength(1);
		expect(violations[0]).toMatch(/is part of an import cycle.*a\.ts.*b\.ts.*c\.ts.*a\.ts/s);
	});
});

describe("import parsing", () => {
	test("finds every import form with its line, and marks type-only imports", () => {
		const text = [
			`import type { A } from "./a.ts";`,
			`import { type B, type C } from "./b.ts";`,
			`import { type D, e } from "./d.ts";`,
			`export { f } from "./f.ts";`,
			`export type { G } from "./g.ts";`,
			"const h = import(`./h.ts`);",
			`type I = import("./i.ts").I;`,
			`const j = require("./j.cjs");`,
			`import "./k.css";`,
			`// import "./comment.ts"`,
			`const text = 'import "./text.ts"';`,
		].join("\n");
		expect(parseImports("module.ts", text)).toMatchObject([
			{ specifier: "./a.ts", line: 1, typeOnly: true },
			{ specifier: "./b.ts", line: 2, typeOnly: true },
			{ specifier: "./d.ts", line: 3, typeOnly: false },
			{ specifier: "./f.ts", line: 4, typeOnly: false },
			{ specifier: "./g.ts", line: 5, typeOnly: true },
			{ specifier: "./h.ts", line: 6, typeOnly: false },
			{ specifier: "./i.ts", line: 7, typeOnly: true },
			{ specifier: "./j.cjs", line: 8, typeOnly: false },
			{ specifier: "./k.css", line: 9, typeOnly: false },
		]);
	});

	test("throws with the file name on a syntax error", () => {
		expect(() => parseImports("broken.ts", "import {")).toThrow(/broken\.ts does not parse/);
	});
});
