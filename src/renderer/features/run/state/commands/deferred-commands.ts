/**
 * Holds the commands that are given while a run is on its way to a selected time. They belong to that time, not to
 * wherever the machine has got. No rendering.
 */
import type { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";

/** The commands of one click. */
export type Lines = readonly string[];

/** @param atUs null if the run has arrived; otherwise the time for which to schedule the command */
type Send = (lines: Lines, atUs: number | null) => void;

export class DeferredCommands {
	readonly #store: Store<RunState>;
	readonly #send: Send;
	#held: { readonly toUs: number; readonly clicks: Lines[]; readonly unsubscribe: () => void } | null = null;

	constructor(store: Store<RunState>, send: Send) {
		this.#store = store;
		this.#send = send;
	}

	/**
	 * Holds a command until the run arrives or gets another goal. Sent on arrival, it shows its effect or rejection at
	 * once.
	 * @returns the command's time; null if the run has no goal before its end, where no command could take effect
	 */
	defer(lines: Lines): number | null {
		const { runAhead, run } = this.#store.get();
		if (runAhead === null || runAhead.toUs >= run.untilUs) return null;
		this.#held ??= {
			toUs: runAhead.toUs,
			clicks: [],
			unsubscribe: this.#store.subscribe(() => {
				if (this.#store.get().runAhead !== runAhead) this.flush();
			}),
		};
		this.#held.clicks.push(lines);
		return runAhead.toUs;
	}

	/** Drops the commands of the latest click and returns them. */
	withdraw(): Lines | undefined {
		return this.#held?.clicks.pop();
	}

	/** Sends the held commands in order. */
	flush(): void {
		if (this.#held === null) return;
		const { toUs, clicks, unsubscribe } = this.#held;
		this.#held = null;
		unsubscribe();
		const hasArrived = this.#store.get().run.virtualUs >= toUs;
		for (const lines of clicks) this.#send(lines, hasArrived ? null : toUs);
	}
}
