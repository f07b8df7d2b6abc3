/** Follows one check through a run, to find when it failed and by how much. Pure. */

import type { CheckFold, CheckVerdict } from "../../core/checks/check-fold.ts";
import { createFoldForCheck } from "../../core/checks/check-set.ts";
import type { Failure } from "../../shared/batch/explanation.ts";
import type { Check } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import type { CheckResult } from "../../shared/check/result.ts";
import { failureText } from "../../shared/failure-text/failure-text.ts";
import { findingText, measurementText } from "../../shared/failure-text/finding-text.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { splitExplanation } from "../../shared/program/judge-report.ts";
import type { ServiceTables } from "../context.ts";
import type { WatchedCheck } from "../search/search-setup.ts";

/** A value above the check's limit. */
export interface Excess {
	readonly atUs: number;
	readonly size: number;
	readonly amount: string;
}

/** The fields of `Failure` have a meaning only if the check failed. */
export interface ObservedCheck extends Failure {
	readonly result: CheckResult;
	/** True for an invariant that the lab does not check. */
	readonly isAdded: boolean;
	/** Its period begins with a fault, so a run without that fault never decides it. */
	readonly isAnchored: boolean;
	/** The distance of the measured value from the limit; 0 if nothing is measured. */
	readonly severity: number;
	/** The value of a statistic, which any change to the run shifts a little; null for other checks. */
	readonly statistic: number | null;
	/** When the failure was certain. */
	readonly knownUs: number;
	/** What had happened by then. */
	readonly onset: string;
	/** Log indices of the events that show the failure. */
	readonly evidence: readonly number[];
	/** Each new highest value since the failure. Empty for an invariant or a lower bound. */
	readonly excesses: readonly Excess[];
}

/** What an experiment has to find out about a check that failed in the saved run. */
export interface CheckQuestion {
	readonly check: string;
	/** A failure that is not certain by this time is another one. */
	readonly knownByUs: number;
	/** A failure that has not reached this size by `sizeByUs` is a milder one. */
	readonly sizeMin: number;
	readonly sizeByUs: number;
}

const statisticKinds: readonly Check["subject"]["kind"][] = ["throughput", "percentile", "mean", "utilisation"];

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
	readonly #services: ServiceTables;
	readonly #watched: WatchedCheck;
	readonly #check: Check;
	readonly #plan: Plan;
	readonly #excesses: Excess[] = [];
	#polledUs = 0;
	/** That of the last poll, or of the poll that found the failure. */
	#verdict: CheckVerdict | null = null;
	#failure: (FailureTime & { readonly knownUs: number }) | null = null;

	constructor(services: ServiceTables, watched: WatchedCheck, plan: Plan) {
		this.#services = services;
		this.#watched = watched;
		this.#check = parseCheck(watched.expression, plan);
		this.#plan = plan;
		this.fold = createFoldForCheck(this.#check, watched, plan, services.registry);
	}

	get id(): string {
		return this.#watched.id;
	}

	/** As of the last poll, like `answers`. */
	get isDecided(): boolean {
		return this.#failure !== null || this.#verdict?.result !== "undecided";
	}

	/** Call it regularly. Evidence alone does not date a failure: a percentile's can be much older, a peak much newer. */
	poll(nowUs: number): void {
		if (this.#watched.isAdded) return;
		if (this.#failure === null) this.#lookForFailure(nowUs);
		if (this.#failure !== null) this.#noteExcess(nowUs);
		this.#polledUs = nowUs;
	}

	/** @param needsResult false if it is enough to know that the failure does not come in time */
	answers({ knownByUs, sizeMin, sizeByUs }: CheckQuestion, needsResult: boolean): boolean {
		if (this.#failure !== null) return (this.#excesses.at(-1)?.size ?? 0) >= sizeMin || this.#polledUs >= sizeByUs;
		if (this.#verdict?.result !== "passed") return false;
		return this.#verdict.final || (!needsResult && this.#polledUs > knownByUs);
	}

	#lookForFailure(nowUs: number): void {
		this.#verdict = this.fold.verdict(nowUs);
		const { result, final, evidence } = this.#verdict;
		if (!(result === "failed" && final) && !this.#hasOvershot(nowUs)) return;
		const firstUs = evidence[0]?.atUs ?? -1;
		// A busy period is known only when its work has finished, so it can precede the last poll.
		const earliestUs = this.#check.subject.kind === "utilisation" ? 0 : this.#polledUs;
		const isTimeExact = final && firstUs >= earliestUs;
		this.#failure = { atUs: isTimeExact ? firstUs : nowUs, isTimeExact, knownUs: nowUs };
	}

	/** A check such as `highest x == 0` stays open until its end, although a higher value cannot be taken back. */
	#hasOvershot(nowUs: number): boolean {
		const { subject, operator, value } = this.#check;
		if (subject.kind !== "measured" || operator !== "==") return false;
		const extreme = Number(this.fold.value(nowUs) ?? value);
		return subject.extreme === "highest" ? extreme > value : extreme < value;
	}

	#noteExcess(atUs: number): void {
		const size = this.#watched.invariant === null ? this.fold.value(atUs) : null;
		if (typeof size !== "number" || size <= (this.#excesses.at(-1)?.size ?? this.#check.value)) return;
		this.#excesses.push({ atUs, size, amount: this.#amountOf(this.fold.verdict(atUs)) });
	}

	#amountOf({ finding, observed }: CheckVerdict): string {
		if (this.#watched.invariant !== null) return "";
		return (finding && measurementText(finding, this.#check, this.#plan)) ?? observed;
	}

	finish(endUs: number, isStoppedEarly: boolean): ObservedCheck {
		const { id, shows, expression, isAdded, invariant } = this.#watched;
		const verdict = this.fold.verdict(endUs);
		const result = isStoppedEarly && this.#failure !== null ? "failed" : verdict.result;
		if (result === "failed") this.#noteExcess(endUs);
		const time = invariant === null ? this.#failure : violationTime(verdict);
		const value = invariant === null ? this.fold.value(endUs) : null;
		const describe = (one: CheckVerdict): string =>
			result === "failed" ? failureText(one, this.#plan, this.#services.profiles) : "";
		const { from } = this.#check.when;
		const firstVerdict = this.#failure === null ? verdict : (this.#verdict ?? verdict);
		return {
			check: id,
			title: shows || expression,
			atUs: time?.atUs ?? endUs,
			isTimeExact: time?.isTimeExact ?? false,
			happened: describe(verdict),
			observed: splitExplanation(findingText(verdict, this.#plan)).reason,
			amount: this.#amountOf(verdict),
			result,
			isAdded,
			isAnchored: from.kind === "event" && from.word !== "fact",
			severity: typeof value === "number" ? Math.abs(value - this.#check.value) : 0,
			statistic: typeof value === "number" && statisticKinds.includes(this.#check.subject.kind) ? value : null,
			knownUs: this.#failure?.knownUs ?? endUs,
			// Only the measurement names the busy node.
			onset: this.#check.subject.kind === "utilisation" ? firstVerdict.observed : describe(firstVerdict),
			evidence: result === "failed" ? firstVerdict.evidence.map(({ index }) => index) : [],
			excesses: this.#excesses,
		};
	}
}
