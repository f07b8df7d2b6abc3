/** A condition variable for the tasks of one node. */
import type { NodeContext, Signal, Task } from "../../core/node-api.ts";

export class Condition {
	readonly #ctx: NodeContext;
	#changed: Signal<null> | null = null;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	/** Lets the waiting tasks test their conditions again. */
	notify(): void {
		this.#changed?.fire(null);
		this.#changed = null;
	}

	*waitUntil(isMet: () => boolean, limit?: { readonly durationUs: number; readonly timer: string }): Task {
		if (isMet()) return;
		let isLate = false;
		const onTimeout = (): void => {
			isLate = true;
			this.notify();
		};
		const timer = limit && this.#ctx.after(limit.durationUs, limit.timer, onTimeout);
		while (!isLate && !isMet()) {
			this.#changed ??= this.#ctx.signal();
			yield* this.#changed.wait();
		}
		timer?.cancel();
	}
}
