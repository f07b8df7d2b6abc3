/**
 * Chooses the window of events to draw when the timeline's axis is causal order. Ordering tens of thousands of events
 * takes longer than a frame and gives a solid bar, so only those near the cursor are drawn. Pure.
 */

/** Bounds for the number of events in the window. */
const orderedEventsMin = 400;
export const orderedEventsMax = 1_500;

/** Window size: about one event per pixel, since events spread over the lanes. */
export function windowSizeFor(widthPx: number): number {
	return Math.min(orderedEventsMax, Math.max(orderedEventsMin, Math.round(widthPx / 50) * 50));
}

/** Preferred share of the window after the cursor. */
const aheadRatio = { playing: 0.2, paused: 0.5 } as const;

export interface EventCounts {
	/** Number of events up to the cursor. */
	readonly before: number;
	readonly after: number;
}

/** How many events to take on each side of the cursor. */
export function windowAround(
	available: EventCounts,
	{ countMax, isPlaying }: { readonly countMax: number; readonly isPlaying: boolean },
): EventCounts {
	const preferredAfter = Math.floor(countMax * (isPlaying ? aheadRatio.playing : aheadRatio.paused));
	// If one side has too few events, the other fills the window.
	const after = Math.min(available.after, Math.max(preferredAfter, countMax - available.before));
	return { before: Math.min(available.before, countMax - after), after };
}

/** The window's centre: `atUs` if visible, else the middle of the visible range. */
export function windowCentreUs(
	atUs: number,
	{ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
): number {
	return atUs >= fromUs && atUs <= toUs ? atUs : Math.floor((fromUs + toUs) / 2);
}

/** Position of the window within the visible range. */
export type WindowPosition = "first" | "last" | "between";

export function windowPosition(taken: EventCounts, available: EventCounts): WindowPosition {
	if (taken.after >= available.after) return "last";
	return taken.before >= available.before ? "first" : "between";
}

/** The centre after panning. The axis has no time scale, so a full width corresponds to the window's duration. */
export function pannedUs(
	atUs: number,
	deltaPx: number,
	range: { readonly firstUs: number; readonly lastUs: number },
	widthPx: number,
): number {
	return atUs + (deltaPx / Math.max(1, widthPx)) * (range.lastUs - range.firstUs);
}

/** The visible time range after zooming in by `factor` around `atUs`, clamped to the window. */
export function zoomedRange(
	range: { readonly firstUs: number; readonly lastUs: number },
	{ atUs, factor }: { readonly atUs: number; readonly factor: number },
): { readonly fromUs: number; readonly toUs: number } {
	const spanUs = Math.max(1, range.lastUs - range.firstUs) / factor;
	const fromUs = Math.max(range.firstUs, Math.min(atUs - spanUs / 2, range.lastUs - spanUs));
	return { fromUs, toUs: fromUs + spanUs };
}
