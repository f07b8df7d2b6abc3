/**
 * Fetches the account of a run as the displayed time changes. Keeps one request in flight, and spaces the requests
 * while the run plays. After an error it waits for `retry`. No rendering.
 */
import type { LabClient } from "../../../../../contract/client.ts";
import { type Health, unknownHealth } from "../../../../../shared/health/health.ts";
import type { TurningPoint } from "../../../../../shared/narration/turning-point.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import { isPlaying, listedUs, type RunState, shownUs } from "../run-state.ts";
import { keepIfEqual } from "./marks-feed.ts";
import { SeekGuard } from "./seek-guard.ts";

const playingIntervalMs = 500;
/** While the run plays, a slow query is followed by a pause of its own length, up to this limit. */
const cooldownMsMax = 1_000;

export interface Account {
	readonly status: "loading" | "ready" | "failed";
	/** In log order. They continue beyond the displayed time, to the end of the log. */
	readonly points: readonly TurningPoint[];
	readonly health: Health;
	/** The log has been read at least up to this time. */
	readonly readUs: number;
	/** It is from before a seek. Its periods and points still hold, but it has no counts. */
	readonly isOutdated: boolean;
}

export interface TurningPointFeedDependencies {
	readonly client: Pick<LabClient, "call">;
	readonly store: Pick<Store<RunState>, "get" | "subscribe">;
	fail(error: unknown): void;
}

/** A request that does damage, such as erasing drives, has only a turning point. */
export function hasFaults({ health, points }: Account): boolean {
	return health.faults.length > 0 || points.some(({ tone }) => tone === "fault");
}

/** Whether something may have happened by the displayed time that an account read up to `readUs` lacks. */
export function isAccountBehind(state: RunState, readUs: number): boolean {
	return readUs < shownUs(state) || (state.cursorUs === null && isPlaying(state));
}

/** Whether the account speaks for the displayed time. One that lags behind a playing run does, until a newer arrives. */
export function accountStanding({ status, isOutdated }: Account): "current" | "behind" | "failed" {
	if (status === "failed") return "failed";
	return status === "loading" || isOutdated ? "behind" : "current";
}

/** Changes whenever the answer could. */
function versionOf(state: RunState): string {
	const { cursorUs, listed, present, run, seekCount } = state;
	const events = `${listed?.view.events} ${present?.view.events}`;
	return `${listedUs(state)} ${seekCount} ${cursorUs === null} ${events} ${run.finished}`;
}

export class TurningPointFeed {
	readonly store = new Store<Account>({
		status: "loading",
		points: [],
		health: unknownHealth,
		readUs: 0,
		isOutdated: false,
	});
	readonly #dependencies: TurningPointFeedDependencies;
	readonly #guard = new SeekGuard(() => {
		this.store.set({ isOutdated: true, health: { ...this.get().health, work: unknownHealth.work } });
	});
	#requests: LatestRequest | null = null;
	#version = "";
	#readerCount = 0;
	#stop: (() => void) | null = null;

	constructor(dependencies: TurningPointFeedDependencies) {
		this.#dependencies = dependencies;
	}

	get(): Account {
		return this.store.get();
	}

	/** The feed runs for as long as it has a subscriber. */
	subscribe = (listener: () => void): (() => void) => {
		const unsubscribe = this.store.subscribe(listener);
		if (this.#readerCount++ === 0) this.#stop = this.start();
		return () => {
			unsubscribe();
			if (--this.#readerCount === 0) this.#stop?.();
		};
	};

	/** @returns a function that stops the feed and cancels its request */
	start(): () => void {
		const { store } = this.#dependencies;
		const requests = new LatestRequest({
			run: (_, signal) => this.#fetch(signal),
			cooldownMs: (durationMs) =>
				isPlaying(store.get()) ? Math.min(cooldownMsMax, Math.max(playingIntervalMs, durationMs)) : 0,
		});
		this.#requests = requests;
		this.#version = "";
		const unsubscribe = store.subscribe(() => this.#refresh());
		this.#refresh();
		return () => {
			unsubscribe();
			this.#guard.close();
			requests.close();
		};
	}

	retry(): void {
		this.store.set({ status: "loading" });
		this.#requests?.request();
	}

	#refresh(): void {
		const state = this.#dependencies.store.get();
		if (!isPlaying(state)) this.#requests?.endCooldown();
		const version = versionOf(state);
		if (version === this.#version) return;
		this.#version = version;
		this.#guard.onRequest(state.seekCount);
		this.#requests?.request();
	}

	async #fetch(signal: AbortSignal): Promise<void> {
		if (this.store.get().status === "failed") return;
		const { client, store } = this.#dependencies;
		const state = store.get();
		const readUs = Math.max(state.run.virtualUs, shownUs(state));
		// A playing run moves on while the request travels, and the reply should include that.
		const toUs = state.cursorUs ?? Math.max(readUs, state.run.untilUs);
		const request = { runId: state.run.id, fromUs: 0, toUs: Math.round(toUs) };
		try {
			const { points, later, health } = await client.call("log.turningPoints", request, { signal });
			if (signal.aborted || !this.#guard.onAnswer(state.seekCount)) return;
			this.#publish({ points: [...points, ...later], health, readUs });
		} catch (error) {
			if (signal.aborted) return;
			this.store.set({ status: "failed" });
			this.#dependencies.fail(error);
		}
	}

	/** Most replies repeat the previous one, and need no rendering. */
	#publish({ points, health, readUs }: Pick<Account, "points" | "health" | "readUs">): void {
		const previous = this.store.get();
		const faults = keepIfEqual(previous.health.faults, health.faults);
		this.store.set({
			status: "ready",
			points: keepIfEqual(previous.points, points),
			health: { ...health, faults },
			readUs,
			isOutdated: false,
		});
	}
}

const feeds = new WeakMap<TurningPointFeedDependencies, TurningPointFeed>();

/** One feed serves the status sentence, the turning points and the time bar of a run. */
export function accountFeedOf(run: TurningPointFeedDependencies): TurningPointFeed {
	const feed = feeds.get(run) ?? new TurningPointFeed(run);
	feeds.set(run, feed);
	return feed;
}
