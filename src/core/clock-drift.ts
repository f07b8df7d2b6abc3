/**
 * The oscillator behind a node's clock: integrates consecutive segments of constant drift in exact integer arithmetic.
 * A reading is whole microseconds plus a remainder in millionths of a microsecond. Whole seconds and the sub-second
 * part of a span are multiplied separately, so products stay safe integers for 285 years.
 * Independent of wall clocks and boots. Runs on the node's thread.
 */
import { assert } from "../shared/errors.ts";
import type { ClockModel } from "../shared/plan/plan.ts";
import { usMax } from "../shared/units.ts";
import { type Philox, purposes, wordToIntBelow } from "./random.ts";

const million = 1_000_000;
/** The triangle wave of a periodic model is approximated by this many constant steps per period. */
const stepsPerPeriod = 32;
/** Limit on looking ahead through a random walk: about 60 ms of work. */
const segmentsAheadMax = 1_000_000;

/** An interval of constant drift. Plain data. */
export interface DriftSegment {
	/** Zero-based index among the model's segments; -1 if a command has overridden the drift permanently. */
	readonly index: number;
	/** Simulation time at which the segment starts, and the oscillator reading at that time. */
	readonly startUs: number;
	readonly oscillatorUs: number;
	/** Fractional part of `oscillatorUs`, in millionths of a microsecond (0 to 999,999). */
	readonly remainder: number;
	readonly driftPpm: number;
}

/** A clock must run forwards, and at most twice as fast as simulation time. */
function assertDrift(driftPpm: number): void {
	assert(
		Number.isSafeInteger(driftPpm) && driftPpm > -million && driftPpm <= million,
		`drift is an integer in (-1e6, 1e6] ppm, got ${driftPpm}`,
	);
}

/** Forward-only cursor over the drift segments, positioned at the latest time queried. */
export class DriftCursor {
	readonly #model: ClockModel;
	readonly #node: number;
	readonly #philox: Philox;
	/** Oscillator advance over one full period of a periodic model. */
	readonly #periodAdvanceUs: number = 0;
	readonly #periodAdvanceRemainder: number = 0;

	#index = 0;
	#startUs = 0;
	#oscillatorUs = 0;
	#remainder = 0;
	#driftPpm = 0;
	/** Start time of the next segment and the oscillator reading at that time; Infinity if there is none. */
	#endUs = Number.POSITIVE_INFINITY;
	#endOscillatorUs = Number.POSITIVE_INFINITY;

	constructor(model: ClockModel, node: number, philox: Philox) {
		this.#model = model;
		this.#node = node;
		this.#philox = philox;
		if (model.kind === "linear") assertDrift(model.driftPpm);
		if (model.kind === "periodic" || model.kind === "randomWalk")
			assert(Number.isSafeInteger(model.periodUs) && model.periodUs >= 1, "the clock period is a positive integer");
		if (model.kind === "periodic") {
			assertDrift(-Math.abs(model.amplitudePpm));
			for (let step = 0; step < stepsPerPeriod; step++) {
				this.#driftPpm = wavePpm(model.amplitudePpm, step);
				this.#moveStart(stepStartUs(model.periodUs, step + 1));
			}
			this.#periodAdvanceUs = this.#oscillatorUs;
			this.#periodAdvanceRemainder = this.#remainder;
		}
		if (model.kind === "randomWalk") {
			assertDrift(-Math.abs(model.limitPpm));
			assert(
				Number.isSafeInteger(model.stepPpm) && model.stepPpm >= 0,
				`the random walk step is a non-negative integer, got ${model.stepPpm} ppm`,
			);
		}
		this.restore({
			index: 0,
			startUs: 0,
			oscillatorUs: 0,
			remainder: 0,
			driftPpm: model.kind === "linear" ? model.driftPpm : this.#computeDriftPpm(0, 0),
		});
	}

	get endUs(): number {
		return this.#endUs;
	}

	segment(): DriftSegment {
		return {
			index: this.#index,
			startUs: this.#startUs,
			oscillatorUs: this.#oscillatorUs,
			remainder: this.#remainder,
			driftPpm: this.#driftPpm,
		};
	}

	restore({ index, startUs, oscillatorUs, remainder, driftPpm }: DriftSegment): void {
		this.#index = index;
		this.#startUs = startUs;
		this.#oscillatorUs = oscillatorUs;
		this.#remainder = remainder;
		this.#driftPpm = driftPpm;
		this.#updateEnd();
	}

	/** Oscillator reading at `simulationUs`, which must not precede the current segment. */
	oscillatorAt(simulationUs: number): number {
		if (simulationUs >= this.#endUs) this.#advanceTo(simulationUs);
		const spanUs = simulationUs - this.#startUs;
		assert(spanUs >= 0, "a clock read back in time");
		return this.#driftPpm === 0
			? this.#oscillatorUs + spanUs
			: this.#oscillatorUs + oscillatorAdvanceUs(spanUs, this.#driftPpm, this.#remainder);
	}

	/** Permanently overrides the model's drift from `atUs` on. */
	overrideDrift(driftPpm: number, atUs: number): void {
		assertDrift(driftPpm);
		this.oscillatorAt(atUs);
		this.#moveStart(atUs);
		this.#index = -1;
		this.#driftPpm = driftPpm;
		this.#updateEnd();
	}

	/** Whether the oscillator reaches this reading by the end of the current segment. */
	covers(oscillatorUs: number): boolean {
		return oscillatorUs <= this.#endOscillatorUs;
	}

	/**
	 * Earliest time at which the oscillator reaches a reading that the segment `covers`. Returns the segment's start for
	 * earlier readings, Infinity beyond `usMax`.
	 */
	earliestTimeUs(oscillatorUs: number): number {
		const neededUs = oscillatorUs - this.#oscillatorUs;
		if (neededUs <= 0) return this.#startUs;
		const atUs = this.#startUs + shortestSpanUs(neededUs, this.#driftPpm, this.#remainder);
		return atUs <= usMax ? atUs : Number.POSITIVE_INFINITY;
	}

	/**
	 * Advances to the segment that covers the reading.
	 * @returns the same as `earliestTimeUs`, or the start of the segment at which `segmentsAheadMax` was reached
	 */
	seek(oscillatorUs: number): number {
		for (let segmentCount = 0; !this.covers(oscillatorUs); segmentCount++) {
			if (this.#endUs > usMax) return Number.POSITIVE_INFINITY;
			if (segmentCount === segmentsAheadMax) return this.#startUs;
			const neededUs = oscillatorUs - this.#oscillatorUs;
			// The divisor overestimates a period's advance, and two periods of slack ensure that the skip never overshoots.
			if (this.#model.kind === "periodic") this.#skipPeriods(Math.floor(neededUs / (this.#periodAdvanceUs + 1)) - 2);
			this.#nextSegment();
		}
		return this.earliestTimeUs(oscillatorUs);
	}

	#advanceTo(simulationUs: number): void {
		while (simulationUs >= this.#endUs) {
			if (this.#model.kind === "periodic")
				this.#skipPeriods(Math.floor((simulationUs - this.#startUs) / this.#model.periodUs) - 1);
			this.#nextSegment();
		}
	}

	#nextSegment(): void {
		this.#moveStart(this.#endUs);
		this.#index++;
		this.#driftPpm = this.#computeDriftPpm(this.#index, this.#driftPpm);
		this.#updateEnd();
	}

	/** Jumps to the same phase of a later period. Exact, because the oscillator advances equally in every period. */
	#skipPeriods(periods: number): void {
		if (this.#model.kind !== "periodic" || periods <= 0) return;
		this.#oscillatorUs +=
			periods * this.#periodAdvanceUs +
			(oscillatorAdvanceUs(periods, this.#periodAdvanceRemainder, this.#remainder) - periods);
		this.#remainder = remainderAfter(periods, this.#periodAdvanceRemainder, this.#remainder);
		this.#startUs += periods * this.#model.periodUs;
		this.#index += periods * stepsPerPeriod;
		this.#updateEnd();
	}

	/** Moves the start of the current segment forward to `toUs`, which must lie within it. */
	#moveStart(toUs: number): void {
		const spanUs = toUs - this.#startUs;
		this.#oscillatorUs += oscillatorAdvanceUs(spanUs, this.#driftPpm, this.#remainder);
		this.#remainder = remainderAfter(spanUs, this.#driftPpm, this.#remainder);
		this.#startUs = toUs;
	}

	#updateEnd(): void {
		const model = this.#model;
		if (this.#index < 0 || (model.kind !== "periodic" && model.kind !== "randomWalk"))
			this.#endUs = Number.POSITIVE_INFINITY;
		else if (model.kind === "randomWalk") this.#endUs = (this.#index + 1) * model.periodUs;
		else {
			const step = this.#index % stepsPerPeriod;
			const spanUs = stepStartUs(model.periodUs, step + 1) - stepStartUs(model.periodUs, step);
			this.#endUs = Math.max(this.#startUs, this.#startUs + spanUs);
		}
		const isBounded = this.#endUs <= usMax;
		this.#endOscillatorUs = isBounded
			? this.#oscillatorUs + oscillatorAdvanceUs(this.#endUs - this.#startUs, this.#driftPpm, this.#remainder)
			: Number.POSITIVE_INFINITY;
	}

	#computeDriftPpm(index: number, previousPpm: number): number {
		const model = this.#model;
		if (model.kind === "periodic") return wavePpm(model.amplitudePpm, index % stepsPerPeriod);
		if (model.kind !== "randomWalk" || index === 0) return 0;
		this.#philox.draw(purposes.clock, this.#node, index, Math.floor(index / 4_294_967_296));
		const nextPpm = previousPpm + wordToIntBelow(this.#philox.w0, 2 * model.stepPpm + 1) - model.stepPpm;
		return Math.max(-model.limitPpm, Math.min(model.limitPpm, nextPpm));
	}
}

/** Whole microseconds by which the oscillator advances over a span. */
function oscillatorAdvanceUs(spanUs: number, driftPpm: number, remainder: number): number {
	const seconds = Math.floor(spanUs / million);
	return spanUs + seconds * driftPpm + Math.floor(((spanUs - seconds * million) * driftPpm + remainder) / million);
}

/** The sub-microsecond remainder after a span, in millionths. */
function remainderAfter(spanUs: number, driftPpm: number, remainder: number): number {
	const millionths = (spanUs - Math.floor(spanUs / million) * million) * driftPpm + remainder;
	return millionths - Math.floor(millionths / million) * million;
}

/**
 * The shortest span over which the oscillator advances by at least `neededUs`: the least s with
 * `s * rate + remainder >= neededUs * 1e6`. Whole multiples of the rate are divided out first to keep every product
 * exact. Returns Infinity beyond `usMax`.
 */
function shortestSpanUs(neededUs: number, driftPpm: number, remainder: number): number {
	if (driftPpm === 0) return neededUs;
	const rate = million + driftPpm;
	const seconds = Math.floor(neededUs / rate);
	if (seconds > usMax / million) return Number.POSITIVE_INFINITY;
	// The numerator is below 2e12 and the denominator at most 2e6, so rounding cannot cross an integer.
	return seconds * million + Math.ceil(((neededUs - seconds * rate) * million - remainder) / rate);
}

/** Offset of a step within its period. Step lengths differ by at most 1 us. */
function stepStartUs(periodUs: number, step: number): number {
	const baseStepUs = Math.floor(periodUs / stepsPerPeriod);
	return step * baseStepUs + Math.floor((step * (periodUs - baseStepUs * stepsPerPeriod)) / stepsPerPeriod);
}

/** Value of the triangle wave at the midpoint of a step: 0, +amplitude, 0, -amplitude, 0. */
function wavePpm(amplitudePpm: number, step: number): number {
	const quarter = stepsPerPeriod / 4;
	const phase = step + 0.5;
	const height = phase < quarter ? phase : phase < 3 * quarter ? 2 * quarter - phase : phase - 4 * quarter;
	const ppm = Math.round((Math.abs(height) / quarter) * amplitudePpm);
	return height < 0 ? 0 - ppm : ppm;
}
