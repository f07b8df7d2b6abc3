/**
 * Shortens and shrinks a failure, and finds its cause: the faults that it needs with its own seed, the scenario's
 * included. Yields the runs that it needs, so that a pool and a single thread get the same result. Pure.
 */

import { locateViolation } from "../../shared/check/violation.ts";
import { judgeInvariantName, splitExplanation } from "../../shared/program/judge-report.ts";
import { isTest, reducedScenarioLinesMax, type SearchProgress } from "../../shared/search/search-spec.ts";
import type { ServiceTables } from "../context.ts";
import { type Fault, isMessageFault } from "../faults/fault.ts";
import { timeLimitsOf } from "../faults/limits.ts";
import { splitSharedRestarts } from "../faults/omitted-faults.ts";
import { omissibleFaults, type ScenarioFault, storyWith } from "../faults/scenario-faults.ts";
import { isInsideModel } from "../services/fault-models.ts";
import { minimise, shrinkFaults } from "../shrink/shrink.ts";
import { messageSubstitutes } from "../shrink/shrink-messages.ts";
import { type Experiments, follow, TrialCache, type TrialRequest, timeToleranceRatio } from "../shrink/trials.ts";
import { type Candidate, describeFailure, type Finding, failureTimeUs, violationIn } from "./search-failure.ts";
import type { SearchSetup, WatchedCheck } from "./search-setup.ts";
import type { CheckedRun, Trial } from "./seed-search.ts";
import { violationNodes, violationPattern, violationValues } from "./violation-parts.ts";

export interface TrialStep extends TrialRequest<Trial, CheckedRun> {
	readonly setup: SearchSetup;
	readonly progress: SearchProgress;
}

type Trials<Result> = Experiments<TrialStep, CheckedRun, Result>;

/** No further experiment of a test starts after this many events. A count, so that the result repeats. */
const eventBudgets = { workload: 500_000, exercise: 2_000_000 } as const;
/** Rounding only makes times easier to read, so it needs a budget for this many whole runs. */
const roundingRunsMin = 20;

/** Lists with one fault in place of all message faults. A test reports only faults that it drew. */
export function simplerLists(
	services: ServiceTables,
	{ spec, space, plan, soleNodes }: SearchSetup,
	{ check, faults }: Candidate,
): readonly (readonly Fault[])[] {
	if (isTest(spec)) return [];
	const isTolerated = ({ kind }: Fault, nodes: readonly string[]): boolean =>
		check.invariant === null || kind === null || isInsideModel(services, check.invariant, { kind, nodes }, plan);
	// A broken guarantee must not turn into a failure that the service's page allows.
	const staysInModel = faults.filter(isMessageFault).every((fault) => isTolerated(fault, []));
	const others = faults.filter((fault) => !isMessageFault(fault));
	return messageSubstitutes(faults, { ...space, plan })
		.filter(({ node }) => !check.isGoal || !soleNodes.includes(node))
		.filter(({ node, fault }) => !staysInModel || isTolerated(fault, [node]))
		.map(({ fault }) => [...others, fault].sort((a, b) => a.atUs - b.atUs));
}

/** Runs with some of the scenario's faults. */
interface Experiment {
	readonly candidates: readonly ScenarioFault[];
	/** The violation in the reported run. */
	readonly observed: string;
	trialOf(kept: readonly ScenarioFault[]): Trial;
	isSameFailure(run: CheckedRun | null): boolean;
}

/** The scenario's faults that a failure needs. */
interface Cause {
	readonly kept: readonly ScenarioFault[];
	/** Unset if the scenario has no other faults. */
	readonly experiment?: Experiment;
}

class CauseFinder {
	readonly #services: ServiceTables;
	readonly #found: Candidate;
	readonly #budget: number;
	#setup: SearchSetup;
	#runs = this.#newCache();
	#progress: SearchProgress;
	/** The fewest faults that are known to fail, and their run, which may have been stopped at the failure. */
	#best: { readonly faults: readonly Fault[]; readonly run: CheckedRun };

	constructor(services: ServiceTables, setup: SearchSetup, found: Candidate, run: CheckedRun) {
		this.#services = services;
		this.#setup = setup;
		this.#found = found;
		this.#progress = shrinkingProgress(found);
		this.#best = { faults: found.faults, run };
		const testBudget = setup.isWorkload === true ? eventBudgets.workload : eventBudgets.exercise;
		this.#budget = isTest(setup.spec) ? testBudget : Number.POSITIVE_INFINITY;
	}

	/** @returns null if the shrunk run, which was stopped at its failure, goes over the event limit later */
	*explain(): Trials<Finding | null> {
		const needed = yield* this.#withinBudget(this.#experiments());
		const run = yield* this.#wholeRun();
		if (run === null) return null;
		const { faults } = this.#best;
		const cause = needed && [...faults.map((added) => ({ added })), ...needed.kept.map((scenario) => ({ scenario }))];
		const reported = { ...this.#found, faults, run, ...(needed && (yield* this.#rerunWithOnly(needed))) };
		return describeFailure(this.#services, this.#setup, reported, {
			drawnFaults: this.#found.faults.length,
			cause,
			hasNeedlessFaults: this.#setup.keepsScenario === true && needed?.experiment !== undefined,
		});
	}

	/** The evidence of a test must not show faults that its report calls needless. @returns null to report the whole run */
	*#rerunWithOnly({ kept, experiment }: Cause): Trials<Pick<Candidate, "run" | "story"> | null> {
		const { spec, plan, design, isWorkload = false, keepsScenario = false } = this.#setup;
		const isWholeRunNeeded = isWorkload || keepsScenario || design !== undefined || plan.hiddenFaults !== undefined;
		if (experiment === undefined || !isTest(spec) || isWholeRunNeeded) return null;
		const { stop: _stop, ...trial } = experiment.trialOf(kept);
		if (trial.story === undefined || trial.story.length > reducedScenarioLinesMax) return null;
		const run = yield* this.#runs.one(trial);
		return run !== null && this.#violationText(run) !== undefined ? { run, story: trial.story } : null;
	}

	*#experiments(): Trials<Cause | undefined> {
		// Short runs shrink faster, and a shrunk run can fail sooner.
		yield* this.#shorten();
		do yield* this.#shrink();
		while (yield* this.#shorten());
		const run = yield* this.#wholeRun();
		this.#progress = { ...this.#progress, phase: "explaining" };
		return run === null ? undefined : yield* this.#findCause(run);
	}

	*#withinBudget<Result>(experiments: Trials<Result>): Trials<Result | undefined> {
		let eventsLeft = this.#budget;
		let step = experiments.next();
		while (step.done !== true) {
			if (eventsLeft <= 0) return undefined;
			const trials = step.value.trials.slice(0, Math.ceil(eventsLeft / this.#best.run.eventCount));
			const runs = yield { ...step.value, trials };
			for (const run of runs) eventsLeft -= run?.eventCount ?? this.#setup.limits.eventsMax;
			step = experiments.next(runs);
		}
		return step.value;
	}

	#newCache(): TrialCache<Trial, CheckedRun, TrialStep> {
		return new TrialCache((request) => ({ ...request, setup: this.#watching(this.#setup), progress: this.#progress }));
	}

	/** The report of a test lists all checks. A search saves their time. */
	#watching(setup: SearchSetup): SearchSetup {
		return isTest(setup.spec) ? setup : { ...setup, checks: [this.#found.check] };
	}

	/** A workload has little left to do after its failure. Its whole run costs less than a second one for the report. */
	#trial(faults: readonly Fault[], stopUs: number): Trial {
		const { seed, check } = this.#found;
		return { seed, faults, ...(this.#setup.isWorkload !== true && { stop: { atUs: stopUs, check: check.id } }) };
	}

	*#wholeRun(): Trials<CheckedRun | null> {
		const { faults, run } = this.#best;
		if (run.untilUs === this.#setup.plan.untilUs) return run;
		return yield* this.#runs.one({ seed: this.#found.seed, faults });
	}

	#violationText(run: CheckedRun | null): string | undefined {
		return violationIn(run, this.#found.check)?.observed;
	}

	/** A test keeps a failure whose drawn faults hit a spared message, and must be able to shrink it. */
	#isAccepted(run: CheckedRun | null): run is CheckedRun {
		return this.#violationText(run) !== undefined && (this.#best.run.hasStrayFault || run?.hasStrayFault === false);
	}

	#accept(faults: readonly Fault[], run: CheckedRun): void {
		this.#best = { faults, run };
		this.#progress = { ...this.#progress, done: this.#found.faults.length - faults.length };
	}

	#failedByUs(run = this.#best.run): number {
		return run.failedByUs.get(this.#found.check.id) ?? run.untilUs;
	}

	#toleranceUs(): number {
		return Math.ceil(this.#setup.plan.untilUs * timeToleranceRatio);
	}

	/** A run that has not failed by this time does not have the known failure. */
	#horizonUs(): number {
		return Math.min(this.#setup.plan.untilUs, this.#failedByUs() + this.#toleranceUs());
	}

	/** Ends the requests and the faults soon after the failure, if it stays. @returns whether the run is now shorter */
	*#shorten(): Trials<boolean> {
		const setup = this.#setup.shorten?.(wentWrongUs(this.#best.run, this.#found.check)) ?? null;
		if (setup === null) return false;
		const { healUs } = setup.space;
		const faults = this.#best.faults
			.filter(({ atUs }) => atUs < healUs)
			.map((fault) => ({ ...fault, durationUs: Math.min(fault.durationUs, healUs - fault.atUs) }));
		const trials = [{ seed: this.#found.seed, faults }];
		const [run = null] = yield { trials, isWanted: () => true, setup, progress: this.#progress };
		if (!this.#isAccepted(run)) {
			this.#setup = { ...this.#setup, shorten: () => null };
			return false;
		}
		this.#setup = setup;
		this.#runs = this.#newCache();
		this.#accept(faults, run);
		yield* this.#shorten();
		return true;
	}

	/** @returns the index of the first list of faults that fails by this time, or -1 */
	*#firstFailing(lists: readonly (readonly Fault[])[], stopUs = this.#horizonUs()): Trials<number> {
		const trials = lists.map((faults) => this.#trial(faults, stopUs));
		const failing = yield* this.#runs.first(trials, (run) => this.#isAccepted(run));
		if (failing?.run == null) return -1;
		this.#accept(lists[failing.index] as readonly Fault[], failing.run);
		return failing.index;
	}

	/** Candidates run only until shortly after the known failure. Whole runs then confirm that each fault is needed. */
	*#shrink(): Trials<void> {
		const { plan, space } = this.#setup;
		const failedByUs = this.#failedByUs();
		const earlier = this.#best.faults.filter(({ atUs }) => atUs < failedByUs);
		// Up to the failure, the run is the same without the later faults.
		if (earlier.length < this.#best.faults.length) this.#accept(earlier, { ...this.#best.run, untilUs: failedByUs });
		// A design must survive its task's faults at their times, and no others.
		const canRound = this.#setup.design === undefined && roundingRunsMin * this.#best.run.eventCount <= this.#budget;
		for (;;) {
			const shrinking = canRound ? shrinkFaults(this.#best.faults, timeLimitsOf(space)) : minimise(this.#best.faults);
			const faults = yield* follow(shrinking, (lists) => this.#firstFailing(lists));
			// The shrinker sorts its result by time, as a run does.
			this.#accept(faults, this.#best.run);
			if ((yield* this.#firstFailing(simplerLists(this.#services, this.#setup, { ...this.#found, faults }))) >= 0)
				continue;
			const fewer = faults.map((omitted) => faults.filter((fault) => fault !== omitted));
			if ((yield* this.#firstFailing(fewer, plan.untilUs)) < 0) return;
		}
	}

	*#findCause(whole: CheckedRun): Trials<Cause> {
		const { plan } = this.#setup;
		const { check } = this.#found;
		const observed = this.#violationText(whole) ?? "";
		const failedByUs = this.#failedByUs(whole);
		const isSameFailure = (run: CheckedRun | null): boolean => {
			const text = this.#violationText(run);
			if (run === null || text === undefined) return false;
			if (Math.abs(this.#failedByUs(run) - failedByUs) > this.#toleranceUs()) return false;
			return check.invariant === null || violationPattern(text, plan) === violationPattern(observed, plan);
		};
		const trial = this.#trial(this.#best.faults, this.#horizonUs());
		if (!(whole.firedStory ?? plan.story).some(({ atUs }) => atUs < failedByUs)) return { kept: [] };
		const fired = whole.firedStory === undefined ? [] : [{ ...trial, story: whole.firedStory }];
		const unsplit = fired[yield* this.#runs.firstIndex(fired, isSameFailure)]?.story ?? plan.story;
		const story = splitSharedRestarts(unsplit, plan, this.#services.registry);
		const all = omissibleFaults(story, plan, this.#services.registry);
		const experiment: Experiment = {
			candidates: all.filter(({ command }) => command.atUs < failedByUs),
			observed,
			trialOf: (kept) => ({ ...trial, story: storyWith(story, { all, kept }) }),
			isSameFailure,
		};
		const fewest = yield* this.#minimise(experiment);
		const kept = (yield* this.#matchSingleFault(experiment, fewest)) ?? (yield* this.#matchNodes(experiment, fewest));
		return kept.length === all.length ? { kept } : { kept, experiment };
	}

	#minimise({ candidates, trialOf, isSameFailure }: Experiment): Trials<readonly ScenarioFault[]> {
		return follow(minimise(candidates), (lists) => this.#runs.firstIndex(lists.map(trialOf), isSameFailure));
	}

	/**
	 * Several faults can each cause a similar failure, as when two partitions each lose a message.
	 * @returns the fault that alone causes it with the nodes and values of the report; null if there is none
	 */
	*#matchSingleFault(
		{ candidates, observed, trialOf }: Experiment,
		kept: readonly ScenarioFault[],
	): Trials<readonly ScenarioFault[] | null> {
		const namesValues = this.#found.check.invariant !== null && violationValues(observed) !== "";
		if (!namesValues || kept.length !== 1 || candidates.length === 1) return null;
		const { plan } = this.#setup;
		// The values identify the failure, even if it shows sooner without the other faults.
		const hasSameSubjects = (run: CheckedRun | null): boolean =>
			[violationPattern, violationNodes, violationValues].every(
				(part) => part(this.#violationText(run) ?? "", plan) === part(observed, plan),
			);
		const lists = [kept, ...candidates.filter((fault) => !kept.includes(fault)).map((fault) => [fault])];
		return lists[yield* this.#runs.firstIndex(lists.map(trialOf), hasSameSubjects)] ?? null;
	}

	/**
	 * One line can hit several links or nodes at once, and each of these faults can cause a similar failure. Of such
	 * faults, this selects those that cause it on the nodes that the report names.
	 */
	*#matchNodes(experiment: Experiment, kept: readonly ScenarioFault[]): Trials<readonly ScenarioFault[]> {
		const { plan } = this.#setup;
		const times = new Set(kept.map(({ command }) => command.atUs));
		const candidates = experiment.candidates.filter(({ command }) => times.has(command.atUs));
		if (candidates.length === kept.length) return kept;
		const isSameFailure = (run: CheckedRun | null): boolean =>
			experiment.isSameFailure(run) &&
			violationNodes(this.#violationText(run) ?? "", plan) === violationNodes(experiment.observed, plan);
		if ((yield* this.#runs.firstIndex([kept, candidates].map(experiment.trialOf), isSameFailure)) !== 1) return kept;
		return yield* this.#minimise({ ...experiment, candidates, isSameFailure });
	}
}

/** A history is judged at the end of the run, but went wrong with the last request that its report names. */
function wentWrongUs(run: CheckedRun, check: WatchedCheck): number {
	const verdict = violationIn(run, check);
	const place = verdict && locateViolation(verdict);
	if (place?.eventIndex !== null) return failureTimeUs(run, check);
	return Math.max(place.atUs, ...(verdict?.requests ?? []).map(({ calledUs }) => calledUs));
}

/** The first report of a failure. */
export function shrinkingProgress({ seed, check, faults }: Candidate): SearchProgress {
	const found = { seed, check: check.id, shows: check.shows };
	return { phase: faults.length === 0 ? "explaining" : "shrinking", done: 0, total: faults.length, found };
}

/** Such a judge aims the scenario's faults and counts on them, so a run without some of them would prove nothing. */
function hasJudgeEvidence({ check, faults }: Candidate, { failure }: Finding): boolean {
	const isJudged = check.invariant === judgeInvariantName && faults.length === 0;
	return isJudged && splitExplanation(failure.observed).evidence.length > 0;
}

/** @throws QuorateError `usage` if the failure does not repeat */
export function* explainFailure(services: ServiceTables, setup: SearchSetup, found: Candidate): Trials<Finding> {
	const step = {
		trials: [{ seed: found.seed, faults: found.faults }],
		isWanted: () => true,
		setup,
		progress: shrinkingProgress(found),
	};
	const run = found.run ?? (yield step)[0] ?? undefined;
	const unshrunk = describeFailure(services, setup, { ...found, run });
	// The printed command of a workload's failure takes a single run.
	const isRepetition = setup.isWorkload === true && setup.space.kinds.length === 0 && setup.spec.story.length > 0;
	return isRepetition || hasJudgeEvidence(found, unshrunk)
		? unshrunk
		: ((yield* new CauseFinder(services, setup, found, unshrunk.reported.run).explain()) ?? unshrunk);
}
