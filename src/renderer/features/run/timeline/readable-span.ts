/** Derives the timeline's automatic zoom from the messages around the time cursor. Pure. */

/** Horizontal position of the time cursor, as a fraction of the width. */
export const cursorRatio = 0.78;
/** The span of a run in which too little has happened to derive one. */
export const defaultSpanUs = 600_000;
/** Average distance between arrows below which they blur together. */
const arrowGapPx = 12;
/** Preferred horizontal length of a typical arrow, so that its direction is visible. */
const arrowLengthPx = 24;
/** The view widens until it has this many messages, even if their arrows become steep. */
const messagesMin = 4;
/** Somewhat fewer than a timeline of states draws, because `steadySpanUs` may keep a wider span. */
const labelledMessagesMax = 18;
const marginFactor = 1.1;

export interface TrafficSample {
	/** The time that is placed at `cursorRatio`. */
	readonly anchorUs: number;
	/** Send times of the nearest messages on both sides of the anchor; event times if the run has no messages. */
	readonly timesUs: readonly number[];
	/** Travel times of the delivered messages among them. */
	readonly latenciesUs: readonly number[];
}

/** Number of messages that fit a view of this width. */
export function messagesMaxFor(widthPx: number): number {
	return Math.max(2 * messagesMin, Math.round(widthPx / arrowGapPx));
}

/**
 * The narrowest span that includes `atUs`. Near the start of the run, the view begins at 0 and reaches further ahead.
 */
function spanToInclude(atUs: number, anchorUs: number): number {
	return atUs <= anchorUs ? (anchorUs - atUs) / cursorRatio : Math.min((atUs - anchorUs) / (1 - cursorRatio), atUs);
}

/** The best span for a paused view. */
export function readableSpanUs({ anchorUs, timesUs, latenciesUs }: TrafficSample, widthPx: number): number {
	const spansUs = timesUs.map((atUs) => spanToInclude(atUs, anchorUs)).sort((a, b) => a - b);
	const crowdedUs = spansUs[messagesMaxFor(widthPx) - 1] ?? Number.POSITIVE_INFINITY;
	const populatedUs = (spansUs[Math.min(messagesMin, spansUs.length) - 1] ?? 0) * marginFactor;
	const sortedUs = latenciesUs.filter((us) => us > 0).sort((a, b) => a - b);
	const shortUs = sortedUs[sortedUs.length >> 2];
	const medianUs = sortedUs[sortedUs.length >> 1];
	if (shortUs === undefined || medianUs === undefined) {
		const isFull = crowdedUs > 0 && Number.isFinite(crowdedUs);
		return isFull ? crowdedUs * marginFactor : Math.max(defaultSpanUs, (spansUs.at(-1) ?? 0) * marginFactor);
	}
	// However dense the traffic, both ends of the shorter arrows must fit.
	const spanUsMin = Math.max(populatedUs, 2 * shortUs);
	const spanUsMax = Math.max(spanUsMin, crowdedUs);
	return Math.min(spanUsMax, Math.max(spanUsMin, (medianUs * widthPx) / arrowLengthPx));
}

/** Like `readableSpanUs`, but with so few messages that each can have a label. */
export function labelledSpanUs(sample: TrafficSample, widthPx: number): number {
	const spansUs = sample.timesUs.map((atUs) => spanToInclude(atUs, sample.anchorUs)).sort((a, b) => a - b);
	// No zoom separates the nearest messages if they were sent together.
	const spanUsMin = (spansUs[0] ?? 0) * marginFactor;
	const crowdedUs = spansUs.slice(labelledMessagesMax - 1).find((spanUs) => spanUs > spanUsMin);
	return Math.min(readableSpanUs(sample, widthPx), crowdedUs ?? Number.POSITIVE_INFINITY);
}

/** Keeps the current span while it is close to the wanted one, so that stepping does not change the zoom each time. */
export function steadySpanUs({
	currentUs,
	wantedUs,
}: {
	readonly currentUs: number;
	readonly wantedUs: number;
}): number {
	return currentUs >= wantedUs / marginFactor && currentUs <= wantedUs * 1.5 ? currentUs : wantedUs;
}
