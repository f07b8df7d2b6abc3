/**
 * A node's local clock as a function of simulation ("true") time t.
 *
 *     oscillator(t) = integral from 0 to t of (1 + drift ppm), also while the node is down
 *     mono(t)       = oscillator(t) - oscillator(boot)
 *     wall(t)       = oscillator(t) + offset + model steps + commanded steps
 *
 * Drift is piecewise constant, so the integral is exact integer arithmetic (see clock-drift.ts). Wall and mono share the oscillator,
 * so their difference changes only at steps. Independent of timers and services. Runs on the node's thread; the kernel also keeps
 * one per node to supply the state for a reboot.
 */
import { assert } from "../shared/errors.ts";
import type { ClockModel } from "../shared/plan.ts";
import { type LocalUs, usMax } from "../shared/units.ts";
import { DriftCursor, type DriftSegment } from "./clock-drift.ts";
import type { Philox } from "./random.ts";

/** Clock state that survives a reboot. Plain data. */
export interface ClockState {
	readonly segment: DriftSegment;
	/** Sum of all commanded steps. */
	readonly stepUs: number;
}

export interface ClockBoot {
	/** Simulation time of the boot; mono counts from here. */
	readonly atUs: number;
	/** Result of `NodeClock.state` at or before the boot; null if no command has changed the clock. */
	readonly state: ClockState | null;
}

export class NodeClock {
	readonly #model: ClockModel;
	readonly #oscillator: DriftCursor;
	/** Scratch cursor for looking ahead without moving `#oscillator`. */
	readonly #lookahead: DriftCursor;
	readonly #bootOscillatorUs: number;
	#stepUs = 0;
	/** Wall clock minus oscillator, excluding the model's own steps. */
	#offsetUs: number;
	readonly #hasModelSteps: boolean;

	/**
	 * @param model drifts are integer ppm in (-1,000,000, 1,000,000]; periods are integer microseconds, at least 1
	 * @param node keys the random draws of a random walk
	 */
	constructor(model: ClockModel, node: number, philox: Philox, boot: ClockBoot) {
		assert(model.kind !== "strobe" || model.periodUs >= 1, "a strobe without a period");
		this.#model = model;
		this.#oscillator = new DriftCursor(model, node, philox);
		this.#lookahead = new DriftCursor(model, node, philox);
		if (boot.state !== null) {
			this.#oscillator.restore(boot.state.segment);
			this.#stepUs = boot.state.stepUs;
		}
		this.#bootOscillatorUs = this.#oscillator.oscillatorAt(boot.atUs);
		this.#offsetUs = model.offsetUs + this.#stepUs;
		this.#hasModelSteps = model.kind === "step" || model.kind === "strobe";
	}

	/** Monotonic time since boot. `trueUs` must not decrease between calls. */
	monoUs(trueUs: number): LocalUs {
		return (this.#oscillator.oscillatorAt(trueUs) - this.#bootOscillatorUs) as LocalUs;
	}

	/** Local wall-clock time. `trueUs` must not decrease between calls. */
	wallUs(trueUs: number): LocalUs {
		const smoothUs = this.#oscillator.oscillatorAt(trueUs) + this.#offsetUs;
		return (this.#hasModelSteps ? smoothUs + modelStepUs(this.#model, trueUs) : smoothUs) as LocalUs;
	}

	/**
	 * Earliest simulation time at which mono reaches `monoUs`, assuming no further drift command. A past reading yields a time at or
	 * before now. A random walk is searched for at most a million periods; beyond that the result is an earlier time at which the
	 * caller must retry.
	 * @returns Infinity if the time is beyond `usMax`
	 */
	trueAtMono(monoUs: number): number {
		const oscillatorUs = monoUs + this.#bootOscillatorUs;
		if (!(oscillatorUs <= usMax)) return Number.POSITIVE_INFINITY;
		if (this.#oscillator.covers(oscillatorUs)) return this.#oscillator.firstAt(oscillatorUs);
		this.#lookahead.restore(this.#oscillator.segment());
		return this.#lookahead.seek(oscillatorUs);
	}

	/** Next simulation time at which the model changes the drift, or Infinity. */
	nextChangeUs(trueUs: number): number {
		this.#oscillator.oscillatorAt(trueUs);
		return this.#oscillator.endUs;
	}

	/** Steps the wall clock; mono is unaffected. */
	step(deltaUs: number): void {
		assert(Number.isSafeInteger(deltaUs), `a clock step of ${deltaUs} us`);
		this.#stepUs += deltaUs;
		this.#offsetUs += deltaUs;
	}

	/** Overrides the model's drift from `atUs` on. */
	setDrift(driftPpm: number, atUs: number): void {
		this.#oscillator.force(driftPpm, atUs);
	}

	/** State for continuing the wall clock after a reboot. `trueUs` must not precede an earlier read. */
	state(trueUs: number): ClockState {
		this.#oscillator.oscillatorAt(trueUs);
		return { segment: this.#oscillator.segment(), stepUs: this.#stepUs };
	}
}

/** Wall-clock offset that a step or strobe model contributes at `trueUs`. */
function modelStepUs(model: ClockModel, trueUs: number): number {
	if (model.kind === "step") return trueUs >= model.atUs ? model.stepUs : 0;
	if (model.kind === "strobe") return Math.floor(trueUs / model.periodUs) % 2 === 1 ? model.amplitudeUs : 0;
	return 0;
}
