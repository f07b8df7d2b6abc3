/**
 * Shrinks a list of faults until none can be removed, and rounds its times. It executes nothing, so that the caller can
 * try the candidates of a step in parallel. Pure.
 *
 * @source Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (IEEE TSE 2002)
 */

import type { Fault } from "../faults/fault.ts";
import { isNoFurtherOutside, type TimeLimits } from "../faults/limits.ts";

type Faults = readonly Fault[];

/** Yields candidates, and receives the index of the first one that still fails, or -1. Returns the smallest list. */
export type Shrinking<Item = Fault> = Generator<readonly (readonly Item[])[], readonly Item[], number>;

/** Coarsest first. */
const roundingStepsUs = [1_000_000, 100_000, 10_000, 1_000];
/** Rounding costs up to eight runs for each fault, and helps little in a long list. */
const roundedFaultsMax = 12;

const noLimits: TimeLimits = { fromUs: 0, healUs: Number.POSITIVE_INFINITY, durationUsMax: Number.POSITIVE_INFINITY };

/** The result is 1-minimal: without any one of its faults, the run does not fail. */
export function* shrinkFaults(drawn: Faults, limits = noLimits): Shrinking {
	const faults = yield* minimise(sortedByTime(drawn));
	if (faults.length > roundedFaultsMax) return faults;
	const rounded = yield* roundTimes(faults, limits);
	// A moved fault can make another one unnecessary.
	return sortedByTime(rounded === faults ? faults : yield* removeSingleItems(rounded));
}

/** A 1-minimal sublist. */
export function* minimise<Item>(items: readonly Item[]): Shrinking<Item> {
	if (items.length === 0 || (yield [[]]) === 0) return [];
	let remaining = items;
	for (let size = Math.ceil(items.length / 2); size > 1; size = Math.ceil(size / 2))
		remaining = yield* removeChunks(remaining, size);
	return yield* removeSingleItems(remaining);
}

const sortedByTime = (faults: Faults): Faults => [...faults].sort((a, b) => a.atUs - b.atUs);

/** One pass from the end of the list, because the faults after the violation go first. */
function* removeChunks<Item>(items: readonly Item[], size: number): Shrinking<Item> {
	let remaining = items;
	for (let end = remaining.length; end > 0 && remaining.length > size;) {
		const ends = Array.from({ length: Math.ceil(end / size) }, (_, index) => end - index * size);
		const candidates = ends.map((chunkEnd) =>
			remaining.filter((_, index) => index < chunkEnd - size || index >= chunkEnd),
		);
		const found = yield candidates;
		if (found < 0) break;
		remaining = candidates[found] as readonly Item[];
		end = (ends[found] as number) - size;
	}
	return remaining;
}

/**
 * Repeats until a pass removes nothing, because an item may have been needed only by one that was removed after it was
 * tried.
 */
function* removeSingleItems<Item>(items: readonly Item[]): Shrinking<Item> {
	for (let remaining = items; ;) {
		const fewer = yield* removeChunks(remaining, 1);
		if (fewer.length === remaining.length) return remaining;
		remaining = fewer;
	}
}

function* roundTimes(faults: Faults, limits: TimeLimits): Shrinking {
	let current = faults;
	for (let index = 0; index < faults.length; index++) {
		for (const field of ["atUs", "durationUs"] as const) {
			const fault = current[index] as Fault;
			const values = [...new Set(roundingStepsUs.map((stepUs) => Math.round(fault[field] / stepUs) * stepUs))];
			const candidates = values
				.filter((value) => value > 0 && value !== fault[field])
				.map((value) => ({ ...fault, [field]: value }))
				.filter((rounded) => isNoFurtherOutside(rounded, { original: fault, limits }))
				.map((rounded) => current.with(index, rounded));
			if (candidates.length > 0) current = candidates[yield candidates] ?? current;
		}
	}
	return current;
}

/** Shrinks on this thread. */
export function shrinkWith(faults: Faults, stillFails: (candidate: Faults) => boolean, limits?: TimeLimits): Faults {
	const shrinking = shrinkFaults(faults, limits);
	let step = shrinking.next();
	while (step.done !== true) step = shrinking.next(step.value.findIndex(stillFails));
	return step.value;
}
