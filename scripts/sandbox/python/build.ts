/**
 * Builds the Python interpreter from the package `pyodide`, and caches it. Input and output are both pinned: marks
 * depend on every byte, so a computer that builds other bytes must fail. After a change to this folder or to the
 * instrumenter, `node scripts/sandbox/python/build.ts` builds again and prints the new hash.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { interpreterHash, pythonFileNames } from "../../../src/main/sandbox/python/python-engine.ts";
import { rootDirectory } from "../../build-state.mjs";
import { buildInterpreter } from "./boot.ts";

const inputHashes = {
	"pyodide.asm.wasm": "e14d49ceca9b4a0e274ea918f3a898de2d3880b6e5573a6cfe1a2267ecc70329",
	"python_stdlib.zip": "2bd3394a145bfbbe5bbc9d9d6ab9136abbb986c6fef6c142b3a2962227aa5c28",
} as const;

const folderOf = (hash: string): string => join(rootDirectory, "node_modules", ".cache", "quorate-python", hash);
const hashOf = (parts: readonly Uint8Array[]): string =>
	createHash("sha256").update(Buffer.concat(parts)).digest("hex");

function readInput(name: keyof typeof inputHashes): Uint8Array {
	const bytes = readFileSync(createRequire(import.meta.url).resolve(`pyodide/${name}`));
	if (hashOf([bytes]) !== inputHashes[name]) throw new Error(`pyodide/${name} is not the pinned file. Type: npm ci`);
	return bytes;
}

/** For a file that depends on the pinned interpreter. */
export const cachePathOf = (fileName: string): string => join(folderOf(interpreterHash), fileName);

/** Several processes may build at once, and none may read a partial file. */
export function writeIntoCache(path: string, bytes: Uint8Array): void {
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(`${path}.${process.pid}`, bytes);
	renameSync(`${path}.${process.pid}`, path);
}

/** @returns the output's hash */
function buildIntoCache(): string {
	const built = buildInterpreter(readInput("pyodide.asm.wasm"), readInput("python_stdlib.zip"));
	const hash = hashOf([built.module, built.library, built.image]);
	for (const part of ["module", "library", "image"] as const)
		writeIntoCache(join(folderOf(hash), pythonFileNames[part]), built[part]);
	return hash;
}

/** Takes some seconds if the cache is empty. */
export function readPythonFile(fileName: string): Uint8Array {
	const path = cachePathOf(fileName);
	const hash = existsSync(path) ? interpreterHash : buildIntoCache();
	if (hash !== interpreterHash)
		throw new Error(`The Python interpreter was built with the hash ${hash}, not the pinned one`);
	return readFileSync(path);
}

if (process.argv[1] === import.meta.filename) process.stdout.write(`${buildIntoCache()}\n`);
