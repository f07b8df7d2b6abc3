/**
 * Level of detail for the timeline: individual events if few are visible, otherwise a density map. The limits affect
 * only drawing, not the log. Pure.
 */

export type DetailLevel = "events" | "density";

/** Above this many visible events, density is drawn. */
export const eventsDrawnMax = 6_000;

/** Uses 20% hysteresis, so that the level does not flicker at the limit. */
export function detailLevel(eventCount: number, previous: DetailLevel | undefined): DetailLevel {
	const limit = previous === "events" ? eventsDrawnMax * 1.2 : eventsDrawnMax;
	return eventCount <= limit ? "events" : "density";
}

/** Number of density buckets: about one per 3 pixels. */
export function bucketCount(widthPx: number): number {
	return Math.min(600, Math.max(20, Math.round(widthPx / 3)));
}

export { groupLocalEvents } from "../../../../shared/drawing/timeline/local-event-groups.ts";
