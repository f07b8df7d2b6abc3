/**
 * The only writer of `RunState.busy` and `isOutdated`. Each stays until every slow operation has ended. No rendering.
 */
import type { Store } from "../../../state/store.ts";
import type { RunOperation, RunState } from "./run-state.ts";

/** A shorter read is not indicated, so that the indicator does not flicker. */
export const busyDelayMs = 350;

export class BusyIndicator {
	readonly #store: Store<RunState>;
	readonly #slowReads = new Set<symbol>();
	readonly #outdatedFeeds = new Set<object>();
	#operation: RunOperation | null = null;

	constructor(store: Store<RunState>) {
		this.#store = store;
	}

	/** Indicates a read once it has lasted `busyDelayMs`. @returns a function that ends the read */
	beginRead(): () => void {
		const read = Symbol();
		const timer = setTimeout(() => {
			this.#slowReads.add(read);
			this.#publish();
		}, busyDelayMs);
		return () => {
			clearTimeout(timer);
			if (this.#slowReads.delete(read)) this.#publish();
		};
	}

	/** Says whether a feed still shows the time from before a seek; see `SeekGuard`. */
	setOutdated(feed: object, isOutdated: boolean): void {
		if (isOutdated === this.#outdatedFeeds.has(feed)) return;
		if (isOutdated) this.#outdatedFeeds.add(feed);
		else this.#outdatedFeeds.delete(feed);
		this.#store.set({ isOutdated: this.#outdatedFeeds.size > 0 });
	}

	/** An operation is indicated at once, and takes precedence over reads. */
	setOperation(operation: RunOperation | null): void {
		this.#operation = operation;
		this.#store.set({ replayRatio: null });
		this.#publish();
	}

	/** @param replayRatio the progress (0 to 1) of the run that the operation starts */
	onReplayProgress(replayRatio: number): void {
		if (this.#operation !== null) this.#store.set({ replayRatio });
	}

	#publish(): void {
		const reading = this.#slowReads.size > 0 ? "reading" : null;
		this.#store.set({ busy: this.#operation ?? reading });
	}
}
