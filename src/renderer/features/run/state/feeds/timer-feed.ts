/** Fetches the nodes' timers at the displayed time, while the run is paused or plays in slow motion. No rendering. */
import type { CallReply } from "../../../../../contract/calls.ts";
import type { LabClient } from "../../../../../contract/client.ts";
import { ignoreEndedRun } from "../../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import { isSlowMotion, type RunState } from "../run-state.ts";

const cooldownMsMin = 120;

export type NextTimer = CallReply<"log.timers">["timers"][number];

const noTimers: readonly NextTimer[] = [];

/** Changes whenever the timers may have changed; null while none are shown. */
function positionOf(state: RunState): string | null {
	const { run, cursorUs } = state;
	if (run.events === 0 || run.isScratch === true || !isSlowMotion(state)) return null;
	return cursorUs === null ? `event ${run.events}` : `time ${Math.floor(cursorUs)}`;
}

export interface TimerDrawing {
	showsTimers(): boolean;
	subscribe(onChange: () => void): () => void;
}

export class TimerFeed {
	/** At most one for each node. They lag behind a moving time bar; `timerTag` leaves out those that no longer apply. */
	readonly store = new Store<{ readonly timers: readonly NextTimer[] }>({ timers: noTimers });
	readonly #client: Pick<LabClient, "call">;
	readonly #runStore: Store<RunState>;

	constructor({ client, store }: { readonly client: Pick<LabClient, "call">; readonly store: Store<RunState> }) {
		this.#client = client;
		this.#runStore = store;
	}

	/**
	 * A past time costs a rerun, so the feed asks only while the drawing has a place for timers.
	 * @returns a function that stops the feed
	 */
	start(drawing: TimerDrawing): () => void {
		const requests = new LatestRequest({
			run: (_, signal) => this.#fetch(signal),
			fail: ignoreEndedRun,
			cooldownMs: () => cooldownMsMin,
		});
		let requested: string | null = null;
		const refresh = (): void => {
			const position = drawing.showsTimers() ? positionOf(this.#runStore.get()) : null;
			if (position === requested) return;
			requested = position;
			if (position !== null) {
				requests.request();
				return;
			}
			requests.abort();
			this.store.set({ timers: noTimers });
		};
		const unsubscribes = [this.#runStore.subscribe(refresh), drawing.subscribe(refresh)];
		refresh();
		return () => {
			for (const unsubscribe of unsubscribes) unsubscribe();
			requests.close();
		};
	}

	async #fetch(signal: AbortSignal): Promise<void> {
		const state = this.#runStore.get();
		if (positionOf(state) === null) return;
		const atUs = state.cursorUs === null ? null : Math.floor(state.cursorUs);
		const { timers } = await this.#client.call("log.timers", { runId: state.run.id, atUs }, { signal });
		if (!signal.aborted) this.store.set({ timers: timers.length === 0 ? noTimers : timers });
	}
}
