/**
 * Moves the displayed time of one run: plays, pauses, seeks and steps, in the live run or in its recording. Every method
 * acts at once; `RunController` queues the user's actions. No rendering.
 */

import type { LabClient } from "../../../../contract/client.ts";
import { isEndless } from "../../../../shared/plan/free-play.ts";
import { type Speed, toLiveSpeed } from "../../../maths/speed-scale.ts";
import type { PausedPush, RunView, StatusPush, WaitFor } from "../../../state/contract-types.ts";
import type { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { SnapshotFeed } from "./feeds/snapshot-feed.ts";
import type { Playback } from "./playback.ts";
import { type RecordedStep, type SteppedRun, stepRecorded } from "./recorded-steps.ts";
import type { RunHost } from "./run-host.ts";
import { type RunState, shownUs } from "./run-state.ts";

export interface RunGoal {
	readonly untilUs: number | null;
	readonly waitFor: WaitFor | null;
}

export interface SeekOptions {
	/** Whether the change counts as a jump in `RunState.seekCount`. By default it does if the displayed time moves. */
	readonly isSeek?: boolean;
}

/** The part of `RunController` that moving in time uses. */
interface TimedRun extends SteppedRun {
	readonly id: string;
	readonly client: LabClient;
	readonly store: Store<RunState>;
	enter(mode: RunState["mode"]): void;
	beginWork(): void;
}

interface TimeControllerDependencies extends Pick<RunHost, "notify" | "attempt"> {
	readonly run: TimedRun;
	readonly playback: Playback;
	readonly snapshots: SnapshotFeed;
}

export class TimeController {
	readonly #dependencies: TimeControllerDependencies;
	readonly #run: TimedRun;
	readonly #playback: Playback;
	#pendingSpeedChanges = 0;
	/** The mode that the user has asked for, until the run reports it or pauses. */
	#askedMode: "running" | "paused" | null = null;
	/** Label of the pending "run until" condition; empty if there is none. */
	#waitLabel = "";
	/** The time that the live run was last asked to run to; null once it is there, or was asked for something else. */
	#goalUs: number | null = null;

	constructor(dependencies: TimeControllerDependencies) {
		this.#dependencies = dependencies;
		this.#run = dependencies.run;
		this.#playback = dependencies.playback;
	}

	/** Reconciles the speed and the mode that the user has asked for with those that the run reports. */
	onStatus({ run, speed }: StatusPush): void {
		// A status that was sent before the service got the user's new speed still has the old one.
		if (this.#pendingSpeedChanges === 0 && speed !== this.#run.state.speed) this.#run.store.set({ speed });
		if (run.mode === this.#askedMode) this.#askedMode = null;
	}

	/** Reports that the "run until" condition was met, which can happen too fast to see. */
	onPaused({ reason, virtualUs }: PausedPush): void {
		if (reason !== "asked" && reason !== "step") this.#askedMode = null;
		if (this.#waitLabel !== "" && reason === "predicate")
			this.#dependencies.notify("note", strings.run.conditionMet(this.#waitLabel, virtualUs), { runId: this.#run.id });
		this.#waitLabel = "";
		const goalUs = this.#goalUs;
		if (reason !== "until" || goalUs === null || virtualUs < goalUs) return;
		this.#goalUs = null;
		// A playing run is ahead of its latest status, so it may have passed the goal before the request arrived.
		if (virtualUs > goalUs) this.showRecorded(goalUs);
	}

	async play(): Promise<void> {
		this.#run.enter(this.#run.state.mode);
		this.#run.store.set({ isStepping: false });
		const { cursorUs, run } = this.#run.state;
		if (cursorUs === null) {
			if (this.#mode === "paused") await this.#setMode("running");
			if (this.#run.canAdvance) return;
			// The run has ended: replay it.
			this.seek(0);
			this.#playback.start();
			return;
		}
		if (cursorUs >= run.virtualUs && !this.#run.canAdvance) this.seek(0);
		this.#playback.start();
	}

	async pause(): Promise<void> {
		if (this.#run.state.cursorUs !== null) this.#playback.stop();
		else if (this.#run.canAdvance) await this.#setMode("paused");
	}

	/** The status that confirms Play or Pause can arrive after the next action. */
	get #mode(): RunView["mode"] {
		return (this.#run.canAdvance ? this.#askedMode : null) ?? this.#run.state.run.mode;
	}

	get isPlaying(): boolean {
		return this.#run.state.cursorUs === null ? this.#mode === "running" : this.#run.state.isReplaying;
	}

	#setMode(mode: "running" | "paused"): Promise<void> {
		const sent = this.#control(() =>
			this.#run.client.call(mode === "running" ? "runs.play" : "runs.pause", { runId: this.#run.id }),
		);
		this.#askedMode = mode;
		return sent;
	}

	async setSpeed(speed: Speed): Promise<void> {
		this.#run.store.set({ speed });
		if (!this.#run.canAdvance) return;
		this.#pendingSpeedChanges++;
		await this.#dependencies.attempt(
			this.#run.client.call("runs.setSpeed", { runId: this.#run.id, speed: toLiveSpeed(speed) }),
		);
		this.#pendingSpeedChanges--;
	}

	/** See `RunController.seek`. */
	seek(atUs: number): void {
		const { run, cursorUs, runAhead } = this.#run.state;
		const clampedUs = Math.min(Math.max(0, Math.round(atUs)), run.virtualUs);
		if (cursorUs === null && (this.#mode === "running" || runAhead !== null)) void this.pause();
		if (clampedUs === run.virtualUs && this.#run.canAdvance) {
			this.showPresent();
			return;
		}
		this.showRecorded(clampedUs);
	}

	/** Returns to the time that is still shown. */
	cancelSeek(): void {
		this.#playback.stop();
		this.#dependencies.snapshots.cancel();
	}

	/** Shows a time that the run has reached. A live run goes on meanwhile. */
	showRecorded(atUs: number, { isSeek = atUs !== shownUs(this.#run.state) }: SeekOptions = {}): void {
		const seekCount = this.#run.state.seekCount + Number(isSeek);
		this.#run.store.set({ cursorUs: atUs, seekCount, isStepping: false });
		this.#dependencies.snapshots.request(atUs);
	}

	/** Whether `goTo` can go past the present. Lessons and the workbench decide themselves how far their runs go. */
	get canRunAhead(): boolean {
		return this.#run.canAdvance && this.#run.state.run.isScratch !== true && this.#run.state.mode !== "watching";
	}

	async goTo(atUs: number): Promise<void> {
		const { virtualUs, untilUs } = this.#run.state.run;
		const toUs = Math.min(Math.round(atUs), untilUs);
		if (toUs <= virtualUs || !this.canRunAhead) {
			this.seek(toUs);
			return;
		}
		this.showPresent();
		const request = { runId: this.#run.id, untilUs: toUs, waitFor: null, isFullSpeed: true };
		await this.#control(() => this.#run.client.call("runs.runUntil", request), { untilUs: toUs, isFullSpeed: true });
	}

	async toEnd(): Promise<void> {
		this.#playback.stop();
		const { cursorUs, run } = this.#run.state;
		if (cursorUs === null) {
			if (this.#run.canAdvance && !isEndless(run))
				await this.#control(() => this.#run.client.call("runs.toEnd", { runId: this.#run.id }), {
					untilUs: run.untilUs,
					isFullSpeed: true,
				});
			return;
		}
		if (this.#run.canAdvance) this.showPresent();
		else this.seek(run.virtualUs);
	}

	/** Sends a request that replaces the goal of the live run, after the commands that were deferred to the old goal. */
	async #control(
		send: () => Promise<object>,
		{ untilUs, isFullSpeed }: { readonly untilUs: number | null; readonly isFullSpeed?: boolean } = { untilUs: null },
	): Promise<void> {
		this.#askedMode = null;
		this.#goalUs = untilUs;
		const runAhead = isFullSpeed && untilUs !== null ? { fromUs: this.#run.state.run.virtualUs, toUs: untilUs } : null;
		this.#run.store.set({ runAhead, isStepping: false });
		if ((await this.#dependencies.attempt(send())) === undefined) this.#run.store.set({ runAhead: null });
	}

	/** Shows the latest state of a live run, and follows it. */
	showPresent({
		isSeek = (this.#run.state.cursorUs ?? Infinity) < this.#run.state.run.virtualUs,
	}: SeekOptions = {}): void {
		const { present, mode, run } = this.#run.state;
		const seekCount = this.#run.state.seekCount + Number(isSeek);
		this.#run.store.set({
			cursorUs: mode === "watching" ? run.virtualUs : null,
			isReplaying: false,
			seekCount,
			isStepping: false,
		});
		if (present !== null) this.#dependencies.snapshots.show(present);
	}

	async stepEvent(): Promise<void> {
		if (this.#run.state.cursorUs === null && this.#run.canAdvance)
			await this.#stepLive(() => this.#run.client.call("runs.stepEvent", { runId: this.#run.id }));
		else await this.#stepRecorded({ kinds: null, backwards: false });
	}

	async stepMessage(): Promise<void> {
		this.#waitLabel = "";
		if (this.#run.state.cursorUs === null && this.#run.canAdvance)
			await this.#stepLive(() => this.#run.client.call("runs.stepMessage", { runId: this.#run.id }));
		else await this.#stepRecorded({ kinds: ["messageDelivered"], backwards: false });
	}

	async stepBack(): Promise<void> {
		if (this.#run.state.cursorUs === null && this.isPlaying) await this.pause();
		await this.#stepRecorded({ kinds: null, backwards: true });
	}

	async runUntil(until: RunGoal, label: string): Promise<void> {
		if (!this.#run.canAdvance) {
			if (until.untilUs !== null) this.seek(until.untilUs);
			else this.#dependencies.notify("warning", strings.run.notLive);
			return;
		}
		this.#run.beginWork();
		this.showPresent();
		this.#waitLabel = label;
		await this.#control(() => this.#run.client.call("runs.runUntil", { runId: this.#run.id, ...until }), until);
	}

	#stepLive(send: () => Promise<object>): Promise<void> {
		const sent = this.#control(send);
		this.#run.store.set({ isStepping: true });
		return sent;
	}

	#stepRecorded(step: RecordedStep): Promise<void> {
		this.#playback.stop();
		return stepRecorded(this.#run, step, (atUs) => {
			this.seek(atUs);
			this.#run.store.set({ isStepping: true });
		});
	}
}
