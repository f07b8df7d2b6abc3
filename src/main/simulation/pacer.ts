/**
 * Maps wall time to a target simulation time. A computer that lags or was suspended continues from its current position
 * instead of catching up. The caller supplies the wall clock.
 */
import type { Speed } from "./cluster-protocol.ts";

/** Beyond this lag, the pacer re-anchors at the run's current time. */
const lagMsMax = 250;

export class Pacer {
	#speed: Speed;
	#anchorMs: number;
	#anchorUs: number;

	constructor(speed: Speed, nowMs: number, virtualUs: number) {
		this.#speed = speed;
		this.#anchorMs = nowMs;
		this.#anchorUs = virtualUs;
	}

	get speed(): Speed {
		return this.#speed;
	}

	/** Restarts pacing from this point. Call after a speed change, a pause or a jump. */
	anchor(nowMs: number, virtualUs: number, speed: Speed = this.#speed): void {
		this.#speed = speed;
		this.#anchorMs = nowMs;
		this.#anchorUs = virtualUs;
	}

	/** The simulation time that the run should have reached at `nowMs`. */
	targetUs(nowMs: number, virtualUs: number): number {
		if (this.#speed === "max") return Number.POSITIVE_INFINITY;
		const targetUs = this.#anchorUs + Math.floor((nowMs - this.#anchorMs) * 1_000 * this.#speed);
		if (targetUs - virtualUs > lagMsMax * 1_000 * this.#speed) {
			this.anchor(nowMs, virtualUs);
			return virtualUs + Math.floor(lagMsMax * 1_000 * this.#speed);
		}
		return targetUs;
	}

	/** Wall time until `virtualUs` is due; 0 if it already is. */
	msUntil(virtualUs: number, nowMs: number): number {
		if (this.#speed === "max") return 0;
		return Math.max(0, this.#anchorMs + (virtualUs - this.#anchorUs) / (1_000 * this.#speed) - nowMs);
	}
}
