/**
 * Scheduler for generator tasks. A task yields a `Suspension`, and resumes when the runtime settles it. Generators
 * replace promises so that microtask order cannot affect a run. A crash discards all suspensions and thus all tasks.
 */
import type { Handled, Task, Wait } from "../node-api.ts";
import { noTrace, type TraceContext } from "./trace.ts";

/**
 * A pending result that a task waits for with `yield* suspension`. It is its own iterator and iterator result (`value`
 * is itself until `done`, then the result), because allocating a generator and result objects for each of millions of
 * waits would dominate garbage collection.
 */
export class Suspension<Value = unknown> implements Wait, Task<Value> {
	readonly wait: Wait["wait"];
	task: Task<unknown> | null = null;
	trace: TraceContext = noTrace;
	done = false;
	value: unknown = this;

	constructor(wait: Wait["wait"]) {
		this.wait = wait;
	}

	[Symbol.iterator](): this {
		return this;
	}

	next(): IteratorResult<Wait, Value> {
		return this as unknown as IteratorResult<Wait, Value>;
	}

	/** Stores the result without resuming the task. */
	setResult(value: Value): void {
		this.done = true;
		this.value = value;
	}

	/** Iterator protocol: a task closed while waiting never resumes. */
	return(value: Value): IteratorResult<Wait, Value> {
		return { done: true, value };
	}

	throw(error: unknown): never {
		throw error;
	}
}

function isTask(handled: Handled): handled is Task<unknown> {
	return handled !== undefined && handled !== null && typeof (handled as Task<unknown>).next === "function";
}

export class TaskRunner {
	/** The current trace context; saved and restored around every suspension. */
	trace: TraceContext = noTrace;
	/** Suspensions whose tasks resume after the current handler. The array is reused. */
	readonly #ready: (Suspension | null)[] = [];
	#readyCount = 0;

	/** If a handler returned a task, runs it up to its first wait. */
	start(handled: Handled): void {
		if (isTask(handled)) this.#runUntilWait(handled);
	}

	/** Runs a task up to its first wait. It inherits the current trace, which is restored afterwards. */
	spawn(task: Task<unknown>): void {
		const trace = this.trace;
		this.#runUntilWait(task);
		this.trace = trace;
	}

	/** Completes a suspension and resumes its task immediately. */
	settle<Value>(suspension: Suspension<Value>, value: Value): void {
		suspension.setResult(value);
		this.#resume(suspension as Suspension);
	}

	/** Completes a suspension and resumes its task after the current handler. */
	settleLater<Value>(suspension: Suspension<Value>, value: Value): void {
		suspension.setResult(value);
		this.#ready[this.#readyCount++] = suspension as Suspension;
	}

	/** Resumes the tasks queued by `settleLater`, in order. Called after every handler. */
	drain(): void {
		for (let i = 0; i < this.#readyCount; i++) {
			const suspension = this.#ready[i] as Suspension;
			this.#ready[i] = null;
			this.#resume(suspension);
		}
		this.#readyCount = 0;
	}

	#resume(suspension: Suspension): void {
		const task = suspension.task;
		if (task === null) return;
		suspension.task = null;
		this.trace = suspension.trace;
		this.#runUntilWait(task);
	}

	#runUntilWait(task: Task<unknown>): void {
		const step = task.next();
		if (step.done === true) return;
		const suspension = step.value as Suspension;
		suspension.task = task;
		suspension.trace = this.trace;
	}
}
