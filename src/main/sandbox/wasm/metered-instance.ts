/** One instance of a module from instrument-module.ts: sets its limits, and tells which of them caused a trap. */
import { counterAt, exportEntry } from "./counter-code.ts";
import { opcodes as op } from "./instructions.ts";
import { pageBytes } from "./module-limits.ts";
import { type WasiFunction, wasiModuleName } from "./wasi-signatures.ts";
import { appendItems, exportKinds, sectionIds, types, withLength, writeModule } from "./wasm-binary.ts";
import { type CompiledModule, type ModuleMemory, webAssembly } from "./web-assembly.ts";

/** The globals that the instrumenter adds and exports, in order. */
export const counterNames = ["fuel", "frameBytesLeft", "pagesMax", "growthFailure", "scratch"] as const;
export const growthFailures = { overLimit: 1, refusedByHost: 2 } as const;

/** `host-memory` is no verdict on the program: the computer refused memory that the limit allows. */
export type ExceededLimit = "fuel" | "stack" | "memory" | "host-memory";

export interface InstanceLimits {
	/** Estimated native stack. The thread's real stack should be four times as large. */
	readonly frameBytes: number;
	/** At most the `memoryBytes` that the module was instrumented with. A module that starts with more cannot grow. */
	readonly memoryBytes: number;
}

type Exports = { readonly [Name in (typeof counterNames)[number]]: { value: number } } & {
	readonly memory: ModuleMemory;
	readonly _start: () => void;
};

export type CounterAccessors = { readonly get: () => number; readonly set: (value: number) => void };

/** A module that imports a mutable 32-bit global. Calling its functions is much faster than `Global.value`. */
function compileCounterAccessors(): CompiledModule {
	const sections = new Map<number, Uint8Array>();
	const counter = counterAt(0);
	const name = withLength(Buffer.from("counter"));
	const body = (code: readonly number[]): Buffer => withLength([0, ...code, op.end]);
	appendItems(sections, sectionIds.type, [
		[types.function, 0, 1, types.i32],
		[types.function, 1, types.i32, 0],
	]);
	appendItems(sections, sectionIds.import, [[...name, ...name, exportKinds.global, types.i32, 1]]);
	appendItems(sections, sectionIds.function, [[0], [1]]);
	appendItems(sections, sectionIds.export, [
		exportEntry("get", exportKinds.function, 0),
		exportEntry("set", exportKinds.function, 1),
	]);
	appendItems(sections, sectionIds.code, [body(counter.get), body([op.localGet, 0, ...counter.set])]);
	return new webAssembly.Module(writeModule(sections));
}

let counterAccessors: CompiledModule | undefined;

export function accessorsOf(counter: { value: number }): CounterAccessors {
	counterAccessors ??= compileCounterAccessors();
	return new webAssembly.Instance(counterAccessors, { counter: { counter } }).exports as CounterAccessors;
}

export class MeteredInstance {
	readonly memory: ModuleMemory;
	readonly #exports: Exports;
	readonly #fuel: CounterAccessors;

	/** @param wasi every function that the module imports */
	constructor(module: CompiledModule, wasi: { readonly [Name in WasiFunction]?: unknown }, limits: InstanceLimits) {
		this.#exports = new webAssembly.Instance(module, { [wasiModuleName]: wasi }).exports as Exports;
		this.memory = this.#exports.memory;
		this.#fuel = accessorsOf(this.#exports.fuel);
		const memoryBytes = Math.max(limits.memoryBytes, this.memory.buffer.byteLength);
		this.#exports.pagesMax.value = Math.floor(memoryBytes / pageBytes);
		this.#exports.frameBytesLeft.value = limits.frameBytes;
	}

	/** A 32-bit integer, at first 0. Once it is negative, the module traps at its next charge. */
	get fuel(): number {
		return this.#fuel.get();
	}

	set fuel(value: number) {
		this.#fuel.set(value);
	}

	/** Runs the program until it ends, traps or an import throws. Call it once. */
	start(): void {
		this.#exports._start();
	}

	/** The reason for a trap, unless it was the program's own. */
	get exceededLimit(): ExceededLimit | undefined {
		const { growthFailure, frameBytesLeft, fuel } = this.#exports;
		if (growthFailure.value === growthFailures.overLimit) return "memory";
		if (growthFailure.value === growthFailures.refusedByHost) return "host-memory";
		if (frameBytesLeft.value < 0) return "stack";
		return fuel.value < 0 ? "fuel" : undefined;
	}
}
