/** Explains the failures of a saved run by experiment. Yields the runs that it needs, and can stop after any. Pure. */

import {
	blamedFaults,
	type ExplainedFailure,
	type Explanation,
	noFaultFindings,
	type Obstacle,
	type Outcome,
	type Remedy,
} from "../../application/batch/explanation.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import type { ServiceTables } from "../context.ts";
import { wholeStory } from "../faults/omitted-faults.ts";
import { withSingleRepetitions } from "../faults/single-repetitions.ts";
import { timeToleranceRatio } from "../shrink/trials.ts";
import { type TrackedFailure, trackFailures } from "./failures.ts";
import { FaultExperiment, type FaultResult, type Laboratory } from "./fault-experiment.ts";
import { type LabChange, labChanges } from "./lab-changes.ts";
import type { Depth, ObservedRun, Questions, RunInput } from "./observed-run.ts";
import {
	labEndUs,
	lengthened,
	runInputOf,
	type SavedRun,
	type Suspects,
	savedTrial,
	suspectsOf,
	type Trial,
} from "./saved-run.ts";
import { stepsToFailure, stepsWithoutContrast } from "./steps.ts";
import { type Job, type Trials, WhyRuns } from "./why-runs.ts";

/** If rules gave more faults before a failure, each rule counts as one fault. */
const firedFaultsMax = 40;
const causesShownMax = 4;

interface Pass {
	readonly original: ObservedRun;
	readonly lines: Suspects;
	readonly repetitions: Suspects;
	readonly causesMax: number;
}

const remediesOf = (cures: readonly LabChange[]): readonly Remedy[] =>
	cures.map(({ setting, condition }) => ({ setting, condition }));

function questionsOf(failures: readonly TrackedFailure[]): Questions {
	const questions = failures.map(({ question }) => question);
	const endsUs = questions.flatMap((question) => ("untilUs" in question ? [question.untilUs] : []));
	return {
		checks: questions.filter((question) => "check" in question),
		outagesUntilUs: endsUs.length === 0 ? null : Math.max(...endsUs),
	};
}

const failedIds = ({ checks }: ObservedRun): readonly (string | null)[] =>
	checks.filter(({ result }) => result === "failed").map(({ check }) => check);

/** What a check has found, and what led to it, can name the node or the time of a hidden fault. */
function withoutDetails(failure: ExplainedFailure): ExplainedFailure {
	const withoutCauses = failure.withoutCauses?.kind === "milder" ? null : failure.withoutCauses;
	const findings = { amountWithoutOthers: "", worsening: [], withoutEach: [], withoutCauses };
	return { ...failure, ...findings, happened: "", observed: "", amount: "", steps: [] };
}

function contrastNameOf(contrast: FaultResult["contrast"], [cure]: readonly LabChange[]): string {
	if (contrast !== null) return contrast.faults.length === 1 ? "without the fault" : "without the faults";
	return cure?.kind === "combined" ? "without the changes" : `with “${cure?.setting}”`;
}

/** A lab may set its limit close to its usual value, so even a small gain counts if the change restores the lab. */
function passesByLuck({ isReverting = false }: LabChange, tracked: TrackedFailure, run: ObservedRun | null): boolean {
	return !isReverting && tracked.isSimilarIn?.(run) === true;
}

export class Explainer implements Laboratory {
	readonly runs = new WhyRuns();
	readonly toleranceUs: number;
	readonly #services: ServiceTables;
	readonly #saved: SavedRun;
	readonly #changes: readonly LabChange[];
	readonly #suspects: Suspects;
	#questions: Questions = { checks: [], outagesUntilUs: null };
	#original: ObservedRun | null = null;
	#omittedOutageCount = 0;
	/** What is known so far about each failure. */
	readonly #answers = new Map<TrackedFailure, Partial<ExplainedFailure>>();

	constructor(services: ServiceTables, saved: SavedRun) {
		this.#services = services;
		this.#saved = saved;
		// Free play can last for hours, but its events are no slower for that.
		const scaleUs = Math.min(saved.untilUs, saved.plan.freePlay?.scenarioUs ?? saved.untilUs);
		this.toleranceUs = Math.ceil(scaleUs * timeToleranceRatio);
		this.#changes = labChanges(services, saved.plan, saved.labText);
		this.#suspects = suspectsOf(services, saved);
	}

	get runCount(): number {
		return this.runs.size;
	}

	inputOf({ trial, depth }: Job): RunInput {
		const input = runInputOf(trial, this.#saved, this.#changes);
		if (depth === "measured") return input;
		const purpose = { ...this.#questions, depth, savedUntilUs: this.#saved.untilUs };
		return { ...(depth === "longer" ? lengthened(this.#services, input, this.#saved) : input), purpose };
	}

	/** @returns null if all failures were examined */
	*experiments(): Trials<Obstacle | null> {
		// Every failure needs these runs, so they start beside the repetition, which may make them unnecessary.
		const faultless = this.#suspects.all.length === 1 ? [this.#suspects.trialWith([])] : [];
		const opening = [savedTrial, ...this.#trialsOf(this.#changesOf("single")), ...faultless];
		yield* this.runs.first(opening, "measured", (run) => run === null || this.#leavesNothingToExplain(run));
		const original = yield* this.runs.one(savedTrial, "measured");
		if (original === null) return "tooLarge";
		if (original.repetition?.isExact !== true) return "notRepeated";
		this.#original = original;
		const { firedStory } = original.repetition;
		const story = firedStory ?? wholeStory(this.#saved);
		const lines = suspectsOf(this.#services, this.#saved, story);
		const repetitions = suspectsOf(this.#services, this.#saved, withSingleRepetitions(story, this.#saved.plan));
		const { tracked: failures, omittedOutageCount } = trackFailures(original, this.toleranceUs, this.#saved.focus);
		this.#omittedOutageCount = omittedOutageCount;
		for (const tracked of failures) this.#answers.set(tracked, {});
		this.#questions = questionsOf(failures);
		if (failures.length > 0) yield* this.runs.all(opening, "measured");
		for (const tracked of failures)
			this.#answers.set(tracked, { remedies: remediesOf(yield* this.#curesAmong(this.#changesOf("single"), tracked)) });
		// Each failure gets one cause before any gets a second, in case the limit on runs is reached.
		for (const causesMax of [1, causesShownMax])
			for (const tracked of failures) yield* this.#explain(tracked, { original, lines, repetitions, causesMax });
		return null;
	}

	*outcomes(tracked: TrackedFailure, trials: readonly Trial[], depth: Depth): Trials<readonly Outcome[]> {
		const runs = yield* this.runs.all(trials, depth);
		const outcomes: Outcome[] = [];
		for (const [index, run] of runs.entries()) {
			const outcome = tracked.outcomeIn(run);
			const canBeDecided = run !== null && (!tracked.isAnchored || this.#saved.untilUs < labEndUs(this.#saved));
			const needsMore = outcome.kind === "undecided" && canBeDecided;
			outcomes.push(needsMore ? yield* this.#laterOutcome(tracked, trials[index] as Trial) : outcome);
		}
		return outcomes;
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
		return !run.repetition.isExact || trackFailures(run, this.toleranceUs, this.#saved.focus).tracked.length === 0;
	}

	/** An outage needs no answer of its own if a check failed during it, for the same reason. */
	#covers(other: ExplainedFailure, outage: ExplainedFailure, outageEndUs: number): boolean {
		const reasonOf = (failure: ExplainedFailure): string =>
			JSON.stringify(failure.causes.length > 0 ? blamedFaults(failure) : failure.remedies);
		const isDuring = other.atUs >= outage.atUs - this.toleranceUs && other.atUs <= outageEndUs + this.toleranceUs;
		return other.check !== null && isDuring && reasonOf(other) === reasonOf(outage);
	}

	#changesOf(wanted: LabChange["kind"]): readonly LabChange[] {
		return this.#changes.filter(({ kind }) => kind === wanted);
	}

	#trialsOf(changes: readonly LabChange[]): readonly Trial[] {
		return changes.map((change) => ({ kind: "change", index: this.#changes.indexOf(change) }));
	}

	/** The check did not fail within the saved run's time, so any failure is a later one. */
	*#laterOutcome({ failure }: TrackedFailure, trial: Trial): Trials<Outcome> {
		const run = yield* this.runs.one(trial, "longer");
		const other = run?.checks.find(({ check }) => check === failure.check);
		if (run === null || other === undefined || other.result === "undecided") return { kind: "undecided" };
		return other.result === "passed" ? { kind: "cured", decidedUs: run.untilUs } : { kind: "later", atUs: other.atUs };
	}

	*#explain(tracked: TrackedFailure, { original, lines, repetitions, causesMax }: Pass): Trials<void> {
		const suspects = (yield* this.#canUseFired(tracked, repetitions)) ? repetitions : lines;
		const { findings, contrast } = yield* new FaultExperiment(tracked, suspects, this).run(causesMax);
		const publish = (cures: readonly LabChange[], chain: FaultResult["contrast"]): void => {
			const contrastName = contrastNameOf(contrast, cures);
			const { plan, focus, untilUs } = this.#saved;
			const common = {
				plan,
				tracked,
				failing: original,
				toleranceUs: this.toleranceUs,
				shownUs: focus?.atUs ?? untilUs,
			};
			const steps = chain?.run
				? stepsToFailure({
						...common,
						quantities: this.#services.allQuantities,
						contrast: chain.run,
						reduced: chain.reducedRun,
						faults: chain.faults,
						contrastName,
					})
				: stepsWithoutContrast(common);
			this.#answers.set(tracked, { ...findings, remedies: remediesOf(cures), steps, obstacle: null });
		};
		let cures = yield* this.#curesAmong(this.#changesOf("single"), tracked);
		// A blamed fault is an answer already, so the other failures get theirs before the search for a cure goes on.
		if (contrast !== null) publish(cures, contrast);
		if (contrast !== null && causesMax === 1) return;
		if (cures.length === 0) cures = yield* this.#combinedCure(tracked, contrast !== null);
		if (cures.length === 0) cures = yield* this.#protectiveCures(tracked, original);
		const [cured] = contrast === null ? yield* this.runs.all(this.#trialsOf(cures.slice(0, 1)), "measured") : [];
		publish(cures, contrast ?? { faults: [], run: cured ?? null, reducedRun: null });
	}

	*#curesAmong(changes: readonly LabChange[], tracked: TrackedFailure): Trials<readonly LabChange[]> {
		const outcomes = yield* this.outcomes(tracked, this.#trialsOf(changes), "result");
		const passing = changes.filter((_, index) => outcomes[index]?.kind === "cured");
		const runs = yield* this.runs.all(this.#trialsOf(passing), "result");
		return passing.filter((change, index) => !passesByLuck(change, tracked, runs[index] ?? null));
	}

	/** The first that helps, if any. Once faults are blamed, a change that replaces the scenario would say nothing new. */
	*#combinedCure(tracked: TrackedFailure, hasCause: boolean): Trials<readonly LabChange[]> {
		const story = canonicalJson(this.#saved.plan.story);
		const changes = this.#changesOf("combined").filter(({ plan }) => !hasCause || canonicalJson(plan.story) === story);
		const isCured = (run: ObservedRun | null): boolean => tracked.outcomeIn(run).kind === "cured";
		const found = yield* this.runs.first(this.#trialsOf(changes), hasCause ? "result" : "measured", isCured);
		return found === null ? [] : yield* this.#curesAmong([changes[found.index] as LabChange], tracked);
	}

	/** A protection that makes another check fail is no cure. */
	*#protectiveCures(tracked: TrackedFailure, original: ObservedRun): Trials<readonly LabChange[]> {
		const helpful = yield* this.#curesAmong(this.#changesOf("protective"), tracked);
		const runs = yield* this.runs.all(this.#trialsOf(helpful), "measured");
		const failed = failedIds(original);
		const isHarmless = (run: ObservedRun | null = null): boolean =>
			run !== null && failedIds(run).every((id) => failed.includes(id));
		return helpful.filter((_, index) => isHarmless(runs[index]));
	}

	/** Whether the commands that the rules gave can stand in for the rules. */
	*#canUseFired(tracked: TrackedFailure, { all, trialWith }: Suspects): Trials<boolean> {
		if (all.filter(({ atUs }) => atUs <= tracked.causedByUs).length > firedFaultsMax) return false;
		return tracked.outcomeIn(yield* this.runs.one(trialWith(all), "recurrence")).kind === "same";
	}
}
