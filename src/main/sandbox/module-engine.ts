/** The sandboxes of one thread for WebAssembly programs. Each call is one step of a module on a borrowed thread. */
import type { SandboxResult, SandboxStop } from "../../core/sandbox/sandbox-api.ts";
import type { ModuleEngine, OpenSandbox, SandboxOptions } from "../../core/sandbox/sandbox-engine.ts";
import type { PackedModule } from "../../shared/program/program.ts";
import { type LoadedModule, loadModule } from "./load-module.ts";
import { type ModuleThread, type ModuleThreadOptions, ModuleThreadPool } from "./module-client.ts";
import { type HostLimits, hostLimits } from "./wasi/host-limits.ts";
import { memoryMessage, workMessage } from "./wasi/limit-messages.ts";
import type { StepResult } from "./wasi/module-process.ts";
import type { CompiledModule } from "./wasm/web-assembly.ts";
import { WorkBudget } from "./work-budget.ts";

export interface WasiEngineOptions extends ModuleThreadOptions {
	readonly limits?: HostLimits;
	readonly load?: (packed: PackedModule) => LoadedModule;
}

class ModuleSandbox implements OpenSandbox {
	readonly #pool: ModuleThreadPool;
	readonly #module: CompiledModule;
	readonly #limits: HostLimits;
	readonly #nowUs: () => number;
	readonly #budget: WorkBudget;
	/** Null before the first call and after a stop. */
	#thread: ModuleThread | null = null;
	#stop: SandboxStop | null = null;

	constructor(pool: ModuleThreadPool, compiled: LoadedModule, limits: HostLimits, nowUs: () => number) {
		this.#pool = pool;
		this.#module = compiled.module;
		this.#limits = limits;
		this.#nowUs = nowUs;
		this.#budget = new WorkBudget(limits, nowUs());
		if (compiled.initialMemoryBytes > limits.memoryBytes)
			this.#stop = { reason: "memory", message: memoryMessage(limits), stack: "" };
	}

	/** The result includes what the step used, unless the sandbox had stopped before. */
	call(input: string): SandboxResult | StepResult {
		if (this.#stop !== null) return { output: [], stop: this.#stop };
		const result = this.#thread === null ? this.#start(input) : this.#step(this.#thread, input);
		this.#stop = result.stop;
		if (this.#stop !== null) this.close();
		return result;
	}

	/** A module shows no state. */
	peek(): SandboxResult {
		return { output: [], stop: this.#stop };
	}

	close(): void {
		if (this.#thread !== null) this.#pool.release(this.#thread);
		this.#thread = null;
		this.#stop ??= { reason: "exception", message: "The sandbox is closed", stack: "" };
	}

	#start(input: string): StepResult {
		this.#thread = this.#pool.acquire();
		return this.#thread.request({ kind: "start", job: { module: this.#module, limits: this.#limits, input } });
	}

	#step(thread: ModuleThread, input: string): StepResult {
		const result = thread.request({ kind: "step", input });
		if (result.stop !== null || this.#budget.charge(result, this.#nowUs())) return result;
		return { ...result, stop: { reason: "work", message: workMessage, stack: "" } };
	}
}

export class WasiEngine implements ModuleEngine {
	readonly #pool: ModuleThreadPool;
	readonly #limits: HostLimits;
	readonly #load: (packed: PackedModule) => LoadedModule;

	constructor({ limits = hostLimits, load = loadModule, ...threadOptions }: WasiEngineOptions) {
		this.#pool = new ModuleThreadPool(threadOptions);
		this.#limits = limits;
		this.#load = load;
	}

	open(packed: PackedModule, { sandboxCount, nowUs }: SandboxOptions): ModuleSandbox {
		const memoryBytes = Math.min(this.#limits.memoryBytes, Math.floor(this.#limits.labMemoryBytes / sandboxCount));
		return new ModuleSandbox(this.#pool, this.#load(packed), { ...this.#limits, memoryBytes }, nowUs);
	}
}
