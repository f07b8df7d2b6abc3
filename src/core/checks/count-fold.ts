/**
 * Incrementally evaluates checks that count events (requests, deliveries, drops, errors, facts, events of a kind) and
 * checks on throughput, the rate of successful spans.
 */

import { type Check, compare } from "../../shared/check/check.ts";
import { eventKindById } from "../../shared/events/event-schema.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { MessageTypes } from "../../shared/projection/message-types.ts";
import { usPerSecond } from "../../shared/units.ts";
import type { ServiceRegistry } from "../node-api.ts";
import { ActiveIntervals } from "./active-intervals.ts";
import { CheckEventFilter } from "./check-event-filter.ts";
import {
	buildVerdict,
	type CheckFold,
	type CheckVerdict,
	EvidenceList,
	isLowerBound,
	isUpperBound,
} from "./check-fold.ts";
import { type CountPrecondition, countPrecondition } from "./count-precondition.ts";
import { describeRecord } from "./evidence-text.ts";
import { type CountedSubject, createMatcher } from "./matchers.ts";

export class CountFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	readonly #services: ServiceRegistry;
	readonly #check: Check & { readonly subject: CountedSubject };
	readonly #isRate: boolean;
	/** Null unless the check counts messages in a lab with programs. */
	readonly #messageTypes: MessageTypes | null;
	#filter: CheckEventFilter;
	#evidence = new EvidenceList();
	/** One-based count from which matching events become evidence. */
	readonly #evidenceFrom: number;
	#count = 0;
	/** Activity required for a count of 0 to be meaningful; null if none is required. */
	readonly #precondition: CountPrecondition | null;
	#isPreconditionMet = false;

	constructor(
		checkPlan: CheckPlan,
		check: Check & { readonly subject: CountedSubject },
		plan: Plan,
		services: ServiceRegistry,
		messageTypes: MessageTypes | null = MessageTypes.forPlan(plan),
	) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#services = services;
		this.#check = check;
		this.#isRate = check.subject.kind === "throughput";
		const matcher = createMatcher(check.subject, plan, services, messageTypes);
		this.#messageTypes = eventKindById[matcher.kindId]?.startsWith("message") ? messageTypes : null;
		this.#filter = new CheckEventFilter(matcher, new ActiveIntervals(check.when, plan));
		this.#precondition = countPrecondition(check.subject, plan, messageTypes);
		this.kindIds = new Set([
			...this.#filter.kindIds,
			...(this.#messageTypes?.kindIds ?? []),
			...(this.#precondition === null ? [] : [this.#precondition.kindId]),
		]);
		const isCountLimit = isUpperBound(check.operator) && !this.#isRate;
		this.#evidenceFrom = isCountLimit
			? check.operator === "<"
				? check.value
				: check.value + 1
			: Number.POSITIVE_INFINITY;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		this.#messageTypes?.onEvent(words, start);
		if (this.#filter.intervals.isResetBy(words, start)) {
			this.#count = 0;
			this.#isPreconditionMet = false;
			this.#evidence = new EvidenceList();
		}
		const atUs = this.#filter.matchTimeUs(words, start);
		if (!this.#isPreconditionMet && this.#precondition?.isMetBy(words, start, this.#filter.intervals))
			this.#isPreconditionMet = true;
		if (atUs < 0) return;
		this.#count++;
		if (this.#count < this.#evidenceFrom || this.#evidence.isFull) return;
		this.#evidence.add({
			index,
			atUs,
			text: describeRecord(words, start, this.#plan, this.#messageTypes?.typeOfRecord(words, start)),
		});
	}

	clone(): CountFold {
		const copy = new CountFold(this.#checkPlan, this.#check, this.#plan, this.#services, this.#messageTypes);
		copy.#filter = this.#filter.clone();
		copy.#evidence = new EvidenceList(this.#evidence.items);
		copy.#count = this.#count;
		copy.#isPreconditionMet = this.#isPreconditionMet;
		return copy;
	}

	/** Why there is no data: no interval was active, or the precondition was not met. Otherwise empty. */
	#noDataReason(endUs: number): string {
		const inactiveReason = this.#filter.intervals.inactiveReason(endUs);
		return inactiveReason !== "" || this.#count > 0 || this.#precondition === null || this.#isPreconditionMet
			? inactiveReason
			: this.#precondition.unmetReason;
	}

	value(endUs: number): number {
		const lengthUs = this.#isRate ? this.#filter.intervals.lengthUs(endUs) : 0;
		return !this.#isRate ? this.#count : lengthUs === 0 ? 0 : (this.#count * usPerSecond) / lengthUs;
	}

	verdict(endUs: number): CheckVerdict {
		const { operator, value } = this.#check;
		const { intervals } = this.#filter;
		const observedValue = this.value(endUs);
		const isSatisfied = compare(observedValue, operator, value);
		const isMonotonic = !this.#isRate && !this.#check.when.isLastOnly;
		// For a monotonic count, an exceeded upper bound or a reached lower bound is final.
		const isDecided =
			isMonotonic &&
			((isUpperBound(operator) && !isSatisfied && this.#count > value - (operator === "<" ? 1 : 0)) ||
				(isLowerBound(operator) && isSatisfied));
		return buildVerdict(this.#checkPlan, this.#plan, {
			endUs,
			isSatisfied,
			noDataReason: this.#noDataReason(endUs),
			isFinal: isDecided || intervals.isOver(endUs),
			observed: this.#isRate
				? { code: "rate", perSecond: Math.floor(observedValue * 100) / 100 }
				: { code: "number", value: this.#count },
			evidence: [...this.#evidence.items],
		});
	}
}
