/**
 * A node's local clocks, monotonic ("mono") and wall, as functions of simulation time t.
 *
 *     oscillator(t) = integral from 0 to t of (1 + drift ppm), also while the node is down
 *     mono(t)       = oscillator(t) - oscillator(boot)
 *     wall(t)       = oscillator(t) + offset + model steps + commanded steps
 *
 * Drift is piecewise constant, so the integral is exact integer arithmetic (see clock-drift.ts). Wall and mono share
 * the oscillator, so their difference changes only at steps. Independent of timers and services. Runs on the node's
 * thread; the kernel also keeps one per node to supply the state for a reboot.
 */
import { assert } from "../shared/errors.ts";
import type { ClockModel } from "../shared/plan/plan.ts";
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
		assert(model.kind !== "strobe" || model.periodUs >= 1, "the strobe period is at least 1 us");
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

	/** Monotonic time since boot. `simulationUs` must not decrease between calls. */
	monoUs(simulationUs: number): LocalUs {
		return (this.#oscillator.oscillatorAt(simulationUs) - this.#bootOscillatorUs) as LocalUs;
	}

	/** Local wall-clock time. `simulationUs` must not decrease between calls. */
	wallUs(simulationUs: number): LocalUs {
		const baseUs = this.#oscillator.oscillatorAt(simulationUs) + this.#offsetUs;
		return (this.#hasModelSteps ? baseUs + modelStepUs(this.#model, simulationUs) : baseUs) as LocalUs;
	}

	/**
	 * Earliest simulation time at which mono reaches `monoUs`, assuming no further drift command. A past reading yields a
	 * time at or before now. A random walk is searched for at most a million periods; beyond that the result is an
	 * earlier time at which the caller must retry.
	 * @returns Infinity if the time is beyond `usMax`
	 */
	simulationUsAtMono(monoUs: number): number {
		const oscillatorUs = monoUs + this.#bootOscillatorUs;
		if (!(oscillatorUs <= usMax)) return Number.POSITIVE_INFINITY;
		if (this.#oscillator.covers(oscillatorUs)) return this.#oscillator.earliestTimeUs(oscillatorUs);
		this.#lookahead.restore(this.#oscillator.segment());
		return this.#lookahead.seek(oscillatorUs);
	}

	/** Next simulation time at which the model changes the drift, or Infinity. */
	nextChangeUs(simulationUs: number): number {
		this.#oscillator.oscillatorAt(simulationUs);
		return this.#oscillator.endUs;
	}

	/** Steps the wall clock; mono is unaffected. */
	step(deltaUs: number): void {
		assert(Number.isSafeInteger(deltaUs), `a clock step is an integer, got ${deltaUs} us`);
		this.#stepUs += deltaUs;
		this.#offsetUs += deltaUs;
	}

	/** Overrides the model's drift from `atUs` on. */
	setDrift(driftPpm: number, atUs: number): void {
		this.#oscillator.overrideDrift(driftPpm, atUs);
	}

	/** State for continuing the wall clock after a reboot. `simulationUs` must not precede an earlier read. */
	state(simulationUs: number): ClockState {
		this.#oscillator.oscillatorAt(simulationUs);
		return { segment: this.#oscillator.segment(), stepUs: this.#stepUs };
	}
}

/** Wall-clock offset from a step model (one jump) or a strobe model (an offset that toggles every period). */
function modelStepUs(model: ClockModel, simulationUs: number): number {
	if (model.kind === "step") return simulationUs >= model.atUs ? model.stepUs : 0;
	if (model.kind === "strobe") return Math.floor(simulationUs / model.periodUs) % 2 === 1 ? model.amplitudeUs : 0;
	return 0;
}
