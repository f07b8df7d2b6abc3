/** Runs a module on the test's own thread, with or without the instrumenter's counters, and with imports that do nothing. */
import { instrumentModule } from "../../../src/main/sandbox/wasm/instrument-module.ts";
import { type ExceededLimit, MeteredInstance } from "../../../src/main/sandbox/wasm/metered-instance.ts";
import { wasiModuleName, wasiSignatures } from "../../../src/main/sandbox/wasm/wasi-signatures.ts";
import { type ModuleMemory, webAssembly } from "../../../src/main/sandbox/wasm/web-assembly.ts";

export interface ModuleRun {
	/** `trap` is the program's own. */
	readonly end: "returned" | "trap" | ExceededLimit;
	readonly trap?: Error;
	readonly memory: Buffer;
}

const idleImports = Object.fromEntries(Object.keys(wasiSignatures).map((name) => [name, (): number => 0]));

function catchTrap(start: () => void): Error | undefined {
	try {
		start();
		return undefined;
	} catch (error) {
		if (error instanceof webAssembly.RuntimeError) return error;
		throw error;
	}
}

/** The default depth suits the stack of Node's main thread. */
export function runMetered(
	bytes: Uint8Array,
	{ fuel = 1_000_000, frameBytes = 200_000, memoryBytes = 1_048_576 } = {},
): ModuleRun & { readonly usedFuel: number } {
	const module = new webAssembly.Module(instrumentModule(bytes).bytes);
	const instance = new MeteredInstance(module, idleImports, { frameBytes, memoryBytes });
	instance.fuel = fuel;
	const trap = catchTrap(() => instance.start());
	const state = { memory: Buffer.from(instance.memory.buffer), usedFuel: fuel - instance.fuel };
	return trap === undefined ? { ...state, end: "returned" } : { ...state, end: instance.exceededLimit ?? "trap", trap };
}

/** Only for modules that are known to end. */
export function runOriginal(bytes: Uint8Array): ModuleRun {
	const { exports } = new webAssembly.Instance(new webAssembly.Module(bytes), { [wasiModuleName]: idleImports });
	const trap = catchTrap(exports._start as () => void);
	const memory = Buffer.from((exports.memory as ModuleMemory).buffer);
	return trap === undefined ? { memory, end: "returned" } : { memory, end: "trap", trap };
}
