/** Explains the failures of a saved run by experiment. Yields the runs that it needs, and can stop after any. Pure. */
import {
	blamedFaults,
	type ExplainedFailure,
	type Explanation,
	noFaultFindings,
	type Obstacle,
	type Remedy,
} from "../../../application/batch/explanation.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { TrialCache, timeToleranceRatio } from "../trials.ts";
import { type TrackedFailure, trackFailures } from "./failures.ts";
import { FaultExperiment, type Trials, type WhyRuns } from "./fault-experiment.ts";
import { type LabChange, labChanges } from "./lab-changes.ts";
import type { ObservedRun, RunInput } from "./observed-run.ts";
import { runInputOf, type SavedRun, type Suspects, savedTrial, suspectsOf, type Trial } from "./saved-run.ts";
import { stepsToFailure } from "./steps.ts";

/** If rules gave more faults before a failure, each rule counts as one fault. */
const firedFaultsMax = 40;
const causesShownMax = 4;

interface Pass {
	readonly original: ObservedRun;
	/** The faults that the rules gave in the original run; null if there are no rules. */
	readonly fired: Suspects | null;
	readonly causesMax: number;
}

interface Cure {
	readonly change: LabChange;
	readonly run: ObservedRun | null;
}

const remediesOf = (cures: readonly Cure[]): readonly Remedy[] =>
	cures.map(({ change: { setting, condition } }) => ({ setting, condition }));

/** What a check has found, and what led to it, can name the node or the time of a hidden fault. */
function withoutDetails(failure: ExplainedFailure): ExplainedFailure {
	return { ...failure, observed: "", amount: "", amountWithoutOthers: "", worsening: [], steps: [] };
}

export class Explainer {
	readonly #saved: SavedRun;
	readonly #toleranceUs: number;
	readonly #changes: readonly LabChange[];
	readonly #suspects: Suspects;
	readonly #runs: WhyRuns = new TrialCache((request) => request);
	#original: ObservedRun | null = null;
	#omittedOutageCount = 0;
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
		const singleChanges = this.#changes.filter(({ isCombined }) => !isCombined);
		const opening = [savedTrial, ...this.#trialsOf(singleChanges), this.#suspects.trialWith([])];
		yield* this.#runs.first(opening, (run) => run === null || this.#leavesNothingToExplain(run));
		const original = yield* this.#runs.one(savedTrial);
		if (original === null) return "tooLarge";
		if (original.repetition?.isExact !== true) return "notRepeated";
		this.#original = original;
		const { firedStory } = original.repetition;
		// The commands of a rule can follow from a hidden fault.
		const fired = firedStory === null || this.#hasHiddenFaults ? null : suspectsOf(this.#saved, firedStory);
		const { tracked: failures, omittedOutageCount } = trackFailures(original, this.#toleranceUs, this.#saved.focus);
		this.#omittedOutageCount = omittedOutageCount;
		for (const tracked of failures) this.#answers.set(tracked, {});
		if (failures.length > 0) yield* this.#runs.all(opening);
		for (const tracked of failures)
			this.#answers.set(tracked, { remedies: remediesOf(yield* this.#singleCures(tracked)) });
		// Each failure gets one cause before any gets a second, in case the limit on runs is reached.
		for (const causesMax of [1, causesShownMax])
			for (const tracked of failures) yield* this.#explain(tracked, { original, fired, causesMax });
		return null;
	}

	/** @param obstacle why `experiments` did not finish */
	result(obstacle: Obstacle | null): Explanation {
		const failures: ExplainedFailure[] = [];
		for (const [tracked, answer] of this.#answers) {
			const explained = { ...tracked.failure, ...noFaultFindings, remedies: [], steps: [], obstacle, ...answer };
			const isCovered =
				explained.check === null && failures.some((other) => this.#covers(other, explained, tracked.lastUs));
			if (!isCovered || this.#saved.focus !== undefined) failures.push(explained);
		}
		const checks = this.#original?.checks ?? [];
		return {
			failures: this.#hasHiddenFaults ? failures.map(withoutDetails) : failures,
			omittedOutageCount: this.#omittedOutageCount,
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
		return !run.repetition.isExact || trackFailures(run, this.#toleranceUs, this.#saved.focus).tracked.length === 0;
	}

	/** An outage needs no answer of its own if a check failed during it, for the same reason. */
	#covers(other: ExplainedFailure, outage: ExplainedFailure, outageEndUs: number): boolean {
		const reasonOf = (failure: ExplainedFailure): string =>
			JSON.stringify(failure.causes.length > 0 ? blamedFaults(failure) : failure.remedies);
		const isDuring = other.atUs >= outage.atUs - this.#toleranceUs && other.atUs <= outageEndUs + this.#toleranceUs;
		return other.check !== null && isDuring && reasonOf(other) === reasonOf(outage);
	}

	#trialsOf(changes: readonly LabChange[]): readonly Trial[] {
		return changes.map((change) => ({ kind: "change", index: this.#changes.indexOf(change) }));
	}

	*#explain(tracked: TrackedFailure, { original, fired, causesMax }: Pass): Trials<void> {
		const suspects = fired !== null && (yield* this.#canUseFired(tracked, fired)) ? fired : this.#suspects;
		const { findings, contrast } = yield* new FaultExperiment(tracked, suspects, this.#runs).run(causesMax);
		const singleCures = yield* this.#singleCures(tracked);
		const cures = singleCures.length > 0 ? singleCures : yield* this.#combinedCure(tracked, findings.causes.length > 0);
		const { run, fromUs } = contrast ?? { run: cures[0]?.run ?? null, fromUs: 0 };
		const period = { fromUs, failedUs: tracked.failure.atUs, toleranceUs: this.#toleranceUs };
		const steps = run === null ? [] : stepsToFailure({ failing: original, contrast: run, ...period });
		this.#answers.set(tracked, { ...findings, remedies: remediesOf(cures), steps, obstacle: null });
	}

	*#singleCures(tracked: TrackedFailure): Trials<readonly Cure[]> {
		const changes = this.#changes.filter(({ isCombined }) => !isCombined);
		const runs = yield* this.#runs.all(this.#trialsOf(changes));
		return changes
			.map((change, index) => ({ change, run: runs[index] ?? null }))
			.filter(({ run }) => tracked.outcomeIn(run).kind === "cured");
	}

	/** The first that helps, if any. Once faults are blamed, a change that replaces the scenario would say nothing new. */
	*#combinedCure(tracked: TrackedFailure, hasCause: boolean): Trials<readonly Cure[]> {
		const story = canonicalJson(this.#saved.plan.story);
		const changes = this.#changes.filter(
			({ isCombined, plan }) => isCombined && (!hasCause || canonicalJson(plan.story) === story),
		);
		const found = yield* this.#runs.first(this.#trialsOf(changes), (run) => tracked.outcomeIn(run).kind === "cured");
		return found === null ? [] : [{ change: changes[found.index] as LabChange, run: found.run }];
	}

	/** Whether the commands that the rules gave can stand in for the rules. */
	*#canUseFired(tracked: TrackedFailure, { all, trialWith }: Suspects): Trials<boolean> {
		if (all.filter(({ atUs }) => atUs <= tracked.failure.atUs).length > firedFaultsMax) return false;
		return tracked.outcomeIn(yield* this.#runs.one(trialWith(all))).kind === "same";
	}
}
