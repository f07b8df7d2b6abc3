/**
 * Tells the user of `quorate test` when a program needs real processes, and when it does not. The errors
 * themselves cannot say so: they are events of saved runs, and appear in exercises and labs, which have no `--bin`.
 */
import { QuorateError } from "../../shared/errors.ts";
import { parseSandboxLimit, type SandboxLimit } from "../../shared/events/recorded-texts.ts";
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import { isScriptPath, isTypeScriptPath, isWasmPath } from "../../shared/program/source-path.ts";
import { joinShellWords } from "../../shared/text/shell-words.ts";
import { readProgram } from "../run/program-files.ts";

const missingGlobalPattern = /ReferenceError: '?(\w+)'? is not defined/;
const readsStdinPattern = /\bstdin\b|Sync\(\s*0\b|\bBun\b/;

const otherRuntimes: ReadonlyMap<string, readonly string[]> = new Map([
	["Deno", ["deno", "run"]],
	["Bun", ["bun"]],
]);

const matchesAny = (files: SourceFiles, pattern: RegExp): boolean =>
	[...files.values()].some((source) => pattern.test(source));

function nativeBuildAdvice(limit: SandboxLimit | null): string | null {
	const advice = "Build the program for this computer, and give that file to --bin.";
	if (limit === "moduleWork") return `If the program needs that much computing, use real processes. ${advice}`;
	return limit === "moduleFeature" ? `Real processes do not have this limit. ${advice}` : null;
}

/**
 * @param file the program as the user named it
 * @param error why a node stopped in a test with a workload
 * @returns a sentence, or null if a real process would not help
 */
export function processAdvice({ file, files }: { file: string; files: SourceFiles }, error: string): string | null {
	const limit = parseSandboxLimit(error);
	if (isWasmPath(file)) return nativeBuildAdvice(limit);
	// A program for Quorate's own API does not speak the protocol of a process.
	if (!isScriptPath(file) || !matchesAny(files, readsStdinPattern)) return null;
	const missingGlobal = missingGlobalPattern.exec(error)?.[1] ?? "";
	const isRefusal = limit === "scriptFeature" || otherRuntimes.has(missingGlobal) || missingGlobal in globalThis;
	if (!isRefusal) return null;
	const runtime = [...otherRuntimes].find(([name]) => matchesAny(files, new RegExp(`\\b${name}\\.`)))?.[1];
	const command = joinShellWords(["--bin", ...(runtime ?? ["node"]), file]);
	const condition = runtime === undefined && isTypeScriptPath(file) ? " (TypeScript needs Node 22.18 or later)" : "";
	return `Real processes do not have this limit. In place of the file, give ${command}${condition}`;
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
	try {
		return [...readProgram(path).files.values()].every(
			(source) =>
				!unavailablePattern.test(source) &&
				[...source.matchAll(bareImportPattern)].every(([, name = ""]) => usableModules.includes(name)),
		);
	} catch (error) {
		if (error instanceof QuorateError) return false;
		throw error;
	}
}
