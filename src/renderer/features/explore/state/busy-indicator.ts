/** The only writer of `RunState.busy`. The indicator stays until every slow operation has ended. No rendering. */
import type { Store } from "../../../state/store.ts";
import type { RunState } from "./run-state.ts";

/** A shorter read is not indicated, so that the indicator does not flicker. */
export const busyDelayMs = 350;

export class BusyIndicator {
	readonly #store: Store<RunState>;
	readonly #slowReads = new Set<symbol>();
	#isForking = false;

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

	/** Forking is indicated at once, and takes precedence. */
	setForking(isForking: boolean): void {
		this.#isForking = isForking;
		this.#publish();
	}

	#publish(): void {
		const reading = this.#slowReads.size > 0 ? "reading" : null;
		this.#store.set({ busy: this.#isForking ? "forking" : reading });
	}
}
