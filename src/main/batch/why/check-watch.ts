/** Follows one check through a run, to find when it failed and by how much. Pure. */
import type { Failure } from "../../../application/batch/explanation.ts";
import type { CheckFold, CheckVerdict } from "../../../core/checks/check-fold.ts";
import { createFoldForCheck } from "../../../core/checks/check-set.ts";
import { registry } from "../../../os/registry.ts";
import type { Check } from "../../../shared/check/check.ts";
import { parseCheck } from "../../../shared/check/check-grammar.ts";
import type { CheckResult } from "../../../shared/check/result.ts";
import { findingText, measurementText } from "../../../shared/overview/finding-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { WatchedCheck } from "../search-setup.ts";

/** The fields of `Failure` have a meaning only if the check failed. */
export interface ObservedCheck extends Failure {
	readonly result: CheckResult;
	/** True for an invariant that the lab does not check. */
	readonly isAdded: boolean;
	/** The distance of the measured value from the limit; 0 if nothing is measured. */
	readonly severity: number;
}

type FailureTime = Pick<Failure, "atUs" | "isTimeExact">;

/** A history of calls is judged at the end of the run, but went wrong with the last conflicting answer. */
function violationTime({ evidence, history }: CheckVerdict): FailureTime | null {
	const conflicting = history?.calls.filter(({ isConflicting }) => isConflicting) ?? [];
	const timesUs = conflicting.map(({ calledUs, answeredUs }) => answeredUs ?? calledUs);
	const atUs = timesUs.length > 0 ? Math.max(...timesUs) : evidence[0]?.atUs;
	return atUs === undefined ? null : { atUs, isTimeExact: true };
}

export class CheckWatch {
	readonly fold: CheckFold;
	readonly #watched: WatchedCheck;
	readonly #check: Check;
	readonly #plan: Plan;
	#polledUs = 0;
	#failureTime: FailureTime | null = null;

	constructor(watched: WatchedCheck, plan: Plan) {
		this.#watched = watched;
		this.#check = parseCheck(watched.expression, plan);
		this.#plan = plan;
		this.fold = createFoldForCheck(this.#check, watched, plan, registry);
	}

	/** Call it regularly. Evidence alone does not date a failure: a percentile's can be much older, a peak much newer. */
	poll(nowUs: number): void {
		if (this.#failureTime !== null || this.#watched.invariant !== null) return;
		const { result, final, evidence } = this.fold.verdict(nowUs);
		if ((result === "failed" && final) || this.#hasOvershot(nowUs)) {
			const firstUs = evidence[0]?.atUs ?? -1;
			// A busy period is known only when its work has finished, so it can precede the last poll.
			const earliestUs = this.#check.subject.kind === "utilisation" ? 0 : this.#polledUs;
			const isTimeExact = final && firstUs >= earliestUs;
			this.#failureTime = { atUs: isTimeExact ? firstUs : nowUs, isTimeExact };
		}
		this.#polledUs = nowUs;
	}

	/** A check such as `highest x == 0` stays open until its end, although a higher value cannot be taken back. */
	#hasOvershot(nowUs: number): boolean {
		const { subject, operator, value } = this.#check;
		if (subject.kind !== "measured" || operator !== "==") return false;
		const extreme = Number(this.fold.value(nowUs) ?? value);
		return subject.extreme === "highest" ? extreme > value : extreme < value;
	}

	finish(endUs: number): ObservedCheck {
		const { id, shows, expression, isAdded, invariant } = this.#watched;
		const verdict = this.fold.verdict(endUs);
		const time = invariant === null ? this.#failureTime : violationTime(verdict);
		const value = invariant === null ? this.fold.value(endUs) : null;
		const measurement = verdict.finding && measurementText(verdict.finding, this.#check, this.#plan);
		return {
			check: id,
			title: shows || expression,
			...(time ?? { atUs: endUs, isTimeExact: false }),
			observed: findingText(verdict, this.#plan),
			amount: invariant === null ? (measurement ?? verdict.observed) : "",
			result: verdict.result,
			isAdded,
			severity: typeof value === "number" ? Math.abs(value - this.#check.value) : 0,
		};
	}
}
