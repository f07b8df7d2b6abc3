/**
 * Runs tasks one at a time, in the order in which they were added. Drops none: a task's error goes only to the caller
 * that added it, and the next task still runs. So the queue has no bound, and its users limit what they add.
 */

type Task<Result> = () => Promise<Result> | Result;

export class SerialQueue {
	#length = 0;
	#lastEnded: Promise<void> = Promise.resolve();

	/** The number of tasks that are running or waiting. */
	get length(): number {
		return this.#length;
	}

	/** Resolves when the tasks that were added so far have ended. Never rejects. */
	get settled(): Promise<void> {
		return this.#lastEnded;
	}

	/** The task never starts before this call returns. It must not wait for a task that it adds itself. */
	add<Result>(task: Task<Result>): Promise<Result> {
		return this.#run(task, this.#lastEnded);
	}

	/** Like `add`, but an empty queue starts the task at once. If that is synchronous, the queue stays empty. */
	addOrStart<Result>(task: Task<Result>): Promise<Result> {
		return this.#run(task, this.#length === 0 ? null : this.#lastEnded);
	}

	async #run<Result>(task: Task<Result>, previousEnded: Promise<void> | null): Promise<Result> {
		const ended = Promise.withResolvers<void>();
		this.#lastEnded = ended.promise;
		this.#length++;
		if (previousEnded !== null) await previousEnded;
		try {
			const result = task();
			return result instanceof Promise ? await result : result;
		} finally {
			this.#length--;
			ended.resolve();
		}
	}
}
