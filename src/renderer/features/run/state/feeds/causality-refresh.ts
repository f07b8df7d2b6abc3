/**
 * Keeps the causal highlight current while a run advances: the selected event's future grows, its past does not.
 * Reloads after new events are committed, one request at a time and throttled during play. Stops once the future
 * reaches `causalEventsMax`.
 */

import { LatestRequest } from "../../../../state/latest-request.ts";
import type { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { causalEventsMax } from "./event-detail.ts";
import { Throttle } from "./throttle.ts";

export type LoadedEvent = Pick<RunState, "detail" | "causality">;

const intervalMs = 1_000;

export interface CausalityRefreshDependencies {
	readonly store: Store<RunState>;
	load(index: number, signal: AbortSignal): Promise<LoadedEvent>;
	fail(error: unknown): void;
}

export class CausalityRefresh {
	readonly #dependencies: CausalityRefreshDependencies;
	readonly #requests = new LatestRequest({
		run: (_, signal) => this.#reload(signal),
		fail: (error) => this.#dependencies.fail(error),
	});
	readonly #throttle = new Throttle({ action: () => this.#requests.request(), intervalMs });
	/** Number of committed events at the last request. */
	#seenEventCount = -1;

	constructor(dependencies: CausalityRefreshDependencies) {
		this.#dependencies = dependencies;
	}

	/** Call when an event is selected and loaded. */
	onSelected(): void {
		this.#seenEventCount = this.#dependencies.store.get().run.committedEvents;
		this.#throttle.trigger(true); // loads nothing, but restarts the interval
	}

	/** Call on every update of the run. */
	onRun(): void {
		const { run } = this.#dependencies.store.get();
		if (run.committedEvents > this.#seenEventCount) this.#throttle.trigger(run.mode !== "running");
	}

	close(): void {
		this.#throttle.close();
		this.#requests.close();
	}

	async #reload(signal: AbortSignal): Promise<void> {
		const { store, load } = this.#dependencies;
		const { selection, causality, run } = store.get();
		if (selection?.kind !== "event" || causality?.index !== selection.index) return;
		if (run.committedEvents <= this.#seenEventCount || causality.future.size >= causalEventsMax) return;
		this.#seenEventCount = run.committedEvents;
		const loaded = await load(selection.index, signal);
		const latest = store.get();
		if (latest.selection?.kind !== "event" || latest.selection.index !== selection.index) return;
		// Keep the old detail unless it changed, so that the inspector is not reset.
		const hasChanged = loaded.detail?.neighbours.length !== latest.detail?.neighbours.length;
		store.set({ causality: loaded.causality, ...(hasChanged ? { detail: loaded.detail } : {}) });
	}
}
