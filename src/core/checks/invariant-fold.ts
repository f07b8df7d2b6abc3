/**
 * Incrementally evaluates `holds NAME` checks by delegating to a service's invariant, which examines published facts.
 * End conditions (such as linearizability of the history) are evaluated only when the run reaches its end.
 */
import { assert } from "../../shared/errors.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { InvariantMonitor, type InvariantResult } from "../invariants.ts";
import type { Invariant } from "../node-api.ts";
import { buildVerdict, type CheckFold, type CheckVerdict } from "./check-fold.ts";

const unknownInvariantResult = { violation: null, undecided: "no service of this lab checks it" };

export class InvariantCheckFold implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #checkPlan: CheckPlan;
	readonly #plan: Plan;
	/** Null if no service of this lab defines the invariant. */
	readonly #monitor: InvariantMonitor | null;
	#lastIndex = -1;

	constructor(checkPlan: CheckPlan, invariant: Invariant | undefined, plan: Plan) {
		this.#checkPlan = checkPlan;
		this.#plan = plan;
		this.#monitor = invariant === undefined ? null : new InvariantMonitor(plan, [invariant]);
		this.kindIds = this.#monitor?.kindIds ?? new Set();
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		this.#lastIndex = index;
		this.#monitor?.onEvent(words, start, index);
	}

	clone(): CheckFold {
		return new InvariantFoldView(this, this.#lastIndex);
	}

	hasRunEnded(endUs: number): boolean {
		return endUs >= this.#plan.untilUs;
	}

	/** Number of violations: 0 or 1. */
	value(endUs: number): number {
		return this.verdict(endUs).result === "failed" ? 1 : 0;
	}

	verdict(endUs: number): CheckVerdict {
		const hasRunEnded = this.hasRunEnded(endUs);
		return this.#toVerdict(this.#monitor?.verdicts(hasRunEnded)[0] ?? unknownInvariantResult, hasRunEnded);
	}

	/** The verdict as of the event at `index`, without end conditions. */
	verdictAfter(index: number): CheckVerdict {
		return this.#toVerdict(this.#monitor?.verdictsAfter(index)[0] ?? unknownInvariantResult, false);
	}

	#toVerdict(
		{ violation, undecided, finding }: Pick<InvariantResult, "violation" | "undecided" | "finding">,
		hasRunEnded: boolean,
	): CheckVerdict {
		const evidence =
			violation === null || violation.eventIndex < 0
				? []
				: [{ index: violation.eventIndex, atUs: violation.atUs, text: violation.description }];
		const verdict = buildVerdict(this.#checkPlan, this.#plan, {
			endUs: this.#plan.untilUs,
			isSatisfied: violation === null,
			noDataReason: undecided,
			isFinal: violation !== null || hasRunEnded || this.#monitor === null,
			observed: violation?.description ?? (undecided === "" ? "no violation" : undecided),
			evidence,
		});
		const { requests, history, anomaly } = violation ?? {};
		return {
			...verdict,
			...(finding && { finding }),
			...(requests && { requests }),
			...(history && { history }),
			...(anomaly && { anomaly }),
		};
	}
}

/**
 * Clone of an `InvariantCheckFold`. A service's fold cannot be copied, so this tracks only a log position and asks the
 * original for its verdict at that position.
 */
class InvariantFoldView implements CheckFold {
	readonly kindIds: ReadonlySet<number>;
	readonly #original: InvariantCheckFold;
	#lastIndex: number;

	constructor(original: InvariantCheckFold, lastIndex: number) {
		this.kindIds = original.kindIds;
		this.#original = original;
		this.#lastIndex = lastIndex;
	}

	onEvent(_words: Int32Array, _start: number, index: number): void {
		this.#lastIndex = index;
	}

	value(endUs: number): number {
		return this.verdict(endUs).result === "failed" ? 1 : 0;
	}

	verdict(endUs: number): CheckVerdict {
		assert(!this.#original.hasRunEnded(endUs), "end-of-run verdicts come from the original fold");
		return this.#original.verdictAfter(this.#lastIndex);
	}

	clone(): InvariantFoldView {
		return new InvariantFoldView(this.#original, this.#lastIndex);
	}
}
