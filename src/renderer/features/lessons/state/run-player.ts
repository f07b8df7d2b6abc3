/**
 * Moves the simulation runs that a lesson displays to a run point (`RunPoint`: a lab setup, seed, commands and
 * simulation time), instantly or animated, and implements play, seek and speed. Never affects the student's progress.
 */
import { canContinueTo, type RunPoint } from "../../../../teaching/lesson/progress/simulation.ts";
import type { Speed } from "../../../maths/speed-scale.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import type { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { isPlaying } from "../../run/state/run-state.ts";
import { LessonRun } from "./lesson-run.ts";
import { isPlaybackLocked, type LessonState, type Pace, playingComparison } from "./lesson-state.ts";
import { walkTimeUs } from "./walk.ts";

/**
 * Target wall-clock duration of an animation; longer ones are sped up to fit. A `segment` is a stretch of the run that
 * the lesson scripts; a `turn` is the stretch that follows a student's command in a task.
 */
const targetDurationMs = { segment: 6_000, turn: 2_500 } as const;
/** Speed multiplier for each playback speed that the user can choose. */
const speedFactorByPace: { readonly [pace in Pace]: number } = { slow: 0.25, normal: 1, fast: 4 };

/** Which displayed run: the main one, or the second one shown beside it for comparison. */
type RunSlot = "run" | "compared";

export interface Animation {
	readonly slot: RunSlot;
	/** A `line` is a turn that lasts until a typed line has its answer. */
	readonly kind: keyof typeof targetDurationMs | "line";
	/** Null: from the start of the run. */
	readonly from: RunPoint | null;
	readonly to: RunPoint;
}

export class RunPlayer {
	readonly #store: Store<LessonState>;
	readonly #host: RunHost;
	/** Simulated seconds per second at the normal pace. */
	#baseSpeed = 1;
	#isClosed = false;

	constructor(store: Store<LessonState>, host: RunHost) {
		this.#store = store;
		this.#host = host;
	}

	get #speed(): Speed {
		return this.#baseSpeed * speedFactorByPace[this.#store.get().pace];
	}

	/**
	 * Brings a slot's run to `point` without animation, restarting the run if it cannot continue there. A null point
	 * clears the slot.
	 * @param maySeek allows showing an earlier point by rewinding the view, which leaves the later events visible on the
	 * time bar
	 */
	async show(
		slot: RunSlot,
		point: RunPoint | null,
		{ maySeek = false }: { readonly maySeek?: boolean } = {},
	): Promise<void> {
		if (this.#isClosed) return;
		let run = this.#store.get()[slot];
		if (maySeek && point !== null && run !== null && point.atUs < run.point.atUs && canContinueTo(point, run.point)) {
			// The cursor includes the events at its time, whereas a `RunPoint` excludes them.
			run.controller.seek(point.atUs - 1);
			return;
		}
		if (point === null || run?.canReach(point) !== true) {
			const previousRun = run;
			run = point === null ? null : await LessonRun.start(this.#host, this.#store.get().lesson.title, point);
			if (previousRun !== null)
				run?.controller.terminal.adopt(previousRun.controller.terminal, { isSameSession: false });
			this.#store.set({ [slot]: run });
			previousRun?.close();
		}
		if (this.#isClosed) run?.close();
		else if (point !== null) {
			await run?.schedule(point);
			await run?.advance(point.atUs, "max");
		}
	}

	/** Rewinds the view to the current moment of the open walkthrough. */
	showWalk(): void {
		const { walk, run, compared } = this.#store.get();
		if (walk !== null) (walk.block.isOfComparedRun ? compared : run)?.controller.seek(walkTimeUs(walk));
	}

	/**
	 * Animates a run from `from` to `to`, and resolves when it gets there.
	 * @param hasQueuedInput if it returns true, the animation runs at maximum speed
	 */
	async play({ slot, kind, from, to }: Animation, hasQueuedInput: () => boolean): Promise<void> {
		const start = from !== null && canContinueTo(from, to) ? from : { ...to, commands: [], atUs: 0 };
		if (slot === "run") await this.show("compared", null);
		await this.show(slot, start);
		const run = this.#store.get()[slot];
		if (run === null || this.#isClosed) return;
		const [rejected] = await run.schedule(to);
		if (kind !== "segment" && rejected !== undefined)
			this.#host.showRejection(strings.run.rejected(rejected.line, rejected.refusal));
		this.#fitSpeed(to.atUs - start.atUs, kind);
		const finished = run.advance(to.atUs, hasQueuedInput() ? "max" : this.#speed);
		this.#store.set({ activity: "running" });
		await finished;
	}

	/**
	 * Sets the speed so that `durationUs` of simulation time plays within the target duration, but never slower than real
	 * time. A line is sped up less, so that the student feels which of two commands is slower.
	 */
	#fitSpeed(durationUs: number, kind: Animation["kind"]): void {
		const ratio = durationUs / 1_000 / targetDurationMs[kind === "line" ? "turn" : kind];
		this.#baseSpeed = Math.max(1, kind === "line" ? Math.sqrt(ratio) : Math.round(ratio));
	}

	/**
	 * During an animation, pauses or resumes it. Otherwise starts or pauses a replay of the last animated stretch, in
	 * both runs of a comparison.
	 */
	async togglePlay(): Promise<void> {
		if (this.#isPreparing && !(await this.#waitUntilPrepared())) return;
		const state = this.#store.get();
		const run = playingComparison(state) ?? state.run;
		if (run === null) return;
		const { controller } = run;
		if (state.activity === "running")
			await this.#host.attempt(isPlaying(controller.state) ? controller.pause() : run.resume(this.#speed));
		if (state.activity !== "idle" || isPlaybackLocked(state)) return;
		const wasPlaying = isPlaying(controller.state);
		if (controller.state.cursorUs === null) this.#seekAll(run.segmentFromUs);
		this.#fitSpeed(run.point.atUs - run.segmentFromUs, "segment");
		// Playing at the present would advance a run past the lesson's step.
		const rewound = this.#runs.map((shown) => shown.controller).filter(({ state }) => state.cursorUs !== null);
		await Promise.all(
			rewound.flatMap((shown) => [shown.setSpeed(this.#speed), wasPlaying ? shown.pause() : shown.play()]),
		);
	}

	async seek(atUs: number): Promise<void> {
		if (this.#isPreparing && !(await this.#waitUntilPrepared())) return;
		const state = this.#store.get();
		if (!isPlaybackLocked(state) && state.activity === "idle") this.#seekAll(atUs);
	}

	#seekAll(atUs: number): void {
		const isAtEnd = atUs >= (this.#store.get().run?.point.atUs ?? 0);
		for (const run of this.#runs)
			if (isAtEnd || atUs >= run.point.atUs) run.toPresent();
			else run.controller.seek(atUs);
	}

	setPace(pace: Pace): void {
		this.#store.set({ pace });
		if (this.#store.get().activity !== "starting")
			for (const run of this.#runs) void run.controller.setSpeed(this.#speed);
	}

	/** Ends the animation as fast as possible. */
	skip(): void {
		for (const run of this.#runs) run.resume("max").catch(ignoreEndedRun);
	}

	close(): void {
		this.#isClosed = true;
		for (const run of this.#runs) run.close();
	}

	/** An input is being saved, or the run is being rebuilt. The time controls stay enabled meanwhile. */
	get #isPreparing(): boolean {
		const { activity } = this.#store.get();
		return activity === "saving" || activity === "starting";
	}

	/** @returns whether the page has become idle at the step that is displayed now */
	#waitUntilPrepared(): Promise<boolean> {
		const stepIndex = this.#store.get().step.index;
		return new Promise((resolve) => {
			const unsubscribe = this.#store.subscribe(() => {
				if (this.#isPreparing) return;
				unsubscribe();
				const { activity, step } = this.#store.get();
				resolve(activity === "idle" && step.index === stepIndex && !this.#isClosed);
			});
		});
	}

	get #runs(): readonly LessonRun[] {
		const { run, compared } = this.#store.get();
		return [run, compared].filter((candidate) => candidate !== null);
	}
}
