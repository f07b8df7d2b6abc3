/**
 * Fetches the program step and the programs' states at a run's displayed time. The displayed time and the selection are
 * the only position, so the steps follow every view. No rendering.
 */
import type { LabClient } from "../../../../../contract/client.ts";
import { statusIntervalMs } from "../../../../../contract/pushes.ts";
import type { StepReply } from "../../../../../contract/step-views.ts";
import { ignoreRejection } from "../../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import { isPlaying, type RunState, shownUs } from "../run-state.ts";

const playingIntervalMs = statusIntervalMs * 3;
const staleAfterMs = 400;

/** The part of a run controller that the feed needs. */
export interface ProgramStepSource {
	readonly id: string;
	readonly state: RunState;
	readonly store: Store<RunState>;
	readonly client: LabClient;
}

export interface ProgramStepState {
	/** Null until the first reply. */
	readonly reply: StepReply | null;
	/** The node whose steps are shown; null for all. */
	readonly node: number | null;
	/** Only the steps that receive or send a message of this type are shown; null for all. */
	readonly messageType: string | null;
	/** Only the steps with these events of one request are shown; null for all. */
	readonly events: readonly number[] | null;
	/** Moves skip the steps that do not change the state. */
	readonly skipsUnchanged: boolean;
	/** A search for a change of the state is pending. */
	readonly isSearching: boolean;
	/** Why the last search from this position found no step; otherwise empty. */
	readonly searchResult: string;
	/** A request for the current position is pending. */
	readonly isLoading: boolean;
	/** The reply is outdated, because that request is slow or has failed. Views must not present it as current. */
	readonly isStale: boolean;
	/** Why the last request failed; empty if it did not. */
	readonly failure: string;
}

type StepFilter = Pick<ProgramStepState, "node" | "messageType" | "events">;

interface StepQuery {
	readonly position: { readonly atUs: number; readonly index: number | null } & StepFilter;
	/** Identifies the position and the length of the log. Equal keys have equal replies. */
	readonly key: string;
	/** Changes with a seek, the selection or the filter, but not as the run plays. */
	readonly subject: string;
	readonly isPlaying: boolean;
}

export class ProgramStepFeed {
	readonly store = new Store<ProgramStepState>({
		reply: null,
		node: null,
		messageType: null,
		events: null,
		skipsUnchanged: false,
		isSearching: false,
		searchResult: "",
		isLoading: false,
		isStale: false,
		failure: "",
	});
	readonly #run: ProgramStepSource;
	readonly #requests = new LatestRequest<StepQuery>({
		run: (query, signal) => this.#fetch(query, signal),
		cooldownMs: (durationMs) => (isPlaying(this.#run.state) ? playingIntervalMs - durationMs : 0),
	});
	#latestQuery: StepQuery | null = null;
	#staleTimer: ReturnType<typeof setTimeout> | undefined;
	#watcherCount = 0;
	#isBatching = false;
	#leaving = new AbortController();

	constructor(run: ProgramStepSource) {
		this.#run = run;
	}

	/** Keeps the store current until the returned function is called. */
	watch(): () => void {
		this.#watcherCount++;
		const unsubscribe = this.#run.store.subscribe(() => this.#refresh());
		this.#refresh();
		return () => {
			unsubscribe();
			this.#watcherCount--;
			if (this.#watcherCount > 0) return;
			this.#requests.abort();
			this.#leave();
			this.#latestQuery = null;
			this.#clearStaleTimer();
		};
	}

	/** Aborted when the user leaves the current position, or no view shows it any more. */
	get positionSignal(): AbortSignal {
		return this.#leaving.signal;
	}

	whenIdle(): Promise<void> {
		return this.#requests.whenIdle();
	}

	filter(changes: Partial<StepFilter>): void {
		this.store.set(changes);
		this.#refresh();
	}

	/** Applies several changes of the position, and fetches only the resulting one. */
	batch(changePosition: () => void): void {
		this.#isBatching = true;
		changePosition();
		this.#isBatching = false;
		this.#refresh();
	}

	#refresh(): void {
		if (this.#isBatching || this.#watcherCount === 0) return;
		const { state } = this.#run;
		const query = toStepQuery(state, this.store.get());
		if (query.key === this.#latestQuery?.key) return;
		if (JSON.stringify(query.position) !== JSON.stringify(this.#latestQuery?.position)) this.#leave();
		const previous = this.#latestQuery;
		const isPlayingOn = previous?.subject === query.subject && (previous.isPlaying || query.isPlaying);
		this.#latestQuery = query;
		this.store.set({ isLoading: true });
		// Without a seek, the last step stays until a newer one arrives, also when the run pauses.
		if (!isPlayingOn) this.#staleTimer ??= setTimeout(() => this.store.set({ isStale: true }), staleAfterMs);
		// A replay towards a position that the user has left is wasted. During play, each reply is worth showing.
		if (!isPlaying(state)) this.#requests.abort();
		this.#requests.request(query);
	}

	#leave(): void {
		this.#leaving.abort();
		this.#leaving = new AbortController();
		this.store.set({ searchResult: "" });
	}

	#clearStaleTimer(): void {
		clearTimeout(this.#staleTimer);
		this.#staleTimer = undefined;
	}

	async #fetch(query: StepQuery, signal: AbortSignal): Promise<void> {
		const { client, id: runId } = this.#run;
		let outcome: Partial<ProgramStepState>;
		try {
			const reply = await client.call("log.step", { runId, ...query.position }, { signal });
			outcome = { reply, isStale: false, failure: "" };
		} catch (error) {
			if (signal.aborted) return;
			ignoreRejection(error);
			outcome = { isStale: true, failure: error instanceof Error ? error.message : String(error) };
		}
		this.#clearStaleTimer();
		this.store.set({ ...outcome, isLoading: query !== this.#latestQuery });
	}
}

function toStepQuery(state: RunState, { node, messageType, events }: StepFilter): StepQuery {
	const { selection, run } = state;
	const atUs = Math.floor(shownUs(state));
	const index = selection?.kind === "event" ? selection.index : null;
	const subject = JSON.stringify([state.seekCount, index, node, messageType, events]);
	return {
		subject,
		isPlaying: isPlaying(state),
		position: { atUs, index, node, messageType, events },
		key: JSON.stringify([atUs, index, node, messageType, events, run.events, run.mode]),
	};
}
