/**
 * Incrementally evaluates checks on the arithmetic mean of span durations or measurements: "mean of visit <= 50ms". The
 * verdict is exact, because it compares the sum with the limit times the count, as integers of any size.
 */
import { type Check, compare, type Subject } from "../../shared/check/check.ts";
import { offsetOf, readUs } from "../../shared/events/event-record.ts";
import type { Measurement } from "../../shared/events/recorded-texts.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { ActiveIntervals } from "./active-intervals.ts";
import { CheckEventFilter } from "./check-event-filter.ts";
import { buildVerdict, type CheckFold, type CheckVerdict, EvidenceList } from "./check-fold.ts";
import { describeRecord } from "./evidence-text.ts";
import { namedMatcher } from "./matchers.ts";

type MeanCheck = Check & { readonly subject: Extract<Subject, { kind: "mean" }> };

const startedOffset = offsetOf("spanFinished", "startedUs");
const valueOffset = offsetOf("measured", "value");
/** The mean of measurements is shown with two decimals. */
const measurementScale = 100;

export class MeanFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	readonly #check: MeanCheck;
	readonly #isOfSpans: boolean;
	#filter: CheckEventFilter;
	/** The first values on each side of the limit, and at it. Those on the side of the mean are the evidence. */
	#samples = { below: new EvidenceList(), equal: new EvidenceList(), above: new EvidenceList() };
	#sum = 0n;
	#count = 0;

	constructor(checkPlan: CheckPlan, check: MeanCheck, plan: Plan) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#check = check;
		this.#isOfSpans = check.subject.event === "spanFinished";
		this.#filter = new CheckEventFilter(
			namedMatcher(check.subject.event, check.subject, plan),
			new ActiveIntervals(check.when, plan),
		);
		this.kindIds = this.#filter.kindIds;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		const atUs = this.#filter.matchTimeUs(words, start);
		if (atUs < 0) return;
		const value = this.#isOfSpans
			? Math.max(0, atUs - readUs(words, start + startedOffset))
			: readUs(words, start + valueOffset);
		this.#sum += BigInt(value);
		this.#count++;
		const samples = this.#samplesOn(value - this.#check.value);
		if (!samples.isFull) samples.add({ index, atUs, text: describeRecord(words, start, this.#plan) });
	}

	clone(): MeanFold {
		const copy = new MeanFold(this.#checkPlan, this.#check, this.#plan);
		const { below, equal, above } = this.#samples;
		copy.#filter = this.#filter.clone();
		copy.#samples = {
			below: new EvidenceList(below.items),
			equal: new EvidenceList(equal.items),
			above: new EvidenceList(above.items),
		};
		copy.#sum = this.#sum;
		copy.#count = this.#count;
		return copy;
	}

	value(): number | null {
		return this.#count === 0 ? null : Number(this.#sum) / this.#count;
	}

	verdict(endUs: number): CheckVerdict {
		const { subject, operator, value: limit } = this.#check;
		const mean = this.value();
		const side = Math.sign(Number(this.#sum - BigInt(limit) * BigInt(this.#count)));
		const missing = `no ${this.#plan.names[subject.name]} was ${this.#isOfSpans ? "finished" : "reported"}`;
		return buildVerdict(this.#checkPlan, this.#plan, {
			endUs,
			isSatisfied: mean !== null && compare(side, operator, 0),
			noDataReason: this.#filter.intervals.inactiveReason(endUs) || (mean === null ? missing : ""),
			isFinal: this.#filter.intervals.isOver(endUs),
			observed: mean === null ? missing : this.#measurement(mean, side),
			evidence: [...this.#samplesOn(side).items],
		});
	}

	#samplesOn(side: number): EvidenceList {
		return this.#samples[side < 0 ? "below" : side > 0 ? "above" : "equal"];
	}

	/** Never rounds onto the limit, which would hide on which side of it the mean is. */
	#measurement(mean: number, side: number): Measurement {
		const scale = this.#isOfSpans ? 1 : measurementScale;
		const rounded = Math.round(mean * scale);
		const shown = (rounded === this.#check.value * scale ? rounded + side : rounded) / scale;
		return this.#isOfSpans
			? { code: "duration", durationUs: shown, count: this.#count }
			: { code: "mean", value: shown, count: this.#count };
	}
}
