/**
 * Publishes the snapshot at the displayed time, whether pushed by a live run or fetched from the log, along with the
 * throttled list snapshot and the node roles. Keeps one request in flight; the latest seek wins and cancels a slow
 * request. No rendering.
 */

import type { LabClient } from "../../../../../contract/client.ts";
import { roleResolver } from "../../../../../os/profiles.ts";
import { noNodeRoles } from "../../../../../shared/projection/node-roles.ts";
import type { StateSnapshot } from "../../../../state/contract-types.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import type { Store } from "../../../../state/store.ts";
import { type BusyIndicator, busyDelayMs } from "../busy-indicator.ts";
import { isPlaying, type RunState } from "../run-state.ts";
import { LatestFactsFeed } from "./latest-facts-feed.ts";
import { SeekGuard } from "./seek-guard.ts";
import { Throttle } from "./throttle.ts";

/**
 * Nobody reads numbers faster, and rendering rows is the page's largest cost. Canvases are not throttled. Lists change
 * together with a snapshot where possible, which saves a layout.
 */
const listIntervalMs = 125;

export interface SnapshotFeedDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	readonly busyIndicator: BusyIndicator;
	fail(error: unknown): void;
}

export class SnapshotFeed {
	readonly #dependencies: SnapshotFeedDependencies;
	readonly #roleFacts: LatestFactsFeed;
	readonly #listThrottle: Throttle;
	readonly #requests = new LatestRequest<number>({ run: (atUs, signal) => this.#fetch(atUs, signal) });
	readonly #guard = new SeekGuard(() => this.#dependencies.busyIndicator.setOutdated(this, true));
	/** When the latest request was sent. */
	#sentMs = 0;

	constructor(dependencies: SnapshotFeedDependencies) {
		const { client, store } = dependencies;
		const { plan, run } = store.get();
		this.#dependencies = dependencies;
		this.#listThrottle = new Throttle({
			action: () => store.set({ listed: store.get().shown }),
			intervalMs: listIntervalMs,
			trailingDelayMs: listIntervalMs,
		});
		this.#roleFacts = new LatestFactsFeed({
			client,
			runId: run.id,
			names: roleResolver.factNameIndexes(plan),
			fail: (error) => dependencies.fail(error),
			onFacts: (entries) =>
				store.set({ nodeRoles: roleResolver.resolve(plan, entries, store.get().shown?.view.nodes ?? []) }),
			onOutdated: () => store.set({ nodeRoles: noNodeRoles }),
		});
	}

	close(): void {
		this.#requests.close();
		this.#guard.close();
		this.#roleFacts.close();
		this.#listThrottle.close();
	}

	/** @param changes other fields to set in the same update, because each update runs every selector of the page */
	show(shown: StateSnapshot, changes: Partial<RunState> = {}): void {
		const { store } = this.#dependencies;
		store.set({
			shownSeekCount: changes.seekCount ?? store.get().seekCount,
			...changes,
			shown,
			shownMs: performance.now(),
		});
		this.#listThrottle.trigger(!isPlaying(store.get()));
		const { cursorUs, shownSeekCount: seekCount } = store.get();
		const { events, virtualUs } = shown.view;
		const position = cursorUs === null ? { atUs: null, version: events } : { atUs: virtualUs, version: 0 };
		this.#roleFacts.request({ ...position, seekCount });
		this.#onShown(seekCount);
	}

	#onShown(seekCount: number): void {
		const { store, busyIndicator } = this.#dependencies;
		// The present of a live run arrives without a request.
		if (seekCount === store.get().seekCount) this.#guard.onRequest(seekCount);
		busyIndicator.setOutdated(this, !this.#guard.onAnswer(seekCount));
	}

	/** Fetches and shows the snapshot at `atUs`. */
	request(atUs: number): void {
		// Fast responses are shown while the user scrubs; a slow one for an old time is not worth waiting for.
		if (performance.now() - this.#sentMs >= busyDelayMs) this.#requests.abort();
		this.#guard.onRequest(this.#dependencies.store.get().seekCount);
		this.#requests.request(atUs);
	}

	/** Gives up a slow seek. */
	cancel(): void {
		this.#requests.cancel();
		this.#returnToShown();
	}

	async #fetch(atUs: number, signal: AbortSignal): Promise<void> {
		const { client, store, busyIndicator } = this.#dependencies;
		this.#sentMs = performance.now();
		const { seekCount } = store.get();
		this.#guard.onRequest(seekCount);
		const endRead = busyIndicator.beginRead();
		const view = await client
			.call("log.view", { runId: store.get().run.id, atUs }, { signal })
			.catch((error: unknown) => {
				if (signal.aborted) return;
				this.#dependencies.fail(error);
				const { cursorUs, isReplaying } = store.get();
				if (cursorUs === atUs || isReplaying) this.#returnToShown();
			});
		endRead();
		if (view !== undefined && store.get().cursorUs !== null) this.show(view, { shownSeekCount: seekCount });
	}

	/** Moves the cursor back from a time that was not read, so that the clock agrees with the picture. */
	#returnToShown(): void {
		const { store } = this.#dependencies;
		const { cursorUs, shown, present, seekCount } = store.get();
		if (cursorUs === null || shown === null) return;
		const shownUs = shown === present ? null : shown.view.virtualUs;
		store.set({ cursorUs: shownUs, isReplaying: false, seekCount: seekCount + 1 });
		this.show(shown);
	}
}
