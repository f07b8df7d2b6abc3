/**
 * Chooses a close-up's span: from the traffic around the cursor when the run is paused, and from the speed during
 * play. No canvas access.
 */
import { isLogicalTimeBase } from "../../../../drawing/event-timeline/timeline-scene.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, shownUs, type ZoomMode } from "../state/run-state.ts";
import { steadySpanUs, type TrafficSample } from "./readable-span.ts";
import { sampleTraffic } from "./traffic-sample.ts";

/** The automatic span during play, in wall-clock time. */
const playSpanMs = 3_000;
/** A narrower span would scroll past before its events are read from the session file, and so stay empty. */
const playSpanMsMin = 1_200;
const sampleIntervalMs = 160;

export class AutoZoom {
	mode: ZoomMode = "closeUp";
	readonly #run: RunController;
	readonly #lifetime = new AbortController();
	readonly #samples: LatestRequest<number>;
	/** The user's span, while play needs a wider one. */
	#narrowSpanUs: number | null = null;

	/** @param onSample receives the traffic at the cursor of the paused run */
	constructor(run: RunController, onSample: (sample: TrafficSample) => void) {
		this.#run = run;
		this.#samples = new LatestRequest<number>({
			run: async (widthPx) => {
				const request = { runId: run.id, atUs: shownUs(run.state), widthPx };
				const sample = await sampleTraffic(run.client, request, this.#lifetime.signal);
				if (this.mode === "closeUp" && !isPlaying(run.state)) onSample(sample);
			},
			fail: (error) => run.fail(error),
			cooldownMs: () => sampleIntervalMs,
		});
	}

	dispose(): void {
		this.#samples.close();
		this.#lifetime.abort();
	}

	/** Requests a sample at the cursor of a paused run; throttled. */
	sample(widthPx: number): void {
		if (this.mode === "closeUp" && !isPlaying(this.#run.state)) this.#samples.request(widthPx);
	}

	/** The span to show during play instead of `currentUs`. */
	playingSpanUs(currentUs: number): number {
		if (this.mode === "closeUp") return steadySpanUs({ currentUs, wantedUs: this.#simulatedUs(playSpanMs) });
		// A logical time axis selects its own subset of the events.
		const spanUsMin = isLogicalTimeBase(this.#run.state.timeBase) ? 0 : this.#simulatedUs(playSpanMsMin);
		if (currentUs >= spanUsMin - 1) return currentUs;
		this.#narrowSpanUs ??= currentUs;
		return spanUsMin;
	}

	/** The span to show when play has stopped: the user's own, if it had to be widened. */
	pausedSpanUs(currentUs: number): number {
		const spanUs = this.#narrowSpanUs ?? currentUs;
		this.#narrowSpanUs = null;
		return spanUs;
	}

	setMode(mode: ZoomMode): void {
		this.mode = mode;
		this.#narrowSpanUs = null;
	}

	/** Simulation time that passes in `wallMs` of play. */
	#simulatedUs(wallMs: number): number {
		const { speed, paceRatio } = this.#run.state;
		// At full speed the pace fluctuates, so round it to a power of two.
		const ratio = speed === "max" ? 2 ** Math.round(Math.log2(Math.max(1, paceRatio))) : speed;
		return ratio * wallMs * 1_000;
	}
}
