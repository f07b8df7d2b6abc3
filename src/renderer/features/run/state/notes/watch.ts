/**
 * Watching a session: the run plays from stop to stop, as recorded, and the screen offers no tools. It only moves the
 * time cursor, so it never changes the session. No rendering.
 */
import type { CallReply } from "../../../../../contract/calls.ts";
import { importances } from "../../../../../shared/narration/turning-point.ts";
import { usPerSecond } from "../../../../../shared/units.ts";
import { Store } from "../../../../state/store.ts";
import type { Account } from "../feeds/turning-point-feed.ts";
import type { PanelController } from "../layout/panel-controller.ts";
import type { PlaybackRoute } from "../playback.ts";
import type { RunSelection } from "../run-selection.ts";
import { type RunState, shownUs } from "../run-state.ts";
import { quickenStep, type ReadAccount, readTurningPointStops, type Stop, stopsOfNotes } from "./stops.ts";

/** At the lab's own speed, this many seconds before and after a stop, a fault or a major turning point are not hurried. */
const nearSeconds = 1.5;

export interface WatchState {
	/** Ascending. Null until they are loaded. */
	readonly stops: readonly Stop[] | null;
	/** The stop that the run is paused at. */
	readonly current: Stop | null;
	/** Where playing leads; null for the end of the run. */
	readonly next: Stop | null;
	/** Nothing has played yet, or the end is reached, so the main button starts from the beginning. */
	readonly offersStart: boolean;
	/** Where the user was before watching; null if the session was opened for watching. */
	readonly origin: Pick<RunState, "cursorUs"> | null;
}

/** The part of `RunController` that watching uses. */
interface WatchedRun {
	readonly store: Store<RunState>;
	readonly canAdvance: boolean;
	readonly panels: Pick<PanelController, "setSide" | "reset">;
	readonly selection: Pick<RunSelection, "pick" | "select">;
	enter(mode: RunState["mode"]): void;
	pause(): Promise<void>;
	showPresent(): void;
	showRecorded(atUs: number): void;
	queryLog(
		name: "log.turningPoints",
		range: { readonly fromUs: number; readonly toUs: number },
	): Promise<CallReply<"log.turningPoints"> | undefined>;
}

export interface WatchDependencies {
	readonly run: WatchedRun;
	readonly playback: { start(): void; stop(): void };
	account(): Account;
}

const notWatching: WatchState = { stops: null, current: null, next: null, offersStart: false, origin: null };

export class WatchController {
	readonly store = new Store(notWatching);
	readonly #dependencies: WatchDependencies;
	#loading: Promise<void> = Promise.resolve();
	/** The notes that the stops were made from. */
	#notes: RunState["pinnedNotes"] | null = null;
	/** The number of the stop that was shown last. It tells apart several stops at one time. */
	#reachedNumber = 0;
	/** The time at which the start is offered, until the clock leaves it. */
	#offeredAtUs: number | null = null;

	constructor(dependencies: WatchDependencies) {
		this.#dependencies = dependencies;
		dependencies.run.store.subscribe(() => this.#isWatching && this.#update());
	}

	get #state(): RunState {
		return this.#dependencies.run.store.get();
	}

	get #isWatching(): boolean {
		return this.#state.mode === "watching";
	}

	/** Shows a session that was just opened at `atUs`, and offers to watch it from the start. */
	offer(atUs: number): void {
		this.#dependencies.run.enter("watching");
		this.#dependencies.playback.stop();
		this.#offeredAtUs = atUs;
		this.#reachedNumber = 0;
		this.#dependencies.run.showRecorded(atUs);
		this.#update();
	}

	/** Plays from the start to the first stop. */
	async start(): Promise<void> {
		const { run } = this.#dependencies;
		const wasWatching = this.#isWatching;
		if (!wasWatching) await run.pause();
		run.enter("watching");
		if (!wasWatching) {
			this.store.set({ origin: { cursorUs: this.#state.cursorUs } });
			run.selection.pick([]);
			void run.selection.select(null);
			run.panels.reset();
		}
		run.panels.setSide("home");
		this.offer(0);
		await this.#loading;
		if (!this.#isWatching || this.#offeredAtUs !== 0) return;
		const [first] = this.store.get().stops ?? [];
		if (first?.atUs === 0) this.show(first);
		else this.#play();
	}

	/** Restores the tools, and returns to where the user was before watching. */
	stop(): void {
		const { run, playback } = this.#dependencies;
		playback.stop();
		const { origin } = this.store.get();
		run.enter("working");
		if (origin?.cursorUs === null) run.showPresent();
		else if (origin !== null) run.showRecorded(origin.cursorUs);
	}

	/** The run has entered another mode, and stays at the displayed time. */
	onLeft(): void {
		const { run } = this.#dependencies;
		this.#notes = null;
		this.store.set(notWatching);
		if (run.canAdvance && shownUs(this.#state) >= this.#state.run.virtualUs) run.showPresent();
	}

	/** Plays to the next stop, or pauses. At the end, starts again. */
	async toggle(): Promise<void> {
		if (this.#state.isReplaying) this.#dependencies.playback.stop();
		else if (this.store.get().offersStart) await this.start();
		else await this.forward();
	}

	/** A clicker's step: plays to the next stop or, if already on the way, jumps there. It stays at the end. */
	async forward(): Promise<void> {
		this.#dependencies.run.enter("watching");
		await this.#loading;
		if (!this.#isWatching) return;
		if (this.#offeredAtUs !== null) return this.start();
		const { next } = this.store.get();
		const isThere = (next?.atUs ?? this.#state.run.virtualUs) === shownUs(this.#state);
		if (this.#state.isReplaying || isThere) this.show(next);
		else this.#play();
	}

	/** Jumps to the previous stop, or before the first to the start. */
	async back(): Promise<void> {
		this.#dependencies.run.enter("watching");
		await this.#loading;
		if (!this.#isWatching) return;
		const { stops, current, next } = this.store.get();
		const number = (current ?? next)?.number ?? Number.POSITIVE_INFINITY;
		const previous = stops?.findLast((stop) => stop.number < number);
		if (previous === undefined) this.offer(0);
		else this.show(previous);
	}

	/** Pauses at a stop. @param stop null for the end of the run */
	show(stop: Pick<Stop, "number" | "atUs"> | null): void {
		const { run, playback } = this.#dependencies;
		playback.stop();
		this.#offeredAtUs = null;
		this.#reachedNumber = stop?.number ?? Number.POSITIVE_INFINITY;
		run.showRecorded(Math.min(stop?.atUs ?? Number.POSITIVE_INFINITY, this.#state.run.virtualUs));
		this.#update();
	}

	/** For the next frame of playback; null unless the session is being watched. */
	get route(): PlaybackRoute | null {
		const { run, plan, marks } = this.#state;
		if (!this.#isWatching) return null;
		const { stops, next } = this.store.get();
		const stopUs = Math.min(next?.atUs ?? run.virtualUs, run.virtualUs);
		const labSpeed = plan.freePlay?.speed ?? 1;
		const nearUs = nearSeconds * usPerSecond * (labSpeed === "max" ? 1 : labSpeed);
		const majorPoints = this.#dependencies.account().points.filter(({ importance }) => importance >= importances.major);
		const landmarks = [...(stops ?? []), ...marks, ...majorPoints];
		const lengthen = (atUs: number, stepUs: number): number => {
			const fromUs = landmarks.reduce((us, each) => (each.atUs <= atUs ? Math.max(us, each.atUs) : us), 0);
			const toUs = landmarks.reduce((us, each) => (each.atUs > atUs ? Math.min(us, each.atUs) : us), stopUs);
			return quickenStep(atUs, stepUs, { fromUs, toUs, nearUs });
		};
		return { stopUs, lengthen, arrive: () => this.show(next) };
	}

	#play(): void {
		this.#offeredAtUs = null;
		this.#dependencies.playback.start();
	}

	#update(): void {
		const { pinnedNotes, isReplaying, run } = this.#state;
		if (pinnedNotes !== this.#notes) {
			this.#notes = pinnedNotes;
			this.store.set({ stops: pinnedNotes.length > 0 ? stopsOfNotes(pinnedNotes) : null });
			this.#loading = pinnedNotes.length > 0 ? Promise.resolve() : this.#loadTurningPoints();
		}
		const atUs = shownUs(this.#state);
		if (atUs !== this.#offeredAtUs) this.#offeredAtUs = null;
		const isOffered = this.#offeredAtUs !== null;
		const stops = this.store.get().stops ?? [];
		const here = isOffered ? [] : stops.filter((stop) => stop.atUs === atUs);
		const reached = here.find(({ number }) => number === this.#reachedNumber) ?? here[0];
		const isAhead = (stop: Stop): boolean => (reached === undefined ? stop.atUs > atUs : stop.number > reached.number);
		const next = (isOffered ? stops[0] : stops.find(isAhead)) ?? null;
		const offersStart = isOffered || (next === null && atUs >= run.virtualUs);
		this.store.set({ current: isReplaying ? null : (reached ?? null), next, offersStart });
	}

	async #loadTurningPoints(): Promise<void> {
		const { run } = this.#dependencies;
		const notes = this.#notes;
		const readAccount: ReadAccount = (atUs) => run.queryLog("log.turningPoints", { fromUs: atUs, toUs: atUs });
		const stops = await readTurningPointStops(readAccount, this.#state.plan.nodes);
		if (notes !== this.#notes) return;
		this.store.set({ stops });
		this.#update();
	}
}
