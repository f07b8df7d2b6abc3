/** Names the program's function that was running when it reached a limit, from the module's name section. */
import { ModuleRefusal } from "../wasm/module-problem.ts";
import { Reader } from "../wasm/wasm-binary.ts";
import type { CompiledModule } from "../wasm/web-assembly.ts";

declare const WebAssembly: { readonly Module: { customSections(module: CompiledModule, name: string): ArrayBuffer[] } };

/** The thread's `Error.stackTraceLimit` must exceed this by the host's own frames. */
export const searchedFramesMax = 32;
const functionNamesId = 1;
const nameLengthMax = 100;

/** Go's package main, or a Rust path outside the standard library. */
const ownFunction = /^(?:main\.[\w.]+|(?!(?:std|core|alloc|dlmalloc|__rustc)::)\w+(?:::\w+)+)$/;

/** Turns Rust's `_ZN4node4deep17h3daaa86c2fe128e0E` into `node::deep`. Some linkers have done half of that. */
function demangle(name: string): string {
	if (!name.startsWith("_ZN")) return name.replace(/::h[\da-f]{16}$/, "");
	const parts: string[] = [];
	for (let rest = name.slice("_ZN".length); /^[1-9]/.test(rest); ) {
		const length = Number.parseInt(rest, 10);
		const start = String(length).length;
		parts.push(rest.slice(start, start + length));
		rest = rest.slice(start + length);
	}
	return parts.slice(0, -1).join("::");
}

/** A name section is optional, and nothing has validated it. */
function readFunctionNames(module: CompiledModule): ReadonlyMap<number, string> {
	const [section = new ArrayBuffer(0)] = WebAssembly.Module.customSections(module, "name");
	const subsections = new Reader(new Uint8Array(section));
	try {
		while (!subsections.isAtEnd) {
			const id = subsections.byte();
			const reader = new Reader(subsections.sized());
			if (id === functionNamesId) return new Map(reader.vector(() => [reader.unsigned(), reader.name()] as const));
		}
	} catch (error) {
		if (!(error instanceof ModuleRefusal)) throw error;
	}
	return new Map();
}

/** Only the functions' indexes are taken from `stack`, because the rest of its text differs between versions of V8. */
export function findStoppedFunction(module: CompiledModule, stack: string): string | null {
	const names = readFunctionNames(module);
	const frames = [...stack.matchAll(/wasm-function\[(\d+)\]:0x[\da-f]+\)?$/gm)].slice(0, searchedFramesMax);
	for (const [, index] of frames) {
		const name = names.get(Number(index)) ?? "";
		const shortName = name.length <= nameLengthMax ? demangle(name) : "";
		if (ownFunction.test(shortName)) return shortName;
	}
	return null;
}
