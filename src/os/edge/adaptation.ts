/**
 * Chooses the next rendition of a film from the level of the buffer alone: a full buffer shows that the link is fast
 * enough, an empty one that it is not. The speed of the link is not estimated. Between the two limits the bit rate
 * follows the buffer. It changes only when the allowed rate reaches another rendition, so that it does not change too
 * often. Pure.
 *
 * @source Huang, Johari, McKeown, Trunnell, Watson: A Buffer-Based Approach to Rate Adaptation: Evidence from a Large
 * Video Streaming Service (SIGCOMM 2014), section 4, figure 6 and algorithm 1 (BBA-0)
 */
import { required } from "../../shared/errors.ts";

export interface BufferMap {
	/** With at most this much in the buffer, the lowest bit rate is used. */
	readonly reservoirUs: number;
	/** With at least this much, the highest bit rate is used. */
	readonly fullUs: number;
}

/**
 * As in section 4.2 of the paper: a reservoir of 90 s in a buffer of 240 s, and the highest bit rate from 90 % of the
 * buffer.
 */
export function bufferMapOf(bufferUs: number): BufferMap {
	return { reservoirUs: Math.floor((bufferUs * 3) / 8), fullUs: Math.floor((bufferUs * 9) / 10) };
}

/**
 * @param rates of the renditions, highest first; in any unit
 * @param previous the last rendition, -1 before the first segment
 * @returns the rendition to load
 */
export function nextRendition(
	rates: readonly number[],
	previous: number,
	bufferedUs: number,
	{ reservoirUs, fullUs }: BufferMap,
): number {
	const highest = 0;
	const lowest = rates.length - 1;
	if (bufferedUs <= reservoirUs) return lowest;
	if (bufferedUs >= fullUs) return highest;
	const rateOf = (rendition: number): number => required(rates[rendition], "the rate of a rendition");
	const rateMin = rateOf(lowest);
	const rateMax = rateOf(highest);
	const allowed = rateMin + ((rateMax - rateMin) * (bufferedUs - reservoirUs)) / (fullUs - reservoirUs);
	const current = previous < 0 ? lowest : previous;
	const better = Math.max(highest, current - 1);
	const worse = Math.min(lowest, current + 1);
	// Up: the highest rendition below the allowed rate. Down: the lowest one above it.
	if (allowed >= rateOf(better))
		return Math.max(
			highest,
			rates.findIndex((rate) => rate < allowed),
		);
	if (allowed <= rateOf(worse))
		return Math.max(
			highest,
			rates.findLastIndex((rate) => rate > allowed),
		);
	return current;
}
