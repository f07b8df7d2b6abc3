/** Lets exports read the current viewport of a mounted drawing, which does not know about them. */

type Unregister = () => void;

/** Maps a run ID to a function that reads a mounted view's state. */
export class ViewRegistry<Value> {
	readonly #providers = new Map<string, () => Value>();

	/** @param run the run's ID */
	register(run: string, provider: () => Value): Unregister {
		this.#providers.set(run, provider);
		return () => {
			if (this.#providers.get(run) === provider) this.#providers.delete(run);
		};
	}

	/** Null if the view is not mounted. */
	read(run: string): Value | null {
		return this.#providers.get(run)?.() ?? null;
	}
}
