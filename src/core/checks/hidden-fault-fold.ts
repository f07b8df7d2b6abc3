/**
 * Incrementally evaluates checks on the time of the first hidden fault at given nodes: "hiddenFault of web-* >= 6s". A
 * hidden fault is a scenario command whose time and target are drawn from the seed.
 */
import { type Check, compare, type Subject } from "../../shared/check/check.ts";
import { hiddenFaultTarget } from "../../shared/command/hidden-fault.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord } from "../../shared/events/event-record.ts";
import { commandOrigins } from "../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { ActiveIntervals } from "./active-intervals.ts";
import { CheckEventFilter } from "./check-event-filter.ts";
import { buildVerdict, type CheckFold, type CheckVerdict, type Evidence } from "./check-fold.ts";
import { describeRecord } from "./evidence-text.ts";
import type { Matcher } from "./matcher.ts";
import { NodeMask } from "./node-mask.ts";

type HiddenFaultSubject = Extract<Subject, { kind: "hiddenFault" }>;

const originOffset = offsetOf("commandApplied", "origin");
const labOrigin = commandOrigins.indexOf("lab");

function createHiddenFaultMatcher({ nodes }: HiddenFaultSubject, plan: Plan): Matcher {
	const mask = new NodeMask(nodes, plan.nodes.length);
	return {
		kindId: kindId("commandApplied"),
		matches(words, start) {
			if (words[start + originOffset] !== labOrigin) return false;
			const node = hiddenFaultTarget(
				{ atUs: readUs(words, start + recordAtWord), line: String(decodeOrNull(bodyOf(words, start))) },
				plan,
			);
			return node !== null && mask.has(node);
		},
	};
}

export class HiddenFaultFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	readonly #check: Check & { readonly subject: HiddenFaultSubject };
	#filter: CheckEventFilter;
	#firstFault: Evidence | null = null;

	constructor(checkPlan: CheckPlan, check: Check & { readonly subject: HiddenFaultSubject }, plan: Plan) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#check = check;
		this.#filter = new CheckEventFilter(
			createHiddenFaultMatcher(check.subject, plan),
			new ActiveIntervals(check.when, plan),
		);
		this.kindIds = this.#filter.kindIds;
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		const atUs = this.#filter.matchTimeUs(words, start);
		if (atUs >= 0) this.#firstFault ??= { index, atUs, text: describeRecord(words, start, this.#plan) };
	}

	clone(): HiddenFaultFold {
		const copy = new HiddenFaultFold(this.#checkPlan, this.#check, this.#plan);
		copy.#filter = this.#filter.clone();
		copy.#firstFault = this.#firstFault;
		return copy;
	}

	value(): number | null {
		return this.#firstFault?.atUs ?? null;
	}

	verdict(endUs: number): CheckVerdict {
		const { operator, value } = this.#check;
		const noDataReason = this.#firstFault === null ? "no hidden fault hit these nodes" : "";
		return buildVerdict(this.#checkPlan, this.#plan, {
			endUs,
			isSatisfied: this.#firstFault !== null && compare(this.#firstFault.atUs, operator, value),
			noDataReason: this.#filter.intervals.inactiveReason(endUs) || noDataReason,
			isFinal: this.#firstFault !== null || this.#filter.intervals.isOver(endUs),
			observed: this.#firstFault === null ? noDataReason : { code: "time", atUs: this.#firstFault.atUs },
			evidence: this.#firstFault === null ? [] : [this.#firstFault],
		});
	}
}
