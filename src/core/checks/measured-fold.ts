/** Incrementally evaluates checks on the highest or lowest value of a measurement: "highest crowd.waiting <= 500". */
import { type Check, compare, type Subject } from "../../shared/check/check.ts";
import { offsetOf, readUs } from "../../shared/events/event-record.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { ActiveIntervals } from "./active-intervals.ts";
import { CheckEventFilter } from "./check-event-filter.ts";
import { buildVerdict, type CheckFold, type CheckVerdict, type Evidence, EvidenceList } from "./check-fold.ts";
import { describeRecord } from "./evidence-text.ts";
import { namedMatcher } from "./matchers.ts";

type MeasuredSubject = Extract<Subject, { kind: "measured" }>;

const valueOffset = offsetOf("measured", "value");

export class MeasuredFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	readonly #check: Check & { readonly subject: MeasuredSubject };
	#filter: CheckEventFilter;
	#evidence = new EvidenceList();
	#extreme: number | null = null;
	#extremeEvidence: Evidence | null = null;

	constructor(checkPlan: CheckPlan, check: Check & { readonly subject: MeasuredSubject }, plan: Plan) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#check = check;
		this.#filter = new CheckEventFilter(
			namedMatcher("measured", check.subject, plan),
			new ActiveIntervals(check.when, plan),
		);
		this.kindIds = this.#filter.kindIds;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		const atUs = this.#filter.matchTimeUs(words, start);
		if (atUs < 0) return;
		const value = readUs(words, start + valueOffset);
		const isExtreme =
			this.#extreme === null ||
			(this.#check.subject.extreme === "highest" ? value > this.#extreme : value < this.#extreme);
		const isEvidence = !this.#evidence.isFull && !compare(value, this.#check.operator, this.#check.value);
		if (!isExtreme && !isEvidence) return;
		const evidence = { index, atUs, text: describeRecord(words, start, this.#plan) };
		if (isEvidence) this.#evidence.add(evidence);
		if (!isExtreme) return;
		this.#extreme = value;
		this.#extremeEvidence = evidence;
	}

	clone(): MeasuredFold {
		const copy = new MeasuredFold(this.#checkPlan, this.#check, this.#plan);
		copy.#filter = this.#filter.clone();
		copy.#evidence = new EvidenceList(this.#evidence.items);
		copy.#extreme = this.#extreme;
		copy.#extremeEvidence = this.#extremeEvidence;
		return copy;
	}

	/** Whether any single value can violate the check: an upper bound on `highest` or a lower bound on `lowest`. */
	get #appliesToEveryValue(): boolean {
		const { operator } = this.#check;
		return this.#check.subject.extreme === "highest"
			? operator === "<=" || operator === "<"
			: operator === ">=" || operator === ">";
	}

	value(): number | null {
		return this.#extreme;
	}

	verdict(endUs: number): CheckVerdict {
		const { operator, value } = this.#check;
		const isSatisfied = this.#extreme !== null && compare(this.#extreme, operator, value);
		const noDataReason =
			this.#extreme === null ? `no ${this.#plan.names[this.#check.subject.name] ?? "number"} was reported` : "";
		const evidence = this.#extremeEvidence === null ? [] : [this.#extremeEvidence];
		return buildVerdict(this.#checkPlan, this.#plan, {
			endUs,
			isSatisfied,
			noDataReason: this.#filter.intervals.inactiveReason(endUs) || noDataReason,
			isFinal:
				(this.#appliesToEveryValue && !isSatisfied && this.#extreme !== null) || this.#filter.intervals.isOver(endUs),
			observed: this.#extreme === null ? noDataReason : { code: "number", value: this.#extreme },
			evidence: this.#appliesToEveryValue ? [...this.#evidence.items] : evidence,
		});
	}
}
