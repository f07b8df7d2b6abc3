/**
 * Activity that must occur before a count is meaningful: zero errors among zero requests proves nothing. Plain event
 * counts (crashes, requests, deliveries) have no precondition.
 */

import type { NameFilter } from "../../shared/check/check.ts";
import { readUs, recordAtWord } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { MessageTypes } from "../../shared/projection/message-types.ts";
import type { ActiveIntervals } from "./active-intervals.ts";
import type { Matcher } from "./matcher.ts";
import { type CountedSubject, sentMatcher, spanMatcher } from "./matchers.ts";

export interface CountPrecondition {
	readonly kindId: number;
	/** The reason shown while the precondition is not met. */
	readonly unmetReason: string;
	isMetBy(words: Int32Array, start: number, intervals: ActiveIntervals): boolean;
}

function withinIntervals(matcher: Matcher, unmetReason: string): CountPrecondition {
	return {
		kindId: matcher.kindId,
		unmetReason,
		isMetBy: (words, start, intervals) =>
			words[start] === matcher.kindId &&
			matcher.matches(words, start) &&
			intervals.contains(readUs(words, start + recordAtWord)),
	};
}

/** Returns null if a count of 0 is meaningful by itself. */
export function countPrecondition(
	subject: CountedSubject,
	plan: Plan,
	types: MessageTypes | null,
): CountPrecondition | null {
	const nameOrDefault = (nameIndex: NameFilter, fallback: string): string =>
		nameIndex < 0 ? fallback : (plan.names[nameIndex] ?? fallback);
	switch (subject.kind) {
		case "errors":
			return withinIntervals(
				spanMatcher("spanFinished", subject, plan),
				`no ${nameOrDefault(subject.name, "request")} was finished`,
			);
		case "dropped":
			return withinIntervals(
				sentMatcher(subject, plan, types),
				`no ${subject.type ?? nameOrDefault(subject.name, "message")} was sent`,
			);
		case "throughput": {
			// Spans started before the active interval count too, because they may finish within it.
			const { kindId, matches } = spanMatcher("spanStarted", subject, plan);
			const unmetReason = `no ${nameOrDefault(subject.name, "request")} was begun`;
			return { kindId, unmetReason, isMetBy: (words, start) => words[start] === kindId && matches(words, start) };
		}
		default:
			return null;
	}
}
