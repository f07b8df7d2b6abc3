/**
 * Compares two runs side by side: keeps the second at the time of the current one and finds the first differing event. The second
 * run is read-only. No rendering.
 */
import type { CompareView } from "./contract-types.ts";
import type { RunController } from "./run-controller.ts";
import { shownUs } from "./run-state.ts";
import { Store } from "./store.ts";

const compareIntervalMs = 1_500;

export interface BesideState {
	/** Null until the first comparison. */
	readonly found: CompareView | null;
}

export class RunComparison {
	readonly store = new Store<BesideState>({ found: null });
	readonly here: RunController;
	readonly there: RunController;
	readonly #unsubscribe: () => void;
	#atUs = -1;
	#comparedVersion = "";
	#isBusy = false;
	#timer: ReturnType<typeof setTimeout> | undefined;
	#isClosed = false;

	constructor(current: RunController, other: RunController) {
		this.here = current;
		this.there = other;
		this.#unsubscribe = current.store.subscribe(() => this.#syncTime());
		this.#syncTime();
		void this.#compare();
	}

	close(): void {
		this.#isClosed = true;
		this.#unsubscribe();
		clearTimeout(this.#timer);
		this.here.setDivergence(null);
		this.there.close();
	}

	/** Selects the first differing event in both runs. */
	goToDivergence(): void {
		const { found } = this.store.get();
		const first = found?.here ?? found?.there;
		if (!first) return;
		this.here.seek(first.atUs);
		if (found?.here) void this.here.select({ kind: "event", index: found.here.index });
		if (found?.there) void this.there.select({ kind: "event", index: found.there.index });
	}

	#syncTime(): void {
		const atUs = Math.floor(shownUs(this.here.state));
		if (atUs === this.#atUs) return;
		this.#atUs = atUs;
		this.there.seek(atUs);
		this.#scheduleCompare();
	}

	#scheduleCompare(): void {
		if (this.#isBusy || this.#timer !== undefined || this.#isClosed) return;
		this.#timer = setTimeout(() => {
			this.#timer = undefined;
			void this.#compare();
		}, compareIntervalMs);
	}

	/** A divergence is final once found; until then, compare again whenever either run has new events. */
	async #compare(): Promise<void> {
		const version = `${this.here.state.run.committedEvents} ${this.there.state.run.committedEvents}`;
		const known = this.store.get().found;
		if (version === this.#comparedVersion || (known !== null && known.here !== null && known.there !== null)) return;
		this.#comparedVersion = version;
		this.#isBusy = true;
		const found = await this.here.look("log.compare", { other: this.there.id });
		this.#isBusy = false;
		if (found === undefined || this.#isClosed) return;
		this.store.set({ found });
		this.here.setDivergence(found.here);
		this.there.setDivergence(found.there);
	}
}
