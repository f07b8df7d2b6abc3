/** An axis that keeps the order of some times but not their distances, so that short and long waits both show. Pure. */
import { countLeading } from "../shared/count-leading.ts";

export interface OrderedAxis {
	/** Distinct and ascending. */
	readonly timesUs: readonly number[];
	/** The number of times up to and including this one. */
	rankOf(atUs: number): number;
}

export function orderedAxis(givenUs: readonly number[]): OrderedAxis {
	const timesUs = [...new Set(givenUs)].sort((a, b) => a - b);
	return { timesUs, rankOf: (atUs) => countLeading(timesUs, (otherUs) => otherUs <= atUs) };
}
