/**
 * Fold for `holds NAME`: delegates to a service's invariant, which evaluates published facts. End conditions (such as
 * linearizability of the history) are evaluated only when the run reaches its end.
 */
import { assert } from "../../shared/errors.ts";
import type { CheckPlan, Plan } from "../../shared/plan.ts";
import { type InvariantVerdict, InvariantWatch } from "../invariants.ts";
import type { Invariant } from "../node-api.ts";
import { type CheckFold, type CheckVerdict, verdictOn } from "./check-fold.ts";

const unknownInvariantResult = { breach: null, undecided: "no service of this lab checks it" };

export class InvariantCheckFold implements CheckFold {
	readonly id: string;
	readonly kindIds: ReadonlySet<number>;
	readonly #expression: string;
	readonly #plan: Plan;
	/** Null if no service of this lab defines the invariant. */
	readonly #monitor: InvariantWatch | null;
	#lastIndex = -1;

	constructor({ id, expression }: CheckPlan, invariant: Invariant | undefined, plan: Plan) {
		this.id = id;
		this.#expression = expression;
		this.#plan = plan;
		this.#monitor = invariant === undefined ? null : new InvariantWatch(plan, [invariant]);
		this.kindIds = this.#monitor?.kindIds ?? new Set();
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		this.#lastIndex = index;
		this.#monitor?.onEvent(words, start, index);
	}

	clone(): CheckFold {
		return new InvariantFoldView(this, this.#lastIndex);
	}

	/** Whether the run has ended, so that end conditions can be evaluated. */
	isOver(endUs: number): boolean {
		return endUs >= this.#plan.untilUs;
	}

	/** Number of violations: 0 or 1. */
	value(endUs: number): number {
		return this.verdict(endUs).result === "failed" ? 1 : 0;
	}

	verdict(endUs: number): CheckVerdict {
		const isOver = this.isOver(endUs);
		return this.#toVerdict(this.#monitor?.verdicts(isOver)[0] ?? unknownInvariantResult, isOver);
	}

	/** The verdict as of the event at `index`, without end conditions. */
	verdictAfter(index: number): CheckVerdict {
		return this.#toVerdict(this.#monitor?.verdictsAfter(index)[0] ?? unknownInvariantResult, false);
	}

	#toVerdict({ breach, undecided }: Pick<InvariantVerdict, "breach" | "undecided">, isOver: boolean): CheckVerdict {
		const evidence = breach === null || breach.event < 0 ? [] : [{ index: breach.event, atUs: breach.atUs, text: breach.what }];
		return verdictOn({ id: this.id, expression: this.#expression }, this.#plan, {
			endUs: this.#plan.untilUs,
			holds: breach === null,
			nothing: undecided,
			isSettled: breach !== null || isOver || this.#monitor === null,
			observed: breach?.what ?? (undecided === "" ? "no violation" : undecided),
			evidence,
		});
	}
}

/**
 * Clone of an `InvariantCheckFold`. A service's fold cannot be copied, so this tracks only a log position and asks the original for
 * its verdict at that position.
 */
class InvariantFoldView implements CheckFold {
	readonly id: string;
	readonly kindIds: ReadonlySet<number>;
	readonly #original: InvariantCheckFold;
	#lastIndex: number;

	constructor(original: InvariantCheckFold, lastIndex: number) {
		this.id = original.id;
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
		assert(!this.#original.isOver(endUs), "end-of-run verdicts come from the original fold");
		return this.#original.verdictAfter(this.#lastIndex);
	}

	clone(): InvariantFoldView {
		return new InvariantFoldView(this.#original, this.#lastIndex);
	}
}
