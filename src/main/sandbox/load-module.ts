/** Instruments and compiles each WebAssembly program once for this thread, which takes about a second for Go. */
import type { PackedModule } from "../../shared/program/program.ts";
import { unpackModule } from "./packed-module.ts";
import { instrumentModule } from "./wasm/instrument-module.ts";
import { type CompiledModule, webAssembly } from "./wasm/web-assembly.ts";

export interface LoadedModule {
	readonly module: CompiledModule;
	readonly initialMemoryBytes: number;
}

const cachedMax = 8;
/** By hash, most recently used last. */
const cache = new Map<string, LoadedModule>();

function compile(packed: PackedModule): LoadedModule {
	const { bytes, initialMemoryBytes } = instrumentModule(unpackModule(packed));
	return { module: new webAssembly.Module(bytes), initialMemoryBytes };
}

/** @throws QuorateError `lab-invalid` if the module is damaged or unsupported */
export function loadModule(packed: PackedModule): LoadedModule {
	const compiled = cache.get(packed.sha256) ?? compile(packed);
	cache.delete(packed.sha256);
	cache.set(packed.sha256, compiled);
	for (const hash of [...cache.keys()].slice(0, -cachedMax)) cache.delete(hash);
	return compiled;
}
