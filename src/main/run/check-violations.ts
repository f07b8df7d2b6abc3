/**
 * The failed checks, for the account of a run. Only checks that a single event or expiry violates permanently are
 * tracked: any other result depends on later events, so it is taken from the results of the finished run.
 */

import { type CheckFold, isUpperBound } from "../../core/checks/check-fold.ts";
import { createFoldForCheck } from "../../core/checks/check-set.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { serviceProfiles } from "../../os/registry.ts";
import { allMilli, type Check, programErrorsCheck } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { readStoredResult } from "../../shared/check/result.ts";
import { nullOnError } from "../../shared/errors.ts";
import { readUs, recordAtWord, recordKindWord } from "../../shared/events/event-record.ts";
import { oneLine } from "../../shared/events/preview.ts";
import { checkLabel, failureOnsetText, failureText, readFailedResult } from "../../shared/failure-text/failure-text.ts";
import type { CheckFailure } from "../../shared/health/health.ts";
import type { Telling } from "../../shared/narration/narration.ts";
import { toOccurrence } from "../../shared/narration/occurrence-list.ts";
import { longLabelCharsMax, type Occurrence } from "../../shared/narration/turning-point.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import { splitExplanation } from "../../shared/program/judge-report.ts";
import type { RecordedCheckResult } from "../../shared/session/session.ts";

function isViolatedByOneEvent({ subject, operator, when }: Check): boolean {
	if (when.isLastOnly === true) return false;
	const isLimit = operator === "<" || operator === "<=";
	switch (subject.kind) {
		case "invariant":
			return true;
		case "measured":
			return subject.extreme === "highest" ? isLimit : operator === ">" || operator === ">=";
		case "percentile":
			return subject.rankMilli === allMilli && isLimit;
		case "deadline":
			return subject.shareMilli === allMilli;
		case "nodes":
		case "latest":
			// Otherwise the evidence can be older than the checked period.
			return when.from.kind === "at" && when.from.us === 0;
		case "mean":
		case "throughput":
		case "time":
		case "hiddenFault":
			return false;
		default:
			return isUpperBound(operator);
	}
}

interface FollowedCheck {
	readonly checkPlan: CheckPlan;
	readonly fold: CheckFold;
	readonly kind: Check["subject"]["kind"];
}

/** Null if no single event violates the check, or if it is invalid, which happens only in a forged file. */
function followCheck(checkPlan: CheckPlan, plan: Plan, services: ServiceRegistry): FollowedCheck | null {
	return nullOnError(() => {
		const check = parseCheck(checkPlan.expression, plan);
		if (!isViolatedByOneEvent(check)) return null;
		const fold = createFoldForCheck(check, checkPlan, plan, services);
		return { checkPlan, fold, kind: check.subject.kind };
	});
}

function failureOf(happened: string, checkPlan: CheckPlan): Omit<Telling, "topic"> {
	return {
		tone: "problem",
		importance: "major",
		label: happened,
		briefText: happened,
		text: `${happened} (${checkLabel(checkPlan)})`,
	};
}

export class CheckViolations implements EventObserver {
	readonly kindIds: ReadonlySet<number>;
	readonly #plan: Plan;
	readonly #checks: readonly FollowedCheck[];
	/** By event kind id. */
	readonly #foldsByKind: (readonly CheckFold[] | undefined)[] = [];
	#lastUs = 0;

	constructor(plan: Plan, services: ServiceRegistry) {
		this.#plan = plan;
		this.#checks = plan.checks.flatMap((checkPlan) => followCheck(checkPlan, plan, services) ?? []);
		const folds = this.#checks.map(({ fold }) => fold);
		this.kindIds = new Set(folds.flatMap(({ kindIds }) => [...kindIds]));
		for (const kind of this.kindIds) this.#foldsByKind[kind] = folds.filter(({ kindIds }) => kindIds.has(kind));
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		const folds = this.#foldsByKind[words[start + recordKindWord] as number];
		if (folds === undefined) return;
		this.#lastUs = readUs(words, start + recordAtWord);
		for (const fold of folds) fold.onEvent(words, start, index);
	}

	/** @param reachedUs the time up to which the log has been fed */
	occurrences(reachedUs: number): readonly Occurrence[] {
		return this.#checks
			.flatMap((check) => this.#violationOf(check, reachedUs))
			.sort((a, b) => a.atUs - b.atUs || a.index - b.index);
	}

	/** @param reachedUs as for `occurrences` */
	failures(reachedUs: number): readonly CheckFailure[] {
		const failures = this.#checks.flatMap((check) =>
			this.#violationOf(check, reachedUs).map(({ atUs }) => ({ id: check.checkPlan.id, atUs })),
		);
		return failures.sort((a, b) => a.atUs - b.atUs);
	}

	/** The checks that failed according to the results of a finished run, except those that have an occurrence. */
	failuresAtEnd(results: readonly RecordedCheckResult[], endUs: number): readonly Telling[] {
		const resultsById = new Map(results.map((result) => [result.id, result]));
		const followedById = new Map(this.#checks.map((check) => [check.checkPlan.id, check]));
		return [...this.#plan.checks, programErrorsCheck].flatMap((checkPlan) => {
			const result = resultsById.get(checkPlan.id);
			if (result === undefined || readStoredResult(result, true) !== "failed") return [];
			const followed = followedById.get(checkPlan.id);
			if (followed !== undefined && this.#violationOf(followed, endUs).length > 0) return [];
			const failed = { ...readFailedResult(result), expression: checkPlan.expression };
			const failure = failureOf(failureText(failed, this.#plan, serviceProfiles), checkPlan);
			return {
				...failure,
				topic: "checks that had failed by the end",
				text: `the end of the run showed that ${failure.text}`,
				detail: followed?.kind === "invariant" && failed.observed !== "" ? `: ${failed.observed}` : "",
			};
		});
	}

	/** Like `occurrences`, but labelled with the final results: "41 writes were lost" instead of "a write was lost". */
	occurrencesInHindsight(results: readonly RecordedCheckResult[], endUs: number): readonly Occurrence[] {
		const occurrences = this.#checks.flatMap((check) => {
			const { id, expression } = check.checkPlan;
			const onsets = this.#violationOf(check, endUs);
			const result = results.find((candidate) => candidate.id === id);
			if (result === undefined || readStoredResult(result, true) !== "failed") return onsets;
			const label = failureText({ ...readFailedResult(result), expression }, this.#plan, serviceProfiles);
			return onsets.map((onset) => ({ ...onset, label: oneLine(label, longLabelCharsMax) }));
		});
		return occurrences.sort((a, b) => a.atUs - b.atUs || a.index - b.index);
	}

	#violationOf({ checkPlan, fold, kind }: FollowedCheck, reachedUs: number): readonly Occurrence[] {
		const isInvariant = kind === "invariant";
		// A time limit can expire after the last event.
		const nowUs = kind === "deadline" ? Math.max(this.#lastUs, reachedUs) : this.#lastUs;
		// At the end of the run, an invariant would evaluate its end conditions, which can be slow and name no event.
		const verdict = fold.verdict(isInvariant ? this.#plan.untilUs - 1 : nowUs);
		const [first] = verdict.evidence;
		if (verdict.result !== "failed" || first === undefined) return [];
		const telling = {
			...failureOf(failureOnsetText(verdict, this.#plan, serviceProfiles), checkPlan),
			topic: "failed checks",
			detail: isInvariant ? `: ${splitExplanation(first.text).reason}` : "",
		};
		return [toOccurrence(telling, { index: first.index, atUs: first.atUs, node: -1, name: "" })];
	}
}
