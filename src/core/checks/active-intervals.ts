/**
 * The closed intervals of simulation time in which a check applies, as given by its `after`, `before` or `between`
 * clause. An event-based bound opens or closes an interval on every occurrence; if both bounds use the same event, each
 * occurrence opens one fixed-length interval. Events logged at the same time but before the opening event are outside.
 */
import {
	anchorEvents,
	type CheckInterval,
	type EventPoint,
	isOfLeader,
	isSameEvent,
	type TimePoint,
} from "../../shared/check/check.ts";
import { kindId, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { CurrentFacts } from "./current-facts.ts";
import { factMatcher } from "./fact-matcher.ts";
import type { Matcher } from "./matcher.ts";
import { NodeMask } from "./node-mask.ts";

interface Interval {
	readonly fromUs: number;
	toUs: number;
}

/** Beyond this limit, the oldest intervals are dropped. */
const intervalsMax = 256;
/** Longer node lists are described by their count. */
const namedNodesMax = 3;
/** The second kind of event that the command of a keyword can cause. */
const otherEvents: { readonly [word in EventPoint["word"]]?: EventKind } = {
	heal: "partitionHealed",
	restart: "nodeSwitchedOn",
};

function eventMatcher(point: EventPoint, plan: Plan, facts: CurrentFacts | null): Matcher {
	if (point.word === "fact") return factMatcher(point, plan);
	const mask = new NodeMask(point.nodes, plan.nodes.length);
	const isTarget = (node: number): boolean =>
		mask.has(node) && (!isOfLeader(point) || facts?.findLeader(point.nodes ?? []) === node);
	return {
		kindId: kindId(anchorEvents[point.word]),
		matches: (words, start) => isTarget(words[start + recordNodeWord] as number),
	};
}

/** An interval bound that is tied to an event, such as "crash of web-3 + 500ms". */
class EventBound {
	readonly kindId: number;
	/** Equal to `kindId`, unless the keyword is in `otherEvents`. */
	readonly otherKindId: number;
	readonly offsetUs: number;
	readonly #matcher: Matcher;

	constructor(timePoint: EventPoint, plan: Plan, facts: CurrentFacts | null) {
		this.#matcher = eventMatcher(timePoint, plan, facts);
		this.kindId = this.#matcher.kindId;
		const otherEvent = otherEvents[timePoint.word];
		this.otherKindId = otherEvent === undefined ? this.kindId : kindId(otherEvent);
		this.offsetUs = timePoint.offsetUs;
	}

	hasKind(kind: number): boolean {
		return kind === this.kindId || kind === this.otherKindId;
	}

	matches(words: Int32Array, start: number): boolean {
		return this.hasKind(words[start] as number) && this.#matcher.matches(words, start);
	}
}

function fixedTimeUs(timePoint: TimePoint): number {
	return timePoint.kind === "at" ? timePoint.us : Number.POSITIVE_INFINITY;
}

/** `crash`, `fact raft.server with role=leader`. */
function describeKind(point: EventPoint, plan: Plan): string {
	if (point.word !== "fact") return point.word;
	const conditions = point.fields.map(({ field, value }) => (value === null ? field : `${field}=${value}`));
	return [`fact ${plan.names[point.name]}`, ...conditions].join(" with ");
}

/** `crash of web-3`, `cut`, `restart of any of 5 nodes`. */
function describeEvent(point: EventPoint, plan: Plan): string {
	const { nodes } = point;
	const word = describeKind(point, plan);
	if (nodes === null) return word;
	if (isOfLeader(point)) return `${word} of the leader`;
	if (nodes.length > namedNodesMax) return `${word} of any of ${nodes.length} nodes`;
	return `${word} of ${nodes.map((node) => plan.nodes[node]?.name ?? "?").join(" or ")}`;
}

function describeBound(timePoint: TimePoint, plan: Plan): string {
	if (timePoint.kind === "end") return "the end";
	if (timePoint.kind === "at") return formatDurationUs(timePoint.us);
	return timePoint.offsetUs === 0
		? describeEvent(timePoint, plan)
		: `${describeEvent(timePoint, plan)} + ${formatDurationUs(timePoint.offsetUs)}`;
}

export class ActiveIntervals {
	/** Event kinds that open or close intervals. */
	readonly kindIds: ReadonlySet<number>;
	readonly #openingEvent: EventBound | null;
	readonly #closingEvent: EventBound | null;
	readonly #toUs: number;
	/** Both bounds use the same event, so each interval's end is known when it opens. */
	readonly #isSameEvent: boolean;
	#intervals: Interval[] = [];
	#isOpen = false;
	#startUs = Number.POSITIVE_INFINITY;
	readonly #clause: CheckInterval;
	readonly #plan: Plan;
	/** Null unless a bound is an event of the leader. */
	readonly #facts: CurrentFacts | null;

	/** @param facts those published so far, for a clone */
	constructor(clause: CheckInterval, plan: Plan, facts: CurrentFacts | null = null) {
		this.#facts = [clause.from, clause.to].some(isOfLeader) ? (facts?.clone() ?? new CurrentFacts(plan)) : null;
		this.#clause = clause;
		this.#plan = plan;
		this.#openingEvent = clause.from.kind === "event" ? new EventBound(clause.from, plan, this.#facts) : null;
		this.#closingEvent = clause.to.kind === "event" ? new EventBound(clause.to, plan, this.#facts) : null;
		this.#toUs = fixedTimeUs(clause.to);
		this.#isSameEvent =
			clause.from.kind === "event" && clause.to.kind === "event" && isSameEvent(clause.from, clause.to);
		this.kindIds = new Set([
			...[this.#openingEvent, this.#closingEvent].flatMap((bound) =>
				bound === null ? [] : [bound.kindId, bound.otherKindId],
			),
			...(this.#facts?.kindIds ?? []),
		]);
		if (this.#openingEvent === null) this.#open(fixedTimeUs(clause.from));
	}

	clone(): ActiveIntervals {
		const copy = new ActiveIntervals(this.#clause, this.#plan, this.#facts);
		copy.#intervals = this.#intervals.map((interval) => ({ ...interval }));
		copy.#isOpen = this.#isOpen;
		copy.#startUs = this.#startUs;
		return copy;
	}

	/** The start of the first interval, or of the latest with `after last`. Infinite until an event has opened one. */
	get startUs(): number {
		return this.#startUs;
	}

	#open(fromUs: number): void {
		this.#push({ fromUs, toUs: this.#toUs });
		this.#isOpen = true;
	}

	#push(interval: Interval): void {
		if (this.#intervals.length === intervalsMax) this.#intervals.shift();
		this.#intervals.push(interval);
		this.#startUs = Math.min(this.#startUs, interval.fromUs);
	}

	/** Whether `onEvent` needs this kind. Called for every event, so most checks avoid a set lookup. */
	isRelevantKind(kind: number): boolean {
		if (this.#facts?.kindIds.has(kind)) return true;
		return this.#openingEvent?.hasKind(kind) === true || this.#closingEvent?.hasKind(kind) === true;
	}

	/** Whether this event discards the earlier intervals (`after last`). */
	isResetBy(words: Int32Array, start: number): boolean {
		return this.#clause.isLastOnly === true && (this.#openingEvent?.matches(words, start) ?? false);
	}

	/** Updates the intervals. Call for each watched event before the check counts it. */
	onEvent(words: Int32Array, start: number): void {
		this.#updateIntervals(words, start);
		// Afterwards, because a node that has crashed no longer leads.
		if (this.#facts?.kindIds.has(words[start] as number))
			this.#facts.onEvent(words, start, this.#facts.latestIndex + 1);
	}

	#updateIntervals(words: Int32Array, start: number): void {
		const atUs = readUs(words, start + recordAtWord);
		const isOpeningEvent = this.#openingEvent?.matches(words, start) ?? false;
		if (this.isResetBy(words, start)) {
			this.#intervals = [];
			this.#startUs = Number.POSITIVE_INFINITY;
			this.#isOpen = false;
		}
		if (this.#isSameEvent) {
			if (this.#openingEvent !== null && isOpeningEvent)
				this.#push({ fromUs: atUs + this.#openingEvent.offsetUs, toUs: atUs + (this.#closingEvent?.offsetUs ?? 0) });
			return;
		}
		if (this.#isOpen && this.#closingEvent?.matches(words, start)) {
			const interval = this.#intervals[this.#intervals.length - 1] as Interval;
			// An interval with a fixed start ignores closing events before that start.
			if (this.#openingEvent !== null || atUs >= interval.fromUs) {
				interval.toUs = atUs + this.#closingEvent.offsetUs;
				this.#isOpen = false;
			}
		}
		if (this.#openingEvent !== null && isOpeningEvent && !this.#isOpen) this.#open(atUs + this.#openingEvent.offsetUs);
	}

	contains(atUs: number): boolean {
		for (let index = this.#intervals.length - 1; index >= 0; index--) {
			const interval = this.#intervals[index] as Interval;
			if (atUs >= interval.fromUs && atUs <= interval.toUs) return true;
		}
		return false;
	}

	/** Whether the closed span overlaps any interval. */
	overlaps(fromUs: number, toUs: number): boolean {
		return this.#intervals.some((interval) => toUs >= interval.fromUs && fromUs <= interval.toUs);
	}

	/** Whether the span lies entirely within one interval. */
	covers(fromUs: number, toUs: number): boolean {
		return this.#intervals.some((interval) => fromUs >= interval.fromUs && toUs <= interval.toUs);
	}

	/** Total length of the intervals up to `endUs`. */
	lengthUs(endUs: number): number {
		let total = 0;
		for (const { fromUs, toUs } of this.#intervals) total += Math.max(0, Math.min(toUs, endUs) - fromUs);
		return total;
	}

	/** Length of the longest interval, clipped to `endUs`. */
	longestUs(endUs: number): number {
		return this.#intervals.reduce((longest, { fromUs, toUs }) => Math.max(longest, Math.min(toUs, endUs) - fromUs), 0);
	}

	/** Explains why no interval has been active by `endUs`; empty if one has. */
	inactiveReason(endUs: number): string {
		if (this.#intervals.some(({ fromUs, toUs }) => fromUs <= endUs && fromUs <= toUs)) return "";
		const { from, to } = this.#clause;
		if (from.kind !== "event") return `the run did not reach ${describeBound(from, this.#plan)}`;
		if (this.#intervals.length === 0) return `no ${describeEvent(from, this.#plan)} happened`;
		const fromText = describeBound(from, this.#plan);
		const toText = describeBound(to, this.#plan);
		return this.#intervals.some(({ fromUs, toUs }) => fromUs <= toUs)
			? `${fromText} has not happened yet`
			: `${toText} happened before ${fromText}`;
	}

	/** Whether no time after `endUs` can be active. */
	isOver(endUs: number): boolean {
		return this.#openingEvent === null && this.#intervals.every(({ toUs }) => toUs < endUs);
	}
}
