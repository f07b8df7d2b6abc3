/**
 * Level of detail for the timeline: individual events if few are visible, otherwise a density map. The limits affect
 * only drawing, not the log. Pure.
 */

export type DetailLevel = "events" | "density";

/** Above this many visible events, density is drawn. */
export const eventsDrawnMax = 6_000;

/** During play the events are fetched several times a second and repainted in every frame. */
const eventsPlayedMax = 2_400;

/** Uses 20% hysteresis, so that the level does not flicker at the limit. */
export function detailLevel(eventCount: number, previous: DetailLevel | undefined, isPlaying = false): DetailLevel {
	const eventsMax = isPlaying ? eventsPlayedMax : eventsDrawnMax;
	return eventCount <= (previous === "events" ? eventsMax * 1.2 : eventsMax) ? "events" : "density";
}

/**
 * Density buckets that cover a range, a few pixels each. Their width is a power of two and their edges are multiples of
 * it, like those of the reader's index, so that the bars keep their heights while the view scrolls.
 * @param view `spanUs` is the width of the view, which may reach beyond the range
 */
export function bucketGrid(
	range: { readonly fromUs: number; readonly toUs: number },
	view: { readonly spanUs: number; readonly widthPx: number },
): { readonly fromUs: number; readonly toUs: number; readonly buckets: number } {
	const countMax = Math.min(600, Math.max(20, view.widthPx / 2));
	const bucketUs = 2 ** Math.ceil(Math.log2(Math.max(1, view.spanUs / countMax)));
	const first = Math.floor(range.fromUs / bucketUs);
	const buckets = Math.floor(range.toUs / bucketUs) - first + 1;
	return { fromUs: first * bucketUs, toUs: (first + buckets) * bucketUs - 1, buckets };
}
