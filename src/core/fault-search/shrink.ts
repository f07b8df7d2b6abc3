/**
 * Shrinks a list of faults until none can be removed, and rounds its times. It executes nothing, so that the caller can
 * try the candidates of a step in parallel. Pure.
 *
 * @source Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (IEEE TSE 2002)
 */
import type { Fault } from "../../shared/search/fault-kinds.ts";

type Faults = readonly Fault[];

/** Yields candidates, and receives the index of the first one that still fails, or -1. Returns the smallest list. */
export type Shrinking = Generator<readonly Faults[], Faults, number>;

/** Coarsest first. */
const roundingStepsUs = [1_000_000, 100_000, 10_000, 1_000];
/** Rounding costs up to eight runs for each fault, and helps little in a long list. */
const roundedFaultsMax = 12;

/**
 * The result is 1-minimal: without any one of its faults, the run does not fail.
 * @param healUs rounding lets no fault end after this time, where it could fail a check about recovery for a new reason
 */
export function* shrinkFaults(drawn: Faults, healUs = Number.POSITIVE_INFINITY): Shrinking {
	if (drawn.length === 0 || (yield [[]]) === 0) return [];
	let faults = sortedByTime(drawn);
	for (let size = Math.ceil(faults.length / 2); size > 1; size = Math.ceil(size / 2))
		faults = yield* removeChunks(faults, size);
	faults = yield* removeSingleFaults(faults);
	if (faults.length > roundedFaultsMax) return faults;
	const rounded = yield* roundTimes(faults, healUs);
	// A moved fault can make another one unnecessary.
	return sortedByTime(rounded === faults ? faults : yield* removeSingleFaults(rounded));
}

const sortedByTime = (faults: Faults): Faults => [...faults].sort((a, b) => a.atUs - b.atUs);

/** One pass from the end of the list, because the faults after the violation go first. */
function* removeChunks(faults: Faults, size: number): Shrinking {
	let remaining = faults;
	for (let end = remaining.length; end > 0 && remaining.length > size; ) {
		const ends = Array.from({ length: Math.ceil(end / size) }, (_, index) => end - index * size);
		const candidates = ends.map((chunkEnd) =>
			remaining.filter((_, index) => index < chunkEnd - size || index >= chunkEnd),
		);
		const found = yield candidates;
		if (found < 0) break;
		remaining = candidates[found] as Faults;
		end = (ends[found] as number) - size;
	}
	return remaining;
}

/**
 * Repeats until a pass removes nothing, because a fault may have been needed only by one that was removed after it was
 * tried.
 */
function* removeSingleFaults(faults: Faults): Shrinking {
	for (let remaining = faults; ; ) {
		const fewer = yield* removeChunks(remaining, 1);
		if (fewer.length === remaining.length) return remaining;
		remaining = fewer;
	}
}

function* roundTimes(faults: Faults, healUs: number): Shrinking {
	let current = faults;
	for (let index = 0; index < faults.length; index++) {
		for (const field of ["atUs", "durationUs"] as const) {
			const fault = current[index] as Fault;
			const values = new Set(roundingStepsUs.map((stepUs) => Math.round(fault[field] / stepUs) * stepUs));
			const rounder = [...values].filter(
				(value) =>
					value > 0 && value !== fault[field] && fault.atUs + fault.durationUs - fault[field] + value <= healUs,
			);
			const candidates = rounder.map((value) =>
				current.map((other) => (other === fault ? { ...fault, [field]: value } : other)),
			);
			if (candidates.length > 0) current = candidates[yield candidates] ?? current;
		}
	}
	return current;
}

/** Shrinks on this thread. */
export function shrinkWith(faults: Faults, stillFails: (candidate: Faults) => boolean, healUs?: number): Faults {
	const shrinking = shrinkFaults(faults, healUs);
	let step = shrinking.next();
	while (step.done !== true) step = shrinking.next(step.value.findIndex(stillFails));
	return step.value;
}
