/**
 * Filters the log for a check: selects events that satisfy its matcher within its active intervals, and updates those
 * intervals as events pass.
 */
import { readUs, recordAtWord } from "../../shared/events/event-record.ts";
import type { ActiveIntervals } from "./active-intervals.ts";
import type { Matcher } from "./matcher.ts";

export class CheckEventFilter {
	readonly kindIds: ReadonlySet<number>;
	readonly intervals: ActiveIntervals;
	readonly #matcher: Matcher;

	constructor(matcher: Matcher, intervals: ActiveIntervals) {
		this.#matcher = matcher;
		this.intervals = intervals;
		this.kindIds = new Set([matcher.kindId, ...intervals.kindIds]);
	}

	/**
	 * Updates the intervals and tests the event. Call for every event of `kindIds`, in log order.
	 * @returns the event's time if it matches, otherwise -1
	 */
	matchTimeUs(words: Int32Array, start: number): number {
		const kind = words[start] as number;
		if (this.intervals.isRelevantKind(kind)) this.intervals.onEvent(words, start);
		if (kind !== this.#matcher.kindId || !this.#matcher.matches(words, start)) return -1;
		const atUs = readUs(words, start + recordAtWord);
		return this.intervals.contains(atUs) ? atUs : -1;
	}

	clone(): CheckEventFilter {
		return new CheckEventFilter(this.#matcher, this.intervals.clone());
	}
}
