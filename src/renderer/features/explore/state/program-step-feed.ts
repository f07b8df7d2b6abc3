/**
 * Fetches the program step and the programs' states at a run's displayed time, and moves between steps. The displayed
 * time and the selection are the only position, so every view follows a move, and the steps follow every view. No
 * rendering.
 */
import type { LabClient } from "../../../../shared/contract/client.ts";
import { statusIntervalMs } from "../../../../shared/contract/pushes.ts";
import type { EventPlace, StepReply } from "../../../../shared/contract/step-views.ts";
import { ignoreRejection } from "../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { isPlaying, type RunState, type Selection, shownUs } from "./run-state.ts";

const playingIntervalMs = statusIntervalMs * 3;
const staleAfterMs = 400;
const retryMs = 400;
const attemptsMax = 8;
/** A live run advances by at most this many events in search of the next step. */
const liveEventsMax = 200;

/** The part of a run controller that the feed needs. */
export interface SteppedRun {
	readonly store: Store<RunState>;
	readonly client: LabClient;
	readonly canAdvance: boolean;
	pause(): Promise<void>;
	seek(atUs: number): void;
	select(selection: Selection): Promise<void>;
}

export interface ProgramStepState {
	/** Null until the first reply. */
	readonly reply: StepReply | null;
	/** The node whose steps are shown; null for all. */
	readonly node: number | null;
	/** The reply is for an earlier position. */
	readonly isLoading: boolean;
	/** It has been so for a noticeable time, so views must not present it as current. */
	readonly isStale: boolean;
	/** Why the last request failed; empty if it did not. */
	readonly failure: string;
}

interface StepQuery {
	readonly atUs: number;
	readonly index: number | null;
	readonly node: number | null;
}

export class ProgramStepFeed {
	readonly store = new Store<ProgramStepState>({
		reply: null,
		node: null,
		isLoading: false,
		isStale: false,
		failure: "",
	});
	readonly #run: SteppedRun;
	readonly #requests = new LatestRequest<StepQuery>({
		run: (query, signal) => this.#fetch(query, signal),
		cooldownMs: (durationMs) =>
			this.#failureCount > 0 ? retryMs : isPlaying(this.#run.store.get()) ? playingIntervalMs - durationMs : 0,
	});
	#latest: StepQuery | null = null;
	/** Identifies the latest query and the length of the log at that time. */
	#latestKey = "";
	#failureCount = 0;
	#staleTimer: ReturnType<typeof setTimeout> | undefined;
	#watcherCount = 0;
	#unsubscribe = (): void => {};
	/** Moves run in order, so that no key press is lost. */
	#moves = Promise.resolve();
	#isMoving = false;

	constructor(run: SteppedRun) {
		this.#run = run;
	}

	/** Keeps the store current until the returned function is called. */
	watch(): () => void {
		if (this.#watcherCount++ === 0) {
			this.#unsubscribe = this.#run.store.subscribe(() => this.#refresh());
			this.#refresh();
		}
		return () => {
			if (--this.#watcherCount > 0) return;
			this.#unsubscribe();
			this.#requests.abort();
			this.#latestKey = "";
			this.#clearStaleTimer();
		};
	}

	whenIdle(): Promise<void> {
		return this.#requests.whenIdle();
	}

	showNode(node: number | null): void {
		this.store.set({ node });
		this.#refresh();
	}

	/** Goes to the previous or next step. At the end of a live run, the run advances. */
	move(direction: "previous" | "next"): Promise<void> {
		this.#moves = this.#moves.then(() => this.#move(direction)).catch(ignoreRejection);
		return this.#moves;
	}

	/**
	 * Goes to an event, and so to the step that contains it.
	 * @param node the event's node, which replaces a chosen node
	 */
	goTo({ index, atUs }: EventPlace, node?: number): void {
		this.#isMoving = true;
		if (node !== undefined && this.store.get().node !== null) this.store.set({ node });
		this.#run.seek(atUs);
		void this.#run.select({ kind: "event", index });
		this.#isMoving = false;
		this.#refresh();
	}

	async #move(direction: "previous" | "next"): Promise<void> {
		if (isPlaying(this.#run.store.get())) await this.#run.pause();
		await this.whenIdle();
		const { reply } = this.store.get();
		const target = reply?.[direction] ?? (direction === "next" && reply !== null ? await this.#runToNextStep() : null);
		if (target !== null) this.goTo(target);
	}

	async #runToNextStep(): Promise<EventPlace | null> {
		const { client, store } = this.#run;
		const { reply, node } = this.store.get();
		const { id: runId } = store.get().run;
		const query = { runId, atUs: reply?.step?.atUs ?? 0, index: reply?.step?.index ?? null, node };
		for (let count = 0; count < liveEventsMax && this.#run.canAdvance; count++) {
			await client.call("runs.stepEvent", { runId });
			const { step, next } = await client.call("log.step", query);
			const found = query.index === null ? (step ?? next) : next;
			if (found === null) continue;
			await this.#whenReached(found.atUs);
			return { index: found.index, atUs: found.atUs };
		}
		return null;
	}

	/** A seek cannot pass the time of the run's last status, which can arrive after the log has the step. */
	#whenReached(atUs: number): Promise<void> {
		const { store } = this.#run;
		return new Promise((resolve) => {
			const check = (): void => {
				if (store.get().run.virtualUs < atUs && this.#run.canAdvance) return;
				unsubscribe();
				resolve();
			};
			const unsubscribe = store.subscribe(check);
			check();
		});
	}

	#refresh(): void {
		if (this.#isMoving || this.#watcherCount === 0) return;
		const state = this.#run.store.get();
		const query = {
			atUs: Math.floor(shownUs(state)),
			index: state.selection?.kind === "event" ? state.selection.index : null,
			node: this.store.get().node,
		};
		const key = `${query.atUs} ${query.index} ${query.node} ${state.run.events} ${state.run.mode}`;
		if (key === this.#latestKey) return;
		this.#latest = query;
		this.#latestKey = key;
		this.#failureCount = 0;
		this.store.set({ isLoading: true });
		this.#staleTimer ??= setTimeout(() => this.store.set({ isStale: true }), staleAfterMs);
		// A replay towards a position that the user has left is wasted. During play, each reply is worth showing.
		if (!isPlaying(state)) this.#requests.abort();
		this.#requests.request(query);
	}

	#clearStaleTimer(): void {
		clearTimeout(this.#staleTimer);
		this.#staleTimer = undefined;
	}

	async #fetch(query: StepQuery, signal: AbortSignal): Promise<void> {
		try {
			const reply = await this.#run.client.call(
				"log.step",
				{ runId: this.#run.store.get().run.id, ...query },
				{ signal },
			);
			this.#failureCount = 0;
			this.#clearStaleTimer();
			this.store.set({ reply, isLoading: query !== this.#latest, isStale: false, failure: "" });
		} catch (error) {
			if (signal.aborted) return;
			// The call fails while a new run or branch is not in its file yet.
			if (++this.#failureCount < attemptsMax && this.#watcherCount > 0) this.#requests.request(this.#latest ?? query);
			else this.store.set({ isLoading: false, failure: error instanceof Error ? error.message : String(error) });
			ignoreRejection(error);
		}
	}
}
