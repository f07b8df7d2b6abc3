/** How far a message in flight has come, in proportion to the elapsed time. Pure. */

export interface Flight {
	readonly sentUs: number;
	/** Time of arrival or loss; undefined if not yet known. */
	readonly endUs: number | undefined;
}

/** A message with an unknown arrival time stops at this fraction of its route. */
const unknownArrivalRatioMax = 0.97;

/**
 * Fraction of the route covered at `atUs` (0..1), or undefined if the message is not in flight then.
 * @param expectedUs expected latency, used while the arrival time is unknown
 */
export function progressOf({ sentUs, endUs }: Flight, atUs: number, expectedUs: number): number | undefined {
	if (atUs < sentUs) return undefined;
	if (endUs === undefined) return Math.min(unknownArrivalRatioMax, (atUs - sentUs) / Math.max(1, expectedUs));
	if (atUs > endUs) return undefined;
	return endUs === sentUs ? 1 : (atUs - sentUs) / (endUs - sentUs);
}
