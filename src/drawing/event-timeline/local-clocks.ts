/** Converts between simulation time and the nodes' local clocks, by linear interpolation of sampled readings. Pure. */

import { required } from "../../shared/errors.ts";
import type { TimeBounds } from "../time-scale.ts";

export interface ClockReadings {
	readonly fromUs: number;
	readonly stepUs: number;
	/** Number of readings per node, `stepUs` apart. */
	readonly points: number;
	readonly nodes: readonly number[];
	/** One row of `points` readings per node. */
	readonly wallUs: Float64Array;
}

export class LocalClocks {
	readonly #readings: ClockReadings;
	readonly #rows: ReadonlyMap<number, number>;

	constructor(readings: ClockReadings) {
		this.#readings = readings;
		this.#rows = new Map(readings.nodes.map((node, row) => [node, row]));
	}

	/** The node's clock reading at `atUs`; `atUs` itself for a node without readings. */
	localUs(node: number, atUs: number): number {
		const { fromUs, stepUs, points, wallUs } = this.#readings;
		const row = this.#rows.get(node);
		if (row === undefined || points < 2 || stepUs <= 0) return atUs;
		const position = (atUs - fromUs) / stepUs;
		const sampleIndex = Math.min(points - 2, Math.max(0, Math.floor(position)));
		const first = wallUs[row * points + sampleIndex] ?? atUs;
		const second = wallUs[row * points + sampleIndex + 1] ?? atUs;
		return first + (second - first) * (position - sampleIndex);
	}

	/** The median reading of all clocks, for when a time needs a single position on the axis. */
	medianUs(atUs: number): number {
		const readings = this.#readings.nodes.map((node) => this.localUs(node, atUs)).sort((a, b) => a - b);
		return readings[Math.floor(readings.length / 2)] ?? atUs;
	}

	/** The range from the earliest to the latest reading at `atUs`, including `atUs` itself. */
	spreadUs(atUs: number): { readonly fromUs: number; readonly toUs: number } {
		const readings = this.#readings.nodes.map((node) => this.localUs(node, atUs));
		return {
			fromUs: readings.reduce((min, us) => Math.min(min, us), atUs),
			toUs: readings.reduce((max, us) => Math.max(max, us), atUs),
		};
	}

	/** Approximate inverse of `medianUs`. There is no exact one, because stepped clocks repeat or skip readings. */
	simulationUs(readingUs: number): number {
		return readingUs - (this.medianUs(readingUs) - readingUs);
	}

	/** Widens the bounds of a run to include all clock readings. */
	boundsOf({ startUs, endUs }: TimeBounds): TimeBounds {
		const { nodes, points, wallUs } = this.#readings;
		let earliestUs = startUs;
		let aheadUs = 0;
		for (let i = 0; i < nodes.length * points; i++) {
			const us = required(wallUs[i], "a clock reading");
			earliestUs = Math.min(earliestUs, us);
			aheadUs = Math.max(aheadUs, us - this.#sampleTimeUs(i % points));
		}
		return { startUs: earliestUs, endUs: endUs + aheadUs };
	}

	/**
	 * The simulation time range in which any clock read between `fromUs` and `toUs`. Clocks are extrapolated past their
	 * last reading.
	 * @returns the given range if no clock did
	 */
	simulationRange(fromUs: number, toUs: number): { readonly fromUs: number; readonly toUs: number } {
		const { nodes, points, wallUs, stepUs } = this.#readings;
		let firstUs = Number.POSITIVE_INFINITY;
		let lastUs = Number.NEGATIVE_INFINITY;
		for (let row = 0; row < nodes.length && points >= 2 && stepUs > 0; row++) {
			for (let sampleIndex = 0; sampleIndex + 1 < points; sampleIndex++) {
				const a = required(wallUs[row * points + sampleIndex], "a clock reading");
				const b = required(wallUs[row * points + sampleIndex + 1], "a clock reading");
				const ratios = ratiosWithin(a, b, fromUs, toUs, sampleIndex + 2 === points);
				if (ratios === undefined) continue;
				const sampleUs = this.#sampleTimeUs(sampleIndex);
				firstUs = Math.min(firstUs, sampleUs + ratios[0] * stepUs);
				lastUs = Math.max(lastUs, sampleUs + ratios[1] * stepUs);
			}
		}
		return firstUs <= lastUs ? { fromUs: firstUs, toUs: lastUs } : { fromUs, toUs };
	}

	#sampleTimeUs(sampleIndex: number): number {
		return this.#readings.fromUs + sampleIndex * this.#readings.stepUs;
	}
}

/**
 * The range of interpolation ratios between readings `a` and `b` for which the value is in `[from, to]`. With
 * `canExtrapolate`, they may exceed 1.
 */
function ratiosWithin(
	a: number,
	b: number,
	from: number,
	to: number,
	canExtrapolate: boolean,
): readonly [number, number] | undefined {
	if (a === b) return a >= from && a <= to ? [0, 1] : undefined;
	const fromRatio = (from - a) / (b - a);
	const toRatio = (to - a) / (b - a);
	const startRatio = Math.max(0, Math.min(fromRatio, toRatio));
	const endRatio = Math.min(canExtrapolate ? Number.POSITIVE_INFINITY : 1, Math.max(fromRatio, toRatio));
	return startRatio <= endRatio ? [startRatio, endRatio] : undefined;
}
