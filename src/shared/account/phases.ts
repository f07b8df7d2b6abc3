/**
 * Splits the occurrences of a run into phases, each of which begins with a fault or a repair. The account folds only
 * within a phase. In a run with too many faults to list, the middle of a series of like faults begins no phases, so
 * these faults are counted together with their consequences. Pure.
 */
import { groupBy } from "../group-by.ts";
import type { Occurrence } from "../narration/turning-point.ts";

/** With up to this many times of faults and repairs, each of them begins a phase. */
export const listedChangeTimesMax = 30;
/** Of a longer series, only the first times and the last one begin a phase. */
const seriesTimesMax = 6;
const seriesFirstTimes = 2;

export function isFaultOrRepair({ tone }: Pick<Occurrence, "tone">): boolean {
	return tone === "fault" || tone === "repair";
}

function distinctTimes(occurrences: readonly Occurrence[]): readonly number[] {
	return [...new Set(occurrences.map(({ atUs }) => atUs))];
}

/** Leaves out the middle of each long series, unless there is room for all changes. */
function thinOut(changes: readonly Occurrence[], seriesOf: (change: Occurrence) => string): readonly Occurrence[] {
	if (distinctTimes(changes).length <= listedChangeTimesMax) return changes;
	const omitted = groupBy(changes, (change) => `${seriesOf(change)} ${change.owner}`).flatMap((series) => {
		const times = distinctTimes(series);
		const middle = new Set(times.length > seriesTimesMax ? times.slice(seriesFirstTimes, -1) : []);
		return series.filter(({ atUs }) => middle.has(atUs));
	});
	const omittedSet = new Set(omitted);
	return changes.filter((change) => !omittedSet.has(change));
}

/**
 * Faults and repairs of the same time share a phase.
 * @param occurrences in time order
 */
export function splitIntoPhases(occurrences: readonly Occurrence[]): readonly (readonly Occurrence[])[] {
	// Exact repetitions go first, so that a single crash stays listed among hundreds of crashes of another node.
	const changes = occurrences.filter(isFaultOrRepair);
	const distinct = thinOut(changes, ({ commonText, text, subject }) => commonText || `${text} ${subject}`);
	const startTimes = new Set(distinctTimes(thinOut(distinct, ({ topic }) => topic)));
	const phases: Occurrence[][] = [[]];
	for (const occurrence of occurrences) {
		if (isFaultOrRepair(occurrence) && startTimes.has(occurrence.atUs)) {
			startTimes.delete(occurrence.atUs);
			phases.push([]);
		}
		phases.at(-1)?.push(occurrence);
	}
	return phases;
}
