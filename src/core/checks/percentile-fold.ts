/**
 * Incrementally evaluates checks on span durations: "p99 of visit <= 250ms". The verdict is exact, because it needs
 * only the number of spans on each side of the limit. The reported percentile comes from a histogram and may be up to
 * 1/128 too high.
 */
import { allMilli, type Check, type Subject } from "../../shared/check/check.ts";
import { offsetOf, readUs } from "../../shared/events/event-record.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { ActiveIntervals } from "./active-intervals.ts";
import { CheckEventFilter } from "./check-event-filter.ts";
import { buildVerdict, type CheckFold, type CheckVerdict, EvidenceList, isLowerBound } from "./check-fold.ts";
import { describeRecord } from "./evidence-text.ts";
import { Histogram } from "./histogram.ts";
import { namedMatcher } from "./matchers.ts";

type PercentileSubject = Extract<Subject, { kind: "percentile" }>;

const startedOffset = offsetOf("spanFinished", "startedUs");

export class PercentileFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	readonly #check: Check & { readonly subject: PercentileSubject };
	#filter: CheckEventFilter;
	#histogram = new Histogram();
	#evidence = new EvidenceList();
	/** Numbers of spans shorter than the check's limit, and exactly at it. */
	#belowCount = 0;
	#equalCount = 0;

	constructor(checkPlan: CheckPlan, check: Check & { readonly subject: PercentileSubject }, plan: Plan) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#check = check;
		this.#filter = new CheckEventFilter(
			namedMatcher("spanFinished", check.subject, plan),
			new ActiveIntervals(check.when, plan),
		);
		this.kindIds = this.#filter.kindIds;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		const atUs = this.#filter.matchTimeUs(words, start);
		if (atUs < 0) return;
		const durationUs = Math.max(0, atUs - readUs(words, start + startedOffset));
		this.#histogram.add(durationUs);
		const { value, operator } = this.#check;
		if (durationUs < value) this.#belowCount++;
		else if (durationUs === value) this.#equalCount++;
		if (this.#evidence.isFull) return;
		// Evidence is the spans on the wrong side of the limit: short ones for a lower bound, otherwise long ones.
		const isEvidence = isLowerBound(operator)
			? durationUs < value || (operator === ">" && durationUs === value)
			: durationUs > value || (operator === "<" && durationUs === value);
		if (isEvidence) this.#evidence.add({ index, atUs, text: describeRecord(words, start, this.#plan) });
	}

	clone(): PercentileFold {
		const copy = new PercentileFold(this.#checkPlan, this.#check, this.#plan);
		copy.#filter = this.#filter.clone();
		copy.#histogram = this.#histogram.clone();
		copy.#evidence = new EvidenceList(this.#evidence.items);
		copy.#belowCount = this.#belowCount;
		copy.#equalCount = this.#equalCount;
		return copy;
	}

	/**
	 * One-based rank of the percentile, by the nearest-rank method. `rankMilli` is in thousandths of a percent: 99,000
	 * for p99.
	 */
	#rank(): number {
		return Math.max(1, Math.ceil((this.#histogram.count * this.#check.subject.rankMilli) / allMilli));
	}

	#isSatisfied(): boolean {
		const rank = this.#rank();
		const isBelow = this.#belowCount >= rank;
		const isAtMost = this.#belowCount + this.#equalCount >= rank;
		switch (this.#check.operator) {
			case "<":
				return isBelow;
			case "<=":
				return isAtMost;
			case ">":
				return !isAtMost;
			case ">=":
				return !isBelow;
			case "==":
				return isAtMost && !isBelow;
			case "!=":
				return !isAtMost || isBelow;
		}
	}

	/** The maximum (p100) never decreases, so exceeding an upper bound is final. */
	#isFinalFailure(isSatisfied: boolean): boolean {
		const { operator } = this.#check;
		return (
			!isSatisfied &&
			this.#histogram.count > 0 &&
			this.#check.subject.rankMilli === allMilli &&
			(operator === "<=" || operator === "<")
		);
	}

	value(): number | null {
		return this.#histogram.count === 0 ? null : this.#histogram.atRank(this.#rank());
	}

	verdict(endUs: number): CheckVerdict {
		const { count } = this.#histogram;
		const name = this.#plan.names[this.#check.subject.name] ?? "span";
		const isSatisfied = count > 0 && this.#isSatisfied();
		const noDataReason = count === 0 ? `no ${name} was finished` : "";
		return buildVerdict(this.#checkPlan, this.#plan, {
			endUs,
			isSatisfied,
			noDataReason: this.#filter.intervals.inactiveReason(endUs) || noDataReason,
			isFinal: this.#isFinalFailure(isSatisfied) || this.#filter.intervals.isOver(endUs),
			observed:
				count === 0 ? noDataReason : { code: "duration", durationUs: this.#histogram.atRank(this.#rank()), count },
			evidence: [...this.#evidence.items],
		});
	}
}
