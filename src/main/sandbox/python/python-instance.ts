/**
 * The instances of the interpreter that scripts/sandbox/python builds. An instance's whole state is its memory and its
 * counters: its table and other globals cannot change.
 */
import { required } from "../../../shared/errors.ts";
import { type MemoryBudget, type MemorySlot, sandboxFullError } from "../memory-budget.ts";
import { GuestMemory } from "../wasi/guest-memory.ts";
import { accessorsOf, type CounterAccessors } from "../wasm/metered-instance.ts";
import { pageBytes } from "../wasm/module-limits.ts";
import { type CompiledModule, type ModuleMemory, type WebAssemblyApi, webAssembly } from "../wasm/web-assembly.ts";
import { type Limit, LimitReached } from "./limit-reached.ts";
import { bindImports, type PythonSystem } from "./python-imports.ts";

/** The functions of CPython and its C library that the engine calls. */
export const interpreterFunctions = [
	"malloc",
	"free",
	"PyUnicode_FromString",
	"PySys_GetObject",
	"PyObject_CallOneArg",
	"PyErr_GetRaisedException",
	"PyGC_Disable",
	"PyGILState_Ensure",
	"PyGILState_GetThisThreadState",
	"PyUnstable_InterpreterFrame_GetLine",
	"PyUnicode_AsUTF8",
	"Py_DecRef",
] as const;
export const interpreterCounters = ["fuel", "frameBytesLeft", "frameBytesFloor", "scratch"] as const;

export type InterpreterFunction = (...values: number[]) => number;

type Exports = { readonly [Name in (typeof interpreterFunctions)[number]]: InterpreterFunction } & {
	readonly [Name in (typeof interpreterCounters)[number] | "__stack_pointer" | "stackLow"]: { value: number };
} & { readonly memory: ModuleMemory };

/** Room above the heap, so that most programs never make the memory grow. */
const headroomBytes = 1_048_576;

const memoryBytesFor = (heapEnd: number): number => Math.ceil((heapEnd + headroomBytes) / pageBytes) * pageBytes;

/** What happens when a counter runs out. scripts/sandbox/python/counter-imports.ts describes the two imports. */
export interface CounterHost {
	readonly api: WebAssemblyApi;
	readonly refuel: object;
	readonly deepen: object;
}

const stopAt = (limit: Limit) => (): never => {
	throw new LimitReached(limit);
};

const stoppingHost: CounterHost = { api: webAssembly, refuel: stopAt("fuel"), deepen: stopAt("stack") };

export class PythonInstance {
	readonly exports: Exports;
	readonly memory: GuestMemory;
	readonly fuel: CounterAccessors;
	readonly frameBytesLeft: CounterAccessors;
	readonly stackPointer: CounterAccessors;
	readonly stackTop: number;
	/** Receives the calls of the imports. */
	system: PythonSystem | undefined;
	readonly #api: WebAssemblyApi;

	/** @throws RangeError if the process has no address space left */
	constructor(module: CompiledModule, { api, refuel, deepen }: CounterHost = stoppingHost) {
		const host = { ...bindImports(() => required(this.system, "the user of an interpreter")), refuel, deepen };
		this.#api = api;
		this.exports = new api.Instance(module, { host }).exports as Exports;
		this.memory = new GuestMemory(this.exports.memory);
		this.fuel = accessorsOf(this.exports.fuel);
		this.frameBytesLeft = accessorsOf(this.exports.frameBytesLeft);
		this.stackPointer = accessorsOf(this.exports.__stack_pointer);
		this.stackTop = this.stackPointer.get();
	}

	/** Includes a counter that runs out in a call that cannot be suspended. */
	isTrap(error: unknown): boolean {
		const { RuntimeError, SuspendError = RuntimeError } = this.#api;
		return error instanceof RuntimeError || error instanceof SuspendError;
	}

	/** @throws RangeError if this computer has no memory left */
	makeRoom(heapEnd: number): void {
		if (heapEnd > this.memory.size) this.#growTo(memoryBytesFor(heapEnd));
	}

	/** Overwrites all of the memory, because a program can have written anywhere. */
	restore(image: Uint8Array): void {
		this.#growTo(memoryBytesFor(image.length));
		const bytes = this.memory.at(0, this.memory.size);
		Buffer.from(image.buffer, image.byteOffset, image.length).copy(bytes);
		bytes.fill(0, image.length);
	}

	#growTo(byteCount: number): void {
		if (byteCount > this.memory.size) this.exports.memory.grow((byteCount - this.memory.size) / pageBytes);
	}
}

/**
 * Each running program has an instance of its own: taking turns would copy its memory twice for each step. Only garbage
 * collection frees the memory of a dropped instance, so its slot is returned then.
 */
export class PythonInstancePool {
	readonly #memories: MemoryBudget;
	readonly #idle: PythonInstance[] = [];
	readonly #collected = new FinalizationRegistry<MemorySlot>((slot) => slot.release());

	constructor(memories: MemoryBudget) {
		this.#memories = memories;
	}

	/**
	 * A memory never shrinks. So an instance that has grown beyond the image's needs is replaced, if a slot can be spared.
	 * @throws QuorateError `sandbox-full`
	 */
	acquire(module: CompiledModule, imageBytes: number): PythonInstance {
		const idle = this.#idle.pop();
		if (idle === undefined) return this.#create(module, this.#memories.take());
		const slot = idle.memory.size > memoryBytesFor(imageBytes) ? this.#memories.takeSpare() : null;
		return slot === null ? idle : this.#create(module, slot);
	}

	release(instance: PythonInstance): void {
		instance.system = undefined;
		this.#idle.push(instance);
	}

	#create(module: CompiledModule, slot: MemorySlot): PythonInstance {
		try {
			const instance = new PythonInstance(module);
			this.#collected.register(instance, slot);
			return instance;
		} catch (error) {
			slot.release();
			throw error instanceof RangeError ? sandboxFullError() : error;
		}
	}
}
