/**
 * Suspends and resumes WebAssembly calls synchronously, so that a waiting process needs no thread.
 *
 * JavaScript Promise Integration (JSPI) runs a call on a stack of its own, and resumes it in a microtask. A handler
 * cannot wait for one. So the instances belong to a second realm with its own microtask queue, which Node drains after
 * each script that runs there. That realm is no barrier: it runs only the code of this file.
 */
import { assert, required } from "../../../shared/errors.ts";
import type { WebAssemblyApi } from "../wasm/web-assembly.ts";

type Callee = (...values: number[]) => number;

interface RealmGlobal {
	readonly Promise: PromiseConstructor;
	readonly WebAssembly: WebAssemblyApi & {
		readonly Suspending: new (hostFunction: (...values: never[]) => Promise<unknown>) => object;
		readonly promising: (callee: Callee) => (...values: number[]) => Promise<number>;
	};
}

export interface SuspendedCall {
	/** Runs until the call ends or is suspended again. @throws whatever the call throws */
	resume(): CallState;
	/** Frees the call's stack, and runs none of its code. */
	abandon(): void;
}

export type CallState = number | SuspendedCall;

export interface StackListener {
	/** Throws to refuse the stack. */
	onEnter(): void;
	onReturn(): void;
}

type Outcome = { readonly value: number } | { readonly error: unknown };

interface RealmFunctions {
	observe(promise: Promise<number>, report: (outcome: Outcome) => void): void;
	callOnNewStack(callee: Callee, values: readonly number[], onReturn: () => void): Promise<number>;
}

/** A reaction joins the queue of its handler's realm, so all handlers must be created there. */
const functionsSource = `({
	observe(promise, report) {
		promise.then((value) => report({ value }), (error) => report({ error }));
	},
	async callOnNewStack(callee, values, onReturn) {
		// Leaves the caller's stack first, so that the calls do not nest on the thread's own.
		await null;
		const result = await WebAssembly.promising(callee)(...values);
		onReturn();
		return result;
	},
})`;

export class Realm {
	readonly #global: RealmGlobal;
	readonly #functions: RealmFunctions;
	readonly #runMicrotasks: () => void;
	/** Left by the import that has just suspended a call. */
	#suspension: PromiseWithResolvers<void> | null = null;

	constructor() {
		const vm = process.getBuiltinModule("node:vm");
		const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, { microtaskMode: "afterEvaluate" });
		const emptyScript = new vm.Script("");
		this.#global = context as RealmGlobal;
		this.#functions = vm.runInContext(functionsSource, context);
		this.#runMicrotasks = () => emptyScript.runInContext(context);
	}

	get webAssembly(): WebAssemblyApi {
		return this.#global.WebAssembly;
	}

	/** An import that runs `action`, and suspends the call unless that throws. Only `start` makes calls that may use it. */
	suspendingImport(action: () => void): object {
		return new this.#global.WebAssembly.Suspending(() => {
			action();
			this.#suspension = this.#global.Promise.withResolvers();
			return this.#suspension.promise;
		});
	}

	/** An import that calls its first argument with the others, on a new stack. */
	newStackImport({ onEnter, onReturn }: StackListener): object {
		return new this.#global.WebAssembly.Suspending((callee: Callee, ...values: number[]) => {
			onEnter();
			return this.#functions.callOnNewStack(callee, values, onReturn);
		});
	}

	/** @throws whatever the call throws */
	start(callee: Callee, ...values: number[]): CallState {
		let outcome: Outcome | undefined;
		const proceed = (): CallState => {
			this.#runMicrotasks();
			if (outcome !== undefined && "error" in outcome) throw outcome.error;
			if (outcome !== undefined) return outcome.value;
			const { resolve, reject } = required(this.#suspension, "the suspension of an unfinished call");
			this.#suspension = null;
			return {
				resume: () => {
					resolve();
					return proceed();
				},
				abandon: () => {
					reject();
					this.#runMicrotasks();
					assert(outcome !== undefined, "an abandoned call has ended");
				},
			};
		};
		this.#functions.observe(this.#global.WebAssembly.promising(callee)(...values), (reported) => {
			outcome = reported;
		});
		return proceed();
	}
}
