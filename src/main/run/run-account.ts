/**
 * The account of one branch: the turning points that the faults and the services give, and the failed checks.
 * Feed it the log once, in order; it then answers for any time up to there.
 */

import type { EventObserver } from "../../core/log-sink.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { serviceTables } from "../../os/registry.ts";
import { TurningPointFold } from "../../shared/account/turning-point-fold.ts";
import { turningPointsAt } from "../../shared/account/turning-point-selection.ts";
import type { Health } from "../../shared/health/health.ts";
import type { HealthFold } from "../../shared/health/health-fold.ts";
import type { Telling } from "../../shared/narration/narration.ts";
import { toOccurrence } from "../../shared/narration/occurrence-list.ts";
import type { Occurrence, TurningPoint } from "../../shared/narration/turning-point.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SessionHead } from "../../shared/session/session.ts";
import { CheckViolations } from "./check-violations.ts";

export type RunEnd = Pick<SessionHead, "eventCount" | "untilUs" | "finished" | "verdicts">;

export class RunAccount implements EventObserver {
	/** The event kinds that it reads. */
	readonly kindIds: ReadonlySet<number>;
	readonly #fold: TurningPointFold;
	readonly #violations: CheckViolations;

	constructor(plan: Plan, services: ServiceRegistry) {
		this.#fold = new TurningPointFold(plan, serviceTables);
		this.#violations = new CheckViolations(plan, services);
		this.kindIds = new Set([...this.#fold.kindIds, ...this.#violations.kindIds]);
	}

	get health(): Pick<HealthFold, "work" | "outagesUntil"> {
		return this.#fold.health;
	}

	/** Grows when a narrator tells something. */
	get toldCount(): number {
		return this.#fold.toldCount;
	}

	/** Accepts any event. */
	onEvent(words: Int32Array, start: number, index: number): void {
		this.#fold.onEvent(words, start, index);
		this.#violations.onEvent(words, start, index);
	}

	/**
	 * The account as of `atUs`, or of the period from `fromUs`. The log must have been fed up to `atUs`.
	 * @param head of the branch; if it is finished, its totals and failed checks close the account
	 */
	turningPointsAt(atUs: number, fromUs = 0, head?: RunEnd): readonly TurningPoint[] {
		return turningPointsAt(this.occurrencesAt(atUs, head), atUs, fromUs);
	}

	/** The input of `turningPointsAt`, which can include later occurrences. */
	occurrencesAt(atUs: number, head?: RunEnd): readonly Occurrence[] {
		const violations = this.#violations.occurrences(Math.min(atUs, head?.untilUs ?? 0));
		const closing = head?.finished === true && atUs >= head.untilUs ? this.#closingOccurrences(head) : [];
		const occurrences = this.#fold.occurrencesUntil(head?.untilUs ?? atUs);
		return [...occurrences, ...violations, ...closing];
	}

	/** In order of time, and worded as of `atUs`. The log must have been fed up to the head. */
	failedChecksAt(atUs: number, head: RunEnd): readonly Occurrence[] {
		const { finished, verdicts, untilUs } = head;
		const violations = this.#violations;
		if (!finished || atUs < untilUs) return violations.occurrences(untilUs).filter((onset) => onset.atUs <= atUs);
		const closing = atEndOfRun(violations.failuresAtEnd(verdicts, untilUs), head);
		return [...violations.occurrencesInHindsight(verdicts, untilUs), ...closing];
	}

	/**
	 * @param atUs the time of the counts
	 * @param reachedUs the time up to which the log has been fed
	 */
	healthAt({ atUs, reachedUs }: { readonly atUs: number; readonly reachedUs: number }): Omit<Health, "eventCount"> {
		return { ...this.#fold.health.at({ atUs, reachedUs }), checkFailures: this.#violations.failures(reachedUs) };
	}

	#closingOccurrences(head: RunEnd): readonly Occurrence[] {
		const { untilUs, verdicts } = head;
		return atEndOfRun([...this.#fold.totalsAt(untilUs), ...this.#violations.failuresAtEnd(verdicts, untilUs)], head);
	}
}

/** The end of a run is no event, so the occurrences refer to the last one. */
function atEndOfRun(tellings: readonly Telling[], { eventCount, untilUs }: RunEnd): readonly Occurrence[] {
	const end = { index: Math.max(0, eventCount - 1), atUs: untilUs, node: -1, name: "" };
	return tellings.map((telling) => toOccurrence(telling, end));
}
