/**
 * Keeps the causal highlight current while a run advances: the selected event's future grows, its past does not. Reloads after new
 * events are committed, one request at a time and throttled during play. Stops once the future reaches `causalityMax`.
 */
import { causalityMax } from "./event-detail.ts";
import type { RunState } from "./run-state.ts";
import type { Store } from "./store.ts";

export type LoadedEvent = Pick<RunState, "detail" | "causality">;

const intervalMs = 1_000;

export interface CausalityRefreshDependencies {
	readonly store: Store<RunState>;
	/** Resolves to undefined on failure. */
	load(index: number): Promise<LoadedEvent | undefined>;
	nowMs?(): number;
}

export class CausalityRefresh {
	readonly #dependencies: CausalityRefreshDependencies;
	/** Number of committed events at the last request. */
	#seenEvents = -1;
	#requestedAtMs = Number.NEGATIVE_INFINITY;
	#isBusy = false;

	constructor(dependencies: CausalityRefreshDependencies) {
		this.#dependencies = dependencies;
	}

	/** Call when an event is selected and loaded. */
	onSelected(): void {
		this.#seenEvents = this.#dependencies.store.get().run.committedEvents;
		this.#requestedAtMs = this.#now();
	}

	/** Call on every update of the run. */
	async onRun(): Promise<void> {
		const { store, load } = this.#dependencies;
		const { selection, causality, run } = store.get();
		if (this.#isBusy || selection?.kind !== "event" || causality?.index !== selection.index || causality.future.size >= causalityMax) return;
		if (run.committedEvents <= this.#seenEvents || (run.mode === "running" && this.#now() < this.#requestedAtMs + intervalMs)) return;
		this.#isBusy = true;
		this.onSelected();
		const loaded = await load(selection.index);
		this.#isBusy = false;
		const latest = store.get();
		if (loaded?.causality == null || latest.selection?.kind !== "event" || latest.selection.index !== selection.index) return;
		// Keep the old detail unless it changed, so that the inspector is not reset.
		const hasChanged = loaded.detail?.neighbours.length !== latest.detail?.neighbours.length;
		store.set({ causality: loaded.causality, ...(hasChanged ? { detail: loaded.detail } : {}) });
		await this.onRun();
	}

	#now(): number {
		return this.#dependencies.nowMs?.() ?? performance.now();
	}
}
