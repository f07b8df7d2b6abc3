/** Fetches the scrubber's fault markers as a run advances: at most twice a second, one request at a time. No rendering. */
import type { LabClient } from "../../shared/contract/client.ts";
import type { RunState } from "./run-state.ts";
import type { Store } from "./store.ts";

const intervalMs = 500;

export class MarksFeed {
	readonly #client: LabClient;
	readonly #store: Store<RunState>;
	/** Aborted when the run is closed. */
	readonly #closeSignal: AbortSignal;
	#requestedAtMs = 0;
	#isBusy = false;
	/** A forced refresh arrived during a request, whose response may be stale. */
	#isRefreshQueued = false;

	constructor(client: LabClient, store: Store<RunState>, closeSignal: AbortSignal) {
		this.#client = client;
		this.#store = store;
		this.#closeSignal = closeSignal;
	}

	/** @param isForced skip the throttle, e.g. when the run has ended and no further update will come */
	refresh(isForced = false): void {
		if (this.#closeSignal.aborted || (!isForced && performance.now() - this.#requestedAtMs < intervalMs)) return;
		if (this.#isBusy) this.#isRefreshQueued ||= isForced;
		else void this.#fetch();
	}

	async #fetch(): Promise<void> {
		const { run } = this.#store.get();
		this.#requestedAtMs = performance.now();
		this.#isBusy = true;
		const range = { fromUs: 0, toUs: run.untilUs, buckets: 1, nodes: [0] };
		const density = await this.#client.call("log.density", { run: run.run, ...range }, { signal: this.#closeSignal }).catch(() => undefined);
		this.#isBusy = false;
		if (density !== undefined) this.#store.set({ marks: density.faults, marksOmitted: density.faultsOmitted });
		if (!this.#isRefreshQueued) return;
		this.#isRefreshQueued = false;
		this.refresh(true);
	}
}
