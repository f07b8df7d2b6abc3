/** Reads a WebAssembly module from disk, and explains files that were built for something else. */

import { closeSync, openSync, readSync, statSync } from "node:fs";
import { basename } from "node:path";
import { LRUCache } from "lru-cache";
import { unpackAttachment } from "../../shared/lab/attachment-files.ts";
import {
	adviseOnProgram,
	goBuildCommand,
	type UnsupportedProgramAdvice,
} from "../../shared/program/other-languages.ts";
import type { Refusal } from "../../shared/program/resolve-import.ts";
import { isAttachmentPath, isWasmPath, programLimits, wasmBytesMax } from "../../shared/program/source-path.ts";
import { parseWasmText, toWasmText } from "../../shared/program/wasm-text.ts";
import { encodeSource } from "../../shared/text/python-encoding.ts";
import { sha256Hex } from "../files/hash.ts";
import { readBytes } from "../files/text-file.ts";
import { packModule, unpackModule } from "../sandbox/packed-module.ts";
import { findModuleProblem } from "../sandbox/wasm/check-module.ts";

const magicBytes = 4;
const wasmMagic = "0061736d";
/** ELF, Mach-O (thin and universal) and Windows. */
const nativeMagicPattern = /^(7f454c46|c[ef]faedfe|cafebabe|4d5a)/;

const nativeAdvice: UnsupportedProgramAdvice = {
	sandbox: `it is a native executable, but the sandbox needs a WebAssembly module. In Go, run ${goBuildCommand} and use node.wasm`,
	process:
		"For a Maelstrom workload, quorate test --bin on the installed Quorate's command line runs this file as a real process",
};

/** The first bytes of a regular file, in hexadecimal; empty for anything else. */
function readMagic(path: string): string {
	let descriptor: number | undefined;
	try {
		if (!statSync(path).isFile()) return "";
		descriptor = openSync(path, "r");
		const bytes = Buffer.alloc(magicBytes);
		return bytes.toString("hex", 0, readSync(descriptor, bytes));
	} catch {
		return ""; // the file's name still gives an explanation
	} finally {
		if (descriptor !== undefined) closeSync(descriptor);
	}
}

/** How to run a file whose name is not that of a program. */
export function adviseOnFile(path: string): UnsupportedProgramAdvice {
	const magic = readMagic(path);
	if (magic === wasmMagic)
		return { sandbox: `the name of a WebAssembly module must end in .wasm; rename ${basename(path)}`, process: "" };
	return nativeMagicPattern.test(magic) ? nativeAdvice : adviseOnProgram(path);
}

/** By hash. The library and the editor read a lab again and again, and checking takes far longer than hashing. */
const checkedModules = new LRUCache<string, string | Refusal>({
	max: 100,
	maxSize: 2 * programLimits.wasmChars,
	sizeCalculation: (result) => (typeof result === "string" ? result : result.refusal).length,
});

function checkAndPack(bytes: Uint8Array): string | Refusal {
	const problem = findModuleProblem(bytes);
	if (problem === undefined) return toWasmText(packModule(bytes));
	const { message, advice } = problem;
	// A refusal continues a sentence.
	return { refusal: `${message.charAt(0).toLowerCase()}${message.slice(1)} ${advice}` };
}

/**
 * @returns the module's text among a lab's files
 * @throws QuorateError as `readBytes` does
 */
export function readWasmFile(path: string, fileName: string): string | Refusal {
	const bytes = readBytes(path, { fileName, bytesMax: wasmBytesMax });
	const sha256 = sha256Hex(bytes);
	const result = checkedModules.get(sha256) ?? checkAndPack(bytes);
	checkedModules.set(sha256, result);
	return result;
}

/** The content of a lab's file on disk. @throws QuorateError `lab-invalid` for a damaged module */
export function programFileBytes({ path, text }: { readonly path: string; readonly text: string }): Uint8Array {
	if (isAttachmentPath(path)) return unpackAttachment(parseWasmText(text));
	return isWasmPath(path) ? unpackModule(parseWasmText(text)) : encodeSource(text, path);
}
