/** Replays a recording by advancing the time cursor on each animation frame at the selected speed. No rendering. */

import type { Store } from "../../../state/store.ts";
import type { RunState } from "./run-state.ts";

/** Playback speed for "max", in simulated seconds per wall-clock second. */
const speedRatioMax = 100;

/** Where playback stops, and how it gets there. */
export interface PlaybackRoute {
	readonly stopUs: number;
	/** The step to take from `atUs`, given that of the selected speed. */
	lengthen(atUs: number, stepUs: number): number;
	/** Called instead of `onEnd`, to show the stop. */
	arrive(): void;
}

export interface PlaybackHost {
	/** Without one, playback goes evenly to the end. */
	route?(): PlaybackRoute | null;
	requestSnapshot(atUs: number): void;
	/** Called when the cursor reaches the end of the recording. */
	onEnd(): void;
}

export class Playback {
	readonly #store: Store<RunState>;
	readonly #host: PlaybackHost;
	#frameId = 0;
	#lastMs = 0;

	constructor(store: Store<RunState>, host: PlaybackHost) {
		this.#store = store;
		this.#host = host;
	}

	start(): void {
		this.cancelFrame();
		this.#store.set({ isReplaying: true });
		this.#lastMs = performance.now();
		this.#frameId = requestAnimationFrame(this.#onFrame);
	}

	stop(): void {
		this.cancelFrame();
		const { isReplaying, cursorUs } = this.#store.get();
		// Rounded down, so that the cursor stays before the present.
		if (isReplaying) this.#store.set({ isReplaying: false, paceRatio: 0, cursorUs: Math.floor(cursorUs ?? 0) });
	}

	/** Cancels the pending frame without changing the state. */
	cancelFrame(): void {
		cancelAnimationFrame(this.#frameId);
	}

	#onFrame = (nowMs: number): void => {
		const { cursorUs, isReplaying, speed, run } = this.#store.get();
		if (!isReplaying || cursorUs === null) return;
		const ratio = speed === "max" ? speedRatioMax : speed;
		const route = this.#host.route?.() ?? null;
		const evenStepUs = Math.max(0, nowMs - this.#lastMs) * 1_000 * ratio;
		const stepUs = route?.lengthen(cursorUs, evenStepUs) ?? evenStepUs;
		const nextUs = cursorUs + stepUs;
		this.#lastMs = nowMs;
		if (nextUs >= (route?.stopUs ?? run.virtualUs)) {
			this.stop();
			if (route === null) this.#host.onEnd();
			else route.arrive();
			return;
		}
		this.#store.set({ cursorUs: nextUs, paceRatio: stepUs > evenStepUs ? (ratio * stepUs) / evenStepUs : ratio });
		this.#host.requestSnapshot(Math.floor(nextUs));
		this.#frameId = requestAnimationFrame(this.#onFrame);
	};
}
