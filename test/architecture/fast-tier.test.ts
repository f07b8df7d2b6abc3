/**
 * The fast tier uses no browser, child process or wall clock, so that it is quick and its results do not depend on the
 * computer's load. A test that needs one belongs in a `*.gate.test.ts` or `*.slow.test.ts` file.
 */
import { expect, test } from "vitest";
import { importsOf, listTestFiles, readTestTree, tierOf } from "../tiers/test-files.ts";
import type { FileTree } from "./files.ts";
import { parseModule, visit } from "./imports.ts";

type Need = "browser" | "child process" | "wall clock" | "retry";

/** The only tests of the fast tier that need any of these. */
const exceptions: { readonly [path: string]: readonly Need[] } = {
	"src/main/teaching/course/scorm-package.test.ts": ["child process"], // xmllint, only on request
	"src/main/programs/program-files.test.ts": ["child process"], // mkfifo
	"src/main/session-store/copy.test.ts": ["child process"], // file locks belong to a process
	"test/hosts/cli/process.test.ts": ["child process"],
	"test/browser/e2e/main-path.test.ts": ["browser", "child process", "wall clock"],
	"test/hosts/exports/lessons.test.ts": ["child process"], // validators, only on request
	"src/renderer/features/run/export/png-text.test.ts": ["child process"], // pngcheck, if installed
};

const packageNeeds: { readonly [specifier: string]: Need } = {
	"node:child_process": "child process",
	"node:timers/promises": "wall clock",
	"playwright-core": "browser",
};

const clockCall = /\b(setTimeout|setInterval|Date\.now|performance\.now)\(/;
const callsClock = new RegExp(`^${clockCall.source}`);

/** Looks at the syntax, because the programs in tests' strings have a simulated clock. */
function readsClock(path: string, text: string): boolean {
	if (/\b(expect\.poll|vi\.waitFor|vi\.waitUntil|shouldAdvanceTime)\b/.test(text)) return true;
	if (!clockCall.test(text) || text.includes("vi.useFakeTimers(")) return false;
	let isFound = false;
	visit(parseModule(path, text).program, ({ type, start }) => {
		if (type === "CallExpression" && callsClock.test(text.slice(start, start + 20))) isFound = true;
	});
	return isFound;
}

/** A run on a real thread is paced by the wall clock unless its speed is "max". */
function pacesRun(text: string): boolean {
	return (/"runs\.\w+"|RunObserver\(/.test(text) && /\bspeed: \d/.test(text)) || /"--(speed|watchdog)",/.test(text);
}

function ownNeeds(path: string, text: string): readonly Need[] {
	const needs = importsOf(text).flatMap((specifier) => packageNeeds[specifier] ?? []);
	if (readsClock(path, text) || pacesRun(text)) needs.push("wall clock");
	if (/\b(test|it|describe)\b.*\{ retry: /.test(text)) needs.push("retry");
	return needs;
}

/** @returns the needs of each fast test and of the helpers that it imports, for the tests that have any */
function findNeeds(tree: FileTree): { readonly [path: string]: readonly Need[] } {
	const needsByFile = new Map([...tree].map(([path, text]) => [path, ownNeeds(path, text)]));
	const entries = listTestFiles(tree).map(({ path, loads }) => {
		const needs = new Set([...loads].flatMap((file) => needsByFile.get(file) ?? []));
		return [path, [...needs].sort()] as const;
	});
	return Object.fromEntries(entries.filter(([, needs]) => needs.length > 0));
}

test("only the listed tests of the fast tier need a browser, a child process or the wall clock", () => {
	const files = [...readTestTree()].filter(
		([path]) => tierOf(path) === "fast" && path !== "test/architecture/fast-tier.test.ts",
	);
	expect(findNeeds(new Map(files))).toEqual(exceptions);
});

test.each<[text: string, needs: readonly Need[] | undefined]>([
	['import { start } from "./helper.ts";', ["child process"]],
	['import type { Started } from "./helper.ts";', undefined],
	["await new Promise((resolve) => setTimeout(resolve, 5));", ["wall clock"]],
	["runProgram('setTimeout(stop, 5)');", undefined],
	["vi.useFakeTimers(); setTimeout(stop, 5);", undefined],
	['client.call("runs.start", { speed: 1 });', ["wall clock"]],
	['test("passes", { retry: 2 }, check);', ["retry"]],
])("the needs of %s are %j", (text, needs) => {
	const tree = new Map([
		["test/a.test.ts", text],
		["test/helper.ts", 'import { spawn } from "node:child_process";'],
	]);
	expect(findNeeds(tree)["test/a.test.ts"]).toEqual(needs);
});
