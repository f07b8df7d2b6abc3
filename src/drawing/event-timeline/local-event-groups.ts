/** Groups consecutive local events whose marks would overlap. Pure. */
import { required } from "../../shared/errors.ts";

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
	for (const [to, x] of xs.entries()) {
		const firstX = required(xs[from], "the first event of a group");
		const nextX = xs[to + 1] ?? Number.POSITIVE_INFINITY;
		// A long chain in one circle would show all its events at one time.
		if (nextX - x < gapPx && nextX - firstX < 2 * gapPx) continue;
		groups.push({ from, to, xPx: (firstX + x) / 2, count: to + 1 - from });
		from = to + 1;
	}
	return groups;
}
