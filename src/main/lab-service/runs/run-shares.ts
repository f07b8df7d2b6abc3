/**
 * CPU share of a live run. Watched runs and their queries have priority: unwatched runs share all cores but one. Pure.
 */

export interface RunShareOptions {
	readonly isWatched: boolean;
	readonly isAnyWatched: boolean;
	/** Number of executing runs that no window shows. */
	readonly unwatched: number;
	readonly cores: number;
}

/** On a single core, unwatched runs share half of it. */
const coresMin = 0.5;

/** @returns the fraction of wall time that the run may use, in (0, 1] */
export function cpuShareOf({ isWatched, isAnyWatched, unwatched, cores }: RunShareOptions): number {
	if (isWatched || !isAnyWatched) return 1;
	return Math.min(1, Math.max(coresMin, cores - 1) / Math.max(1, unwatched));
}
