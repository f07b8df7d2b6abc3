/** Groups consecutive local events whose marks would overlap. Pure. */

export interface LocalEventGroup {
	/** Inclusive index range in the input. */
	readonly from: number;
	readonly to: number;
	readonly xPx: number;
	readonly count: number;
}

/**
 * Groups the x positions of one node's local events; each group is drawn as one circle with a count.
 * @param xs ascending
 * @param gapPx neighbours closer than this belong to the same group, which is at most twice as wide
 */
export function groupLocalEvents(xs: readonly number[], gapPx: number): readonly LocalEventGroup[] {
	const groups: LocalEventGroup[] = [];
	let from = 0;
	for (let i = 1; i <= xs.length; i++) {
		const previousX = xs[i - 1] as number;
		const x = xs[i] ?? Number.POSITIVE_INFINITY;
		// A long chain in one circle would show all its events at one time.
		if (x - previousX < gapPx && x - (xs[from] as number) < 2 * gapPx) continue;
		groups.push({ from, to: i - 1, xPx: ((xs[from] as number) + previousX) / 2, count: i - from });
		from = i;
	}
	return groups;
}
