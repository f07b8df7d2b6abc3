/**
 * The user's line and the system calls of programs take turns at the files. So no file changes between the check of an
 * argument and its use, or within `>>`. A line gives up its turn whenever it waits for a process.
 */
import type { NodeContext, Signal, Task } from "../../../core/node-api.ts";

export class FileTurns {
	readonly #ctx: NodeContext;
	readonly #waiting: Signal<null>[] = [];
	#isTaken = false;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	/** Does not wait if the turn is free. Programs queue by themselves, so a line waits for at most one of their calls. */
	*take(): Task {
		if (!this.#isTaken) {
			this.#isTaken = true;
			return;
		}
		const turn = this.#ctx.signal<null>();
		this.#waiting.push(turn);
		yield* turn.wait();
	}

	release(): void {
		const next = this.#waiting.shift();
		if (next === undefined) this.#isTaken = false;
		else next.fire(null);
	}
}
