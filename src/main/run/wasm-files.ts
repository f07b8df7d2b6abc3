/** Reads a WebAssembly module from disk, and explains files that were built for something else. */
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { basename } from "node:path";
import { LRUCache } from "lru-cache";
import { describeUnsupportedProgram, goBuildCommand } from "../../shared/program/other-languages.ts";
import type { Refusal } from "../../shared/program/resolve-import.ts";
import { programLimits, wasmBytesMax } from "../../shared/program/source-path.ts";
import { toWasmText } from "../../shared/program/wasm-text.ts";
import { sha256Hex } from "../files/hash.ts";
import { readBytes } from "../files/text-file.ts";
import { packModule } from "../sandbox/packed-module.ts";

const magicBytes = 4;
const wasmMagic = "0061736d";
/** ELF, Mach-O (thin and universal) and Windows. */
const nativeMagicPattern = /^(7f454c46|c[ef]faedfe|cafebabe|4d5a)/;

const nativeProblem =
	"it is a native executable, which the sandbox cannot run. Run it as a real process with quorate test --bin, " +
	`or build it as WebAssembly; in Go: ${goBuildCommand}`;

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
export function explainUnsupportedFile(path: string): string {
	const magic = readMagic(path);
	if (magic === wasmMagic) return `the name of a WebAssembly module must end in .wasm; rename ${basename(path)}`;
	return nativeMagicPattern.test(magic) ? nativeProblem : describeUnsupportedProgram(path);
}

/** By hash. The library and the editor read a lab again and again, and packing takes far longer than hashing. */
const wasmTexts = new LRUCache<string, string>({
	maxSize: 2 * programLimits.wasmChars,
	sizeCalculation: (text) => text.length,
});

/**
 * @returns the module's text among a lab's files
 * @throws QuorateError as `readBytes` does
 */
export function readWasmFile(path: string, fileName: string): string | Refusal {
	if (nativeMagicPattern.test(readMagic(path))) return { refusal: nativeProblem };
	const bytes = readBytes(path, { fileName, bytesMax: wasmBytesMax });
	const sha256 = sha256Hex(bytes);
	const cached = wasmTexts.get(sha256);
	if (cached !== undefined) return cached;
	const text = toWasmText(packModule(bytes));
	wasmTexts.set(sha256, text);
	return text;
}
