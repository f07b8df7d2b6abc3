/**
 * Calls into one instance of the interpreter, and finds out why a call has failed. The hooks are functions that the
 * runtime and the base image set on `sys`, and each takes one text.
 */
import type { SandboxStop } from "../../../core/sandbox/sandbox-api.ts";
import { badAddress } from "../wasi/guest-memory.ts";
import { type Limit, LimitReached } from "./limit-reached.ts";
import { readFrames } from "./python-frames.ts";
import type { PythonSystem } from "./python-imports.ts";
import type { InterpreterFunction, PythonInstance } from "./python-instance.ts";
import { reserves } from "./python-limits.ts";

/** An exception has escaped a hook. */
export const raised = Symbol("raised");

export interface PythonCaller extends Pick<PythonSystem, "charge"> {
	/** Grants the reserves of fuel and memory for describing a stop. Returns the list that receives the next output. */
	grantReserves(): string[];
}

/** Leaf functions use memory below the stack pointer without moving it. */
const redZoneBytes = 1_024;

export class PythonCalls {
	readonly #instance: PythonInstance;
	readonly #caller: PythonCaller;
	/** Borrowed references, by name. The modules that define the hooks keep them alive. */
	readonly #hooks = new Map<string, number>();
	#frameBytes: number;

	constructor(instance: PythonInstance, caller: PythonCaller, frameBytes: number) {
		this.#instance = instance;
		this.#caller = caller;
		this.#frameBytes = frameBytes;
	}

	call(callee: InterpreterFunction, ...values: number[]): number {
		this.#instance.frameBytesLeft.set(this.#frameBytes);
		return callee(...values) >>> 0;
	}

	/** Allocates a C string. */
	writeText(text: string): number {
		const byteCount = Buffer.byteLength(text) + 1;
		this.#caller.charge(0, byteCount);
		const address = this.call(this.#instance.exports.malloc, byteCount);
		this.#instance.memory.writeCString(address, text, byteCount - 1);
		return address;
	}

	/** @returns a new reference to a `str`, or 0 */
	createString(text: string): number {
		return this.#callWithText(this.#instance.exports.PyUnicode_FromString, text);
	}

	/** @returns 0 if the hook is not set */
	findHook(hook: string): number {
		const callee = this.#hooks.get(hook) ?? this.#callWithText(this.#instance.exports.PySys_GetObject, hook);
		this.#hooks.set(hook, callee);
		return callee;
	}

	callHook(hook: string, text: string): void {
		this.#passToHook(hook, this.createString(text));
	}

	/** Whether the program has caused the error, and not this computer. */
	isProgramFault(error: unknown): boolean {
		return error instanceof LimitReached || error === raised || error === badAddress || this.#instance.isTrap(error);
	}

	/** @param messageOf gets undefined if the program has ended the interpreter */
	describeStop(error: unknown, messageOf: (limit: Limit | undefined) => string): SandboxStop {
		if (error === raised) {
			const { PyErr_GetRaisedException } = this.#instance.exports;
			const explain = (): void => this.#passToHook("quorate_explain", this.call(PyErr_GetRaisedException));
			const [message = messageOf(undefined), stack = ""] = this.#describe(explain);
			return { reason: "exception", message, stack };
		}
		const limit = this.#findLimit(error);
		return { reason: limit ?? "exception", message: messageOf(limit), stack: this.#describeStack() };
	}

	#callWithText(callee: InterpreterFunction, text: string): number {
		const address = this.writeText(text);
		const result = this.call(callee, address);
		this.call(this.#instance.exports.free, address);
		return result;
	}

	/** Releases the argument. */
	#passToHook(hook: string, argument: number): void {
		const { PyObject_CallOneArg, Py_DecRef } = this.#instance.exports;
		const callee = this.findHook(hook);
		const result = callee === 0 || argument === 0 ? 0 : this.call(PyObject_CallOneArg, callee, argument);
		if (result === 0) throw raised;
		this.call(Py_DecRef, argument);
		this.call(Py_DecRef, result);
	}

	#findLimit(error: unknown): Limit | undefined {
		if (error instanceof LimitReached) return error.limit;
		return this.#instance.frameBytesLeft.get() < 0 ? "stack" : undefined;
	}

	/** The runtime knows more, such as the file that it is compiling, but may be unable to run. */
	#describeStack(): string {
		const { PyGILState_Ensure, PyGC_Disable } = this.#instance.exports;
		const frames = this.#describe((output) => output.push(...readFrames(this.#instance, this.call.bind(this))));
		const described = this.#describe(() => {
			// The interpreter releases its lock while it calls the port.
			this.call(PyGILState_Ensure);
			this.call(PyGC_Disable);
			this.callHook("quorate_describe", "");
		});
		return described.at(-1) || frames.join("\n");
	}

	/** Runs on top of the frames that a stop has abandoned. Returns the output, which is empty if that fails too. */
	#describe(action: (output: string[]) => void): readonly string[] {
		const { stackPointer } = this.#instance;
		const output = this.#caller.grantReserves();
		this.#frameBytes = reserves.frameBytes;
		stackPointer.set(stackPointer.get() - redZoneBytes);
		try {
			action(output);
			return output;
		} catch (error) {
			if (!this.isProgramFault(error)) throw error;
			return [];
		}
	}
}
