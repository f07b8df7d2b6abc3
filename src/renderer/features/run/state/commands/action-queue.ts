/**
 * Performs the user's actions on the run screen one after another. An action such as Undo replaces the displayed run,
 * so the next one must wait, and then act on the new run. No rendering.
 */
import { SerialQueue } from "../../../../../shared/serial-queue.ts";

/** Holding a key down must not keep the window busy for minutes. */
const waitingActionsMax = 256;

export class ActionQueue<Run> {
	/** The run that the window shows now. */
	readonly shownRun: () => Run | null;
	#queue = new SerialQueue();
	/** One for each action that has not started. Resolving it answers the caller. */
	readonly #waiting = new Set<PromiseWithResolvers<undefined>>();
	#lastKey: string | undefined;

	constructor(shownRun: () => Run | null) {
		this.shownRun = shownRun;
	}

	/**
	 * Starts `action` at once if the queue is idle. An action must not wait for one that it adds itself.
	 * @param key the same as that of the previous, unfinished action marks a double click, which is ignored
	 * @returns undefined if the action was not performed
	 */
	async add<Result>(action: () => Promise<Result> | Result, key?: string): Promise<Result | undefined> {
		const isRepeat = key !== undefined && key === this.#lastKey && this.#queue.length > 0;
		if (isRepeat || this.#queue.length > waitingActionsMax) return undefined;
		this.#lastKey = key;
		const dropped = Promise.withResolvers<undefined>();
		this.#waiting.add(dropped);
		const performed = this.#queue.addOrStart<Result | undefined>(() =>
			this.#waiting.delete(dropped) ? action() : undefined,
		);
		return await Promise.race([performed, dropped.promise]);
	}

	/** Like `add`, for an action on the run that is shown when its turn comes. */
	addForRun<Result>(action: (run: Run) => Promise<Result> | Result, key?: string): Promise<Result | undefined> {
		return this.add<Result | undefined>(() => {
			const run = this.shownRun();
			return run === null ? undefined : action(run);
		}, key);
	}

	/** The latest is answered first, so typed lines that each return to the front of the prompt keep their order. */
	dropWaiting(): void {
		for (const dropped of [...this.#waiting].reverse()) dropped.resolve(undefined);
		this.#waiting.clear();
	}

	/** Drops the waiting actions, because the user has left their run. New ones do not wait for the one in progress. */
	clear(): void {
		this.dropWaiting();
		this.#queue = new SerialQueue();
	}
}
