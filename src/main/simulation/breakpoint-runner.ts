/**
 * Advances a run until a breakpoint hits: an event, a new leader or a check that starts to fail. Does not read the wall
 * clock. Runs on the cluster thread.
 */
import type { CheckSet } from "../../core/checks/check-set.ts";
import type { Kernel } from "../../core/kernel.ts";
import { eventWatch } from "../../engine/run/event-watch.ts";
import type { CheckResult } from "../../shared/check/result.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";
import { leaderWatch } from "./breakpoints.ts";
import type { Breakpoint } from "./cluster-protocol.ts";

export interface AdvanceLimit {
	readonly untilUs: number;
	readonly windowsMax: number;
	/** Polled after each window while checks are watched, because evaluating them makes windows slower. */
	isTimeUp(): boolean;
}

export class BreakpointRunner {
	isHit = false;
	readonly #kernel: Kernel;
	readonly #checks: CheckSet;
	#unwatch: (() => void) | null = null;
	/** Latest result of each check by id, while a `checkFails` breakpoint is set. */
	#results: ReadonlyMap<string, CheckResult> | null = null;

	constructor(kernel: Kernel, checks: CheckSet) {
		this.#kernel = kernel;
		this.#checks = checks;
	}

	/**
	 * Sets or clears the breakpoint.
	 * @param knownFacts the leadership facts published so far
	 * @throws QuorateError `usage` for an unknown node
	 */
	watch(breakpoint: Breakpoint | null, knownFacts: readonly FactEntry[]): void {
		this.#unwatch?.();
		this.#unwatch = null;
		this.#results = breakpoint?.kind === "checkFails" ? this.#currentResults() : null;
		if (breakpoint === null || breakpoint.kind === "checkFails") return;
		const { plan, log } = this.#kernel;
		const stop = (): void => {
			this.isHit = true;
			this.#kernel.requestStop();
		};
		const observer =
			breakpoint.kind === "event"
				? eventWatch(plan, breakpoint, stop)
				: leaderWatch(plan, { known: knownFacts, afterUs: breakpoint.afterUs }, stop);
		this.#unwatch = log.observe(observer);
	}

	advance({ untilUs, windowsMax, isTimeUp }: AdvanceLimit): ReturnType<Kernel["advance"]> {
		if (this.#results === null) return this.#kernel.advance({ untilUs, windowsMax });
		for (;;) {
			const outcome = this.#kernel.advance({ untilUs, windowsMax: 1 });
			const previous: ReadonlyMap<string, CheckResult> = this.#results;
			const current = this.#currentResults();
			// Hits once when a check becomes failed, or stops being passed.
			this.#results = current;
			this.isHit = [...current].some(
				([id, result]) => result !== previous.get(id) && (result === "failed" || previous.get(id) === "passed"),
			);
			if (this.isHit || outcome !== "windows" || isTimeUp()) return outcome;
		}
	}

	#currentResults(): ReadonlyMap<string, CheckResult> {
		return new Map(this.#checks.verdicts(this.#kernel.nowUs).map(({ id, result }) => [id, result]));
	}
}
