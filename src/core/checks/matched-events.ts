/**
 * Filters the log for a check: accepts events that satisfy its matcher within its active intervals, and updates those intervals as
 * events pass.
 */
import { readUs, recordAtWord } from "../../shared/event-record.ts";
import type { ActiveIntervals } from "./active-intervals.ts";
import type { Matcher } from "./matcher.ts";

export class MatchedEvents {
	readonly kindIds: ReadonlySet<number>;
	readonly intervals: ActiveIntervals;
	readonly #matcher: Matcher;

	constructor(matcher: Matcher, when: ActiveIntervals) {
		this.#matcher = matcher;
		this.intervals = when;
		this.kindIds = new Set([matcher.kindId, ...when.kindIds]);
	}

	/**
	 * Call for every event of `kindIds`, in log order.
	 * @returns the event's time, or -1 if the check ignores it
	 */
	accept(words: Int32Array, start: number): number {
		const kind = words[start] as number;
		if (this.intervals.watches(kind)) this.intervals.onEvent(words, start);
		if (kind !== this.#matcher.kindId || !this.#matcher.matches(words, start)) return -1;
		const atUs = readUs(words, start + recordAtWord);
		return this.intervals.contains(atUs) ? atUs : -1;
	}

	clone(): MatchedEvents {
		return new MatchedEvents(this.#matcher, this.intervals.clone());
	}
}
