/**
 * Tells the user of `quorate test` when a program needs real processes, and when it does not. The errors
 * themselves cannot say so: they are events of saved runs, and appear in exercises and labs, which have no `--bin`.
 */

import type { NodeError, RunSummary } from "../../engine/search/run-summary.ts";
import { nullOnError } from "../../shared/errors.ts";
import type { SandboxObstacle } from "../../shared/events/recorded-texts.ts";
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import { isPythonPath, isScriptPath, isWasmPath } from "../../shared/program/source-path.ts";
import { readProgram } from "../programs/program-files.ts";

const missingGlobalPattern = /ReferenceError: '?(\w+)'? is not defined/;
const readsStdinPattern = /\bstdin\b|Sync\(\s*0\b|\bBun\b/;
const pythonApiPattern = /^(from|import) quorate\b|^(async )?def main\(node\b/m;

const otherRuntimes: ReadonlyMap<string, readonly string[]> = new Map([
	["Deno", ["deno", "run"]],
	["Bun", ["bun"]],
]);

const matchesAny = (files: SourceFiles, pattern: RegExp): boolean =>
	[...files.values()].some((source) => pattern.test(source));

const reasons: { readonly [obstacle in SandboxObstacle]: string } = {
	step: "A loop that waits without blocking, such as a select with a default, works only in a real process.",
	work: "If the program needs that much computing, use real processes.",
	memory: "If the program needs that much memory, use real processes.",
	files: "The program asked for a file or a socket, and only a real process has those.",
	signals: "The program waits for a signal, and only a real process can do that.",
	threads: "The program needs threads or other processes, and only a real process has those.",
	environment: "The program needs environment variables, and only a real process has those.",
	packages:
		"The program imports a module that the sandbox lacks. If that is a file in a folder further up, name the folder with --root.",
	node: "The program needs a package or a part of its runtime that the sandbox lacks.",
};

export interface AdvisedProgram {
	/** As the user named it. */
	readonly file: string;
	readonly files: SourceFiles;
	readonly isGo: boolean;
	/** The whole command of this test, with these arguments in place of the program. */
	commandWith(program: readonly string[]): string;
}

/** The sandbox cannot tell a global of another runtime from a misspelt name. */
function lacksGlobal({ error }: NodeError): boolean {
	const name = missingGlobalPattern.exec(error)?.[1] ?? "";
	return otherRuntimes.has(name) || name in globalThis;
}

/** @returns why and how to use real processes after a run that did not pass, or null if they would not help */
export function processAdvice(
	{ file, files, isGo, commandWith }: AdvisedProgram,
	run: Pick<RunSummary, "obstacle" | "errors">,
): string | null {
	const obstacle = run.obstacle ?? (run.errors.some(lacksGlobal) ? "node" : null);
	if (obstacle === null) return null;
	if (isWasmPath(file)) {
		const build = isGo ? "Run: go build -o node-native . &&" : "Build it for this computer as node-native, and run:";
		return `${reasons[obstacle]} ${build} ${commandWith(["--bin", "./node-native"])}`;
	}
	if (isPythonPath(file)) {
		const interpreter = process.platform === "win32" ? "python" : "python3";
		// Python has no select with a default, so its step is simply long.
		const reason = reasons[obstacle === "step" ? "work" : obstacle];
		return matchesAny(files, pythonApiPattern) ? null : `${reason} Run: ${commandWith(["--bin", interpreter, file])}`;
	}
	// A program for Quorate's own API does not speak the protocol of a process.
	if (!matchesAny(files, readsStdinPattern)) return null;
	const runtime = [...otherRuntimes].find(([name]) => matchesAny(files, new RegExp(`\\b${name}\\.`)))?.[1];
	// Node has one thread too, so a loop that never waits would not end there either.
	const reason = reasons[obstacle === "step" ? "work" : obstacle];
	return `${reason} Run: ${commandWith(["--bin", ...(runtime ?? ["node"]), file])}`;
}

/** The sandbox has what programs commonly use of these modules. It lacks most of `fs`, `os`, `crypto` and `stream`. */
const usableModules: readonly string[] = [
	"assert",
	"buffer",
	"console",
	"events",
	"path",
	"perf_hooks",
	"process",
	"quorate",
	"readline",
	"timers",
	"url",
	"util",
];
const bareImportPattern = /\b(?:from|import|require)\s*\(?\s*["'](?:node:)?([^."'][^"'/]*)/g;
const unavailablePattern = /\b(Deno\.|Bun\.|Intl\.|WebAssembly\.|fetch\(|process\.env\b|require\(\s*[^\s"'])/;

/** Whether a file of `--bin` shows no sign of needing more than the sandbox has. In doubt, false. */
export function seemsToFitSandbox(path: string): boolean {
	if (!isScriptPath(path)) return false;
	const program = nullOnError(() => readProgram(path));
	if (program === null) return false;
	return [...program.files.values()].every(
		(source) =>
			!unavailablePattern.test(source) &&
			[...source.matchAll(bareImportPattern)].every(([, name = ""]) => usableModules.includes(name)),
	);
}
