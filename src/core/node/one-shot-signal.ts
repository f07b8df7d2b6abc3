/** Implements `Signal`: a one-shot event that tasks of one node can wait for. */
import type { Signal, Task } from "../node-api.ts";
import { Suspension, type TaskRunner } from "./tasks.ts";

export class OneShotSignal<Value> implements Signal<Value> {
	readonly #tasks: TaskRunner;
	/** Stored separately, so that the common case of one waiter allocates no array. */
	#firstWaiter: Suspension<Value> | null = null;
	#otherWaiters: Suspension<Value>[] | null = null;
	#outcome: { readonly value: Value } | null = null;

	constructor(tasks: TaskRunner) {
		this.#tasks = tasks;
	}

	fire(value: Value): void {
		if (this.#outcome !== null) return;
		this.#outcome = { value };
		if (this.#firstWaiter !== null) this.#tasks.settleLater(this.#firstWaiter, value);
		for (const suspension of this.#otherWaiters ?? []) this.#tasks.settleLater(suspension, value);
		this.#firstWaiter = null;
		this.#otherWaiters = null;
	}

	wait(): Task<Value> {
		const suspension = new Suspension<Value>("signal");
		if (this.#outcome !== null) suspension.setResult(this.#outcome.value);
		else if (this.#firstWaiter === null) this.#firstWaiter = suspension;
		else {
			this.#otherWaiters ??= [];
			this.#otherWaiters.push(suspension);
		}
		return suspension;
	}

	get fired(): boolean {
		return this.#outcome !== null;
	}
}
