/** Explains the failures of a saved run by experiment. Yields the runs that it needs, and can stop after any. Pure. */
import {
	type ExplainedFailure,
	type Explanation,
	noFaultFindings,
	type Obstacle,
} from "../../../application/batch/explanation.ts";
import { TrialCache, timeToleranceRatio } from "../trials.ts";
import { outagesMax, type TrackedFailure, trackFailures } from "./failures.ts";
import { FaultExperiment, type Trials, type WhyRuns } from "./fault-experiment.ts";
import { type LabChange, labChanges } from "./lab-changes.ts";
import type { ObservedRun, RunInput } from "./observed-run.ts";
import { runInputOf, type SavedRun, type Suspects, savedTrial, suspectsOf, type Trial } from "./saved-run.ts";
import { stepsToFailure } from "./steps.ts";

/** If rules gave more faults before a failure, each rule counts as one fault. */
const firedFaultsMax = 40;

interface Cure {
	readonly change: LabChange;
	readonly run: ObservedRun | null;
}

/** What a check has found, and what led to it, can name the node or the time of a hidden fault. */
function withoutDetails(failure: ExplainedFailure): ExplainedFailure {
	const withoutCauses = failure.withoutCauses?.kind === "same" ? null : failure.withoutCauses;
	return { ...failure, observed: "", amount: "", amountWithoutOthers: "", worsening: [], steps: [], withoutCauses };
}

export class Explainer {
	readonly #saved: SavedRun;
	readonly #toleranceUs: number;
	readonly #changes: readonly LabChange[];
	readonly #suspects: Suspects;
	readonly #runs: WhyRuns = new TrialCache((request) => request);
	#original: ObservedRun | null = null;
	/** What is known so far about each failure. */
	readonly #answers = new Map<TrackedFailure, Partial<ExplainedFailure>>();

	constructor(saved: SavedRun) {
		this.#saved = saved;
		this.#toleranceUs = Math.ceil(saved.untilUs * timeToleranceRatio);
		this.#changes = labChanges(saved.plan, saved.labText);
		this.#suspects = suspectsOf(saved);
	}

	get runCount(): number {
		return this.#runs.size;
	}

	inputOf(trial: Trial): RunInput {
		return runInputOf(trial, this.#saved, this.#changes);
	}

	/** @returns null if all failures were examined */
	*experiments(): Trials<Obstacle | null> {
		// Every failure needs these runs, so they start beside the repetition, which may make them unnecessary.
		const opening = [savedTrial, ...this.#changeTrials(false), this.#suspects.trialWith([])];
		yield* this.#runs.first(opening, (run) => run === null || this.#leavesNothingToExplain(run));
		const original = yield* this.#runs.one(savedTrial);
		if (original === null) return "tooLarge";
		if (original.repetition?.isExact !== true) return "notRepeated";
		this.#original = original;
		const { firedStory } = original.repetition;
		// The commands of a rule can follow from a hidden fault.
		const fired = firedStory === null || this.#hasHiddenFaults ? null : suspectsOf(this.#saved, firedStory);
		for (const tracked of trackFailures(original, this.#toleranceUs)) this.#answers.set(tracked, {});
		for (const tracked of this.#answers.keys()) yield* this.#explain(tracked, original, fired);
		return null;
	}

	/** @param obstacle why `experiments` did not finish */
	result(obstacle: Obstacle | null): Explanation {
		const failures: ExplainedFailure[] = [];
		for (const [tracked, answer] of this.#answers) {
			const explained = { ...tracked.failure, ...noFaultFindings, remedies: [], steps: [], obstacle, ...answer };
			const isCovered =
				explained.check === null && failures.some((other) => this.#covers(other, explained, tracked.lastUs));
			if (!isCovered) failures.push(explained);
		}
		const { checks = [], outages = [] } = this.#original ?? {};
		return {
			failures: this.#hasHiddenFaults ? failures.map(withoutDetails) : failures,
			omittedOutageCount: Math.max(0, outages.length - outagesMax),
			undecidedCheckCount: checks.filter(({ result, isAdded }) => result === "undecided" && !isAdded).length,
			runCount: this.runCount,
			obstacle,
		};
	}

	get #hasHiddenFaults(): boolean {
		return this.#saved.plan.hiddenFaults !== undefined;
	}

	#leavesNothingToExplain(run: ObservedRun): boolean {
		if (run.repetition === undefined) return false;
		return !run.repetition.isExact || trackFailures(run, this.#toleranceUs).length === 0;
	}

	/** An outage needs no answer of its own if a check failed during it, for the same reason. */
	#covers(other: ExplainedFailure, outage: ExplainedFailure, outageEndUs: number): boolean {
		const reasonOf = ({ causes, remedies }: ExplainedFailure): string =>
			JSON.stringify(causes.length > 0 ? causes : remedies);
		const isDuring = other.atUs >= outage.atUs - this.#toleranceUs && other.atUs <= outageEndUs + this.#toleranceUs;
		return other.check !== null && isDuring && reasonOf(other) === reasonOf(outage);
	}

	#changeTrials(isCombined: boolean): readonly Extract<Trial, { kind: "change" }>[] {
		return this.#changes.flatMap((change, index) =>
			change.isCombined === isCombined ? [{ kind: "change", index }] : [],
		);
	}

	*#explain(tracked: TrackedFailure, original: ObservedRun, fired: Suspects | null): Trials<void> {
		const cures = yield* this.#findCures(tracked);
		const remedies = cures.map(({ change: { setting, condition } }) => ({ setting, condition }));
		this.#answers.set(tracked, { remedies });
		const suspects = fired !== null && (yield* this.#canUseFired(tracked, fired)) ? fired : this.#suspects;
		const { findings, contrast } = yield* new FaultExperiment(tracked, suspects, this.#runs).run();
		const { run, fromUs } = contrast ?? { run: cures[0]?.run ?? null, fromUs: 0 };
		const period = { fromUs, failedUs: tracked.failure.atUs, toleranceUs: this.#toleranceUs };
		const steps = run === null ? [] : stepsToFailure({ failing: original, contrast: run, ...period });
		this.#answers.set(tracked, { ...findings, remedies, steps, obstacle: null });
	}

	/** All single changes that prevent the failure, or else the first combined one. */
	*#findCures(tracked: TrackedFailure): Trials<readonly Cure[]> {
		const cures: Cure[] = [];
		for (const trial of [...this.#changeTrials(false), ...this.#changeTrials(true)]) {
			const change = this.#changes[trial.index] as LabChange;
			if (change.isCombined && cures.length > 0) break;
			const run = yield* this.#runs.one(trial);
			if (tracked.outcomeIn(run).kind === "cured") cures.push({ change, run });
		}
		return cures;
	}

	/** Whether the commands that the rules gave can stand in for the rules. */
	*#canUseFired(tracked: TrackedFailure, { all, trialWith }: Suspects): Trials<boolean> {
		if (all.filter(({ atUs }) => atUs <= tracked.failure.atUs).length > firedFaultsMax) return false;
		return tracked.outcomeIn(yield* this.#runs.one(trialWith(all))).kind === "same";
	}
}
