/**
 * The host's side of the sandbox. `core` cannot load WebAssembly, so each thread's entry point installs an engine
 * (src/main/sandbox). An engine caches compiled code and memory for all kernels of its thread, and has no other state.
 */
import { assert, QuorateError } from "../../shared/errors.ts";
import type { PackedModule } from "../../shared/program/program.ts";
import { isPythonPath } from "../../shared/program/source-path.ts";
import type { ProcessSandbox } from "./process-api.ts";
import type { Sandbox, SandboxScript } from "./sandbox-api.ts";

export interface OpenSandbox extends Sandbox {
	/** Releases the sandbox's memory. */
	close(): void;
	/**
	 * Python only: a second sandbox in the same state, in which `module` has run. Null if the program blocks or has stopped.
	 */
	copy?(module: SandboxScript): OpenSandbox | null;
}

export interface SandboxOptions {
	/** How many sandboxes share the lab's memory limit. */
	readonly sandboxCount: number;
	/** Simulation time, for the limit on work. */
	readonly nowUs: () => number;
	/** For a sandbox outside any run, whose lines are traced. It has higher limits. */
	readonly isTraced?: boolean;
}

export interface SandboxEngine {
	open(scripts: readonly SandboxScript[], options: SandboxOptions): OpenSandbox;
}

export interface ModuleEngine {
	open(module: PackedModule, options: SandboxOptions): OpenSandbox;
}

export interface ProcessEngine {
	open(): ProcessSandbox;
}

/** The engines with which a node runs programs. Each is asked for only when a program needs it. */
export interface SandboxEngines {
	javascript(): SandboxEngine;
	python(): SandboxEngine;
	module(): ModuleEngine;
	process(): ProcessEngine;
}

let createModuleEngine: (() => ModuleEngine) | null = null;
let moduleEngine: ModuleEngine | null = null;

/** `create` is called when the thread opens its first WebAssembly program. */
export function installModuleEngine(create: () => ModuleEngine): void {
	createModuleEngine = create;
	moduleEngine = null;
}

let createPythonEngine: (() => SandboxEngine) | null = null;
let pythonEngine: SandboxEngine | null = null;

/** `create` is called when the thread opens its first Python program. */
export function installPythonEngine(create: () => SandboxEngine): void {
	createPythonEngine = create;
	pythonEngine = null;
}

let createProcessEngine: (() => ProcessEngine) | null = null;
let processEngine: ProcessEngine | null = null;

/** `create` is called when the thread opens its first Python process. */
export function installProcessEngine(create: () => ProcessEngine): void {
	createProcessEngine = create;
	processEngine = null;
}

let createEngine: (() => SandboxEngine) | null = null;
let engine: SandboxEngine | null = null;

/** `create` is called when the thread opens its first JavaScript program. A thread keeps the engine that it has created. */
export function installSandboxEngine(create: () => SandboxEngine): void {
	createEngine = create;
}

export function sandboxEngine(): SandboxEngine {
	assert(createEngine !== null, "this thread's entry point installs a sandbox engine");
	engine ??= createEngine();
	return engine;
}

/** Those of this thread. */
export const installedEngines: SandboxEngines = {
	javascript: sandboxEngine,
	python() {
		assert(createPythonEngine !== null, "this thread's entry point installs a Python engine");
		pythonEngine ??= createPythonEngine();
		return pythonEngine;
	},
	module() {
		assert(createModuleEngine !== null, "this thread's entry point installs a module engine");
		moduleEngine ??= createModuleEngine();
		return moduleEngine;
	},
	process() {
		assert(createProcessEngine !== null, "this thread's entry point installs a process engine");
		processEngine ??= createProcessEngine();
		return processEngine;
	},
};

function describeHostFailure(cause: unknown): QuorateError {
	const reason = cause instanceof Error ? cause.message : String(cause);
	return new QuorateError("too-busy", `This computer cannot run the sandbox for programs (${reason})`, {
		advice: "Close other programs, use fewer threads, or remove the limit on virtual memory (ulimit -v).",
	});
}

/**
 * This computer cannot run a sandbox, or its module is refused. It ends the run, because a crash of the node would
 * blame the program and change the digest.
 */
export class SandboxFailure extends QuorateError {
	constructor(cause: unknown) {
		// A module in a saved file is first read when its node starts.
		const isExpected =
			cause instanceof QuorateError && ["lab-invalid", "not-here", "sandbox-full"].includes(cause.code);
		const { code, message, kept, advice, manualPage } = isExpected ? cause : describeHostFailure(cause);
		super(code, message, { kept, advice, manualPage, cause });
	}
}

/** An engine reports all that a program can cause as a stop, so whatever it throws is the host's failure. */
function onHost<Result>(action: () => Result): Result {
	try {
		return action();
	} catch (error) {
		throw new SandboxFailure(error);
	}
}

/** @throws SandboxFailure, also from the sandbox's methods */
export function openSandbox(
	engines: SandboxEngines,
	scripts: readonly SandboxScript[],
	options: SandboxOptions,
): OpenSandbox {
	return guardSandbox(() => {
		const engine = isPythonPath(scripts[0]?.name ?? "") ? engines.python() : engines.javascript();
		return engine.open(scripts, options);
	});
}

/** @throws SandboxFailure, also from the sandbox's methods */
export function openModule(engines: SandboxEngines, module: PackedModule, options: SandboxOptions): OpenSandbox {
	return guardSandbox(() => engines.module().open(module, options));
}

/** @throws SandboxFailure, also from the sandbox's methods */
export function openProcess(engines: SandboxEngines): ProcessSandbox {
	const sandbox = onHost(() => engines.process().open());
	return { step: (input) => onHost(() => sandbox.step(input)), close: () => sandbox.close() };
}

function guardSandbox(open: () => OpenSandbox): OpenSandbox {
	const sandbox = onHost(open);
	return {
		call: (input) => onHost(() => sandbox.call(input)),
		peek: (input) => onHost(() => sandbox.peek(input)),
		close: () => sandbox.close(),
	};
}
