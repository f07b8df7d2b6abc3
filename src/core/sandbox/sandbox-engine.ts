/**
 * The host's side of the sandbox. `core` cannot load WebAssembly, so each thread's entry point installs an engine (src/main/sandbox).
 * An engine caches compiled code and memory for all kernels of its thread, and has no other state.
 */
import { assert } from "../../shared/errors.ts";
import type { Sandbox, SandboxScript } from "./sandbox-api.ts";

export interface OpenSandbox extends Sandbox {
	/** Releases the sandbox's memory. */
	close(): void;
}

export interface SandboxOptions {
	/** How many sandboxes share the lab's memory limit. */
	readonly sandboxCount: number;
	/** Simulation time, for the limit on work. */
	readonly nowUs: () => number;
}

export interface SandboxEngine {
	open(scripts: readonly SandboxScript[], options: SandboxOptions): OpenSandbox;
}

let createEngine: (() => SandboxEngine) | null = null;
let engine: SandboxEngine | null = null;

/** `create` is called when the first sandbox is opened. A thread keeps the first engine that it has created. */
export function installSandboxEngine(create: () => SandboxEngine): void {
	createEngine = create;
}

export function sandboxEngine(): SandboxEngine {
	assert(createEngine !== null, "this thread's entry point installs a sandbox engine");
	engine ??= createEngine();
	return engine;
}
