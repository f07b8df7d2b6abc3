/**
 * Shrinks a failure and finds its cause: the faults that it needs, the scenario's included. Yields the runs that it
 * needs, so that a pool and a single thread get the same result. Pure.
 */
import { timeLimitsOf } from "../../core/fault-search/limits.ts";
import { type ScenarioFault, scenarioFaults, storyWith } from "../../core/fault-search/scenario-faults.ts";
import { minimise, shrinkFaults } from "../../core/fault-search/shrink.ts";
import { isMessageFault, messageSubstitutes } from "../../core/fault-search/shrink-messages.ts";
import { isInsideModel } from "../../os/fault-models.ts";
import { registry } from "../../os/registry.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { Fault } from "../../shared/search/fault-kinds.ts";
import { isTest, type SearchFailure, type SearchProgress, timingTestsMax } from "../../shared/search/search-spec.ts";
import { type Candidate, type Cause, describeFailure, type NeededFault } from "./search-failure.ts";
import { type CheckedRun, failedVerdicts, type Trial } from "./search-job.ts";
import type { SearchSetup } from "./search-setup.ts";
import { type Experiments, follow, TrialCache, type TrialRequest, timeToleranceRatio } from "./trials.ts";
import { violationNodes, violationPattern, violationValues } from "./violation-parts.ts";

/** Only the failed check is watched. */
export interface TrialStep extends TrialRequest<Trial, CheckedRun> {
	readonly progress: SearchProgress;
}

export type TrialResults = readonly (CheckedRun | null)[];

type Trials<Result> = Experiments<TrialStep, CheckedRun, Result>;

/** Seeds that test whether a failure depends on the exact timing. */
const otherSeedCount = 3;
/** In a test, up to this many of the last faults are tried alone, each time with this many other seeds. */
const lastFaultsMax = 2;
const lastFaultsSeedCount = 8;

const startOf = (fault: NeededFault): number => ("added" in fault ? fault.added.atUs : fault.scenario.command.atUs);

const hasFailed = (run: CheckedRun | null): boolean => failedVerdicts(run).length > 0;

/** A filter names a value that other seeds do not have, so they say nothing about its timing. */
function isFilter({ command }: ScenarioFault, plan: Plan): boolean {
	const { template } = parseRule(command.line, plan);
	return template.kind === "setLink" && template.property === "filter";
}

/** Lists with one fault in place of all message faults. A test reports only faults that it drew. */
export function simplerLists(
	{ spec, space, plan, soleNodes }: SearchSetup,
	{ check, faults }: Candidate,
): readonly (readonly Fault[])[] {
	if (isTest(spec)) return [];
	const isTolerated = ({ kind }: Fault, nodes: readonly string[]): boolean =>
		check.invariant === null || kind === null || isInsideModel(check.invariant, { kind, nodes }, plan);
	// A broken guarantee must not turn into a failure that the service's page allows.
	const staysInModel = faults.filter(isMessageFault).every((fault) => isTolerated(fault, []));
	const others = faults.filter((fault) => !isMessageFault(fault));
	return messageSubstitutes(faults, space)
		.filter(({ node }) => !check.isGoal || !soleNodes.includes(node))
		.filter(({ node, fault }) => !staysInModel || isTolerated(fault, [node]))
		.map(({ fault }) => [...others, fault].sort((a, b) => a.atUs - b.atUs));
}

/** The needed faults, and the means to run them. */
interface Experiment {
	readonly faults: readonly Fault[];
	readonly kept: readonly ScenarioFault[];
	trialOf(kept: readonly ScenarioFault[]): Trial;
	isSameFailure(run: CheckedRun | null): boolean;
}

class CauseFinder {
	readonly #setup: SearchSetup;
	readonly #found: Candidate;
	readonly #runs = new TrialCache<Trial, CheckedRun, TrialStep>((request) => ({
		...request,
		progress: this.#progress,
	}));
	#progress: SearchProgress;
	/** The time by which the latest accepted run had failed for good; the end of the run if only that decides. */
	#failedByUs: number;
	/** A test keeps a failure whose drawn faults hit a spared message, and must be able to shrink it. */
	#allowsStrays = true;

	constructor(setup: SearchSetup, found: Candidate) {
		this.#setup = setup;
		this.#found = found;
		this.#progress = shrinkingProgress(found);
		this.#failedByUs = setup.plan.untilUs;
	}

	*explain(): Trials<SearchFailure> {
		const drawnFaults = this.#found.faults.length;
		const faults = yield* this.#shrink();
		const run = yield* this.#wholeRun(faults);
		// A run that was stopped at its failure may go over the event limit later. That of the drawn faults does not.
		if (run === null || !hasFailed(run))
			return describeFailure(this.#setup, this.#found, { run: yield* this.#wholeRun(this.#found.faults), drawnFaults });
		this.#progress = { ...this.#progress, phase: "explaining" };
		const cause = yield* this.#findCause(faults, run);
		return describeFailure(this.#setup, { ...this.#found, faults }, { run, drawnFaults, cause });
	}

	#wholeTrial(faults: readonly Fault[]): Trial {
		return { seed: this.#found.seed, faults, recordsRules: true };
	}

	#wholeRun(faults: readonly Fault[]): Trials<CheckedRun | null> {
		return this.#runs.one(this.#wholeTrial(faults));
	}

	#isAccepted(run: CheckedRun | null): boolean {
		return run !== null && hasFailed(run) && (this.#allowsStrays || !run.hasStrayFault);
	}

	#toleranceUs(): number {
		return Math.ceil(this.#setup.plan.untilUs * timeToleranceRatio);
	}

	/** A run that has not failed by this time does not have the known failure. */
	#horizonUs(): number {
		return Math.min(this.#setup.plan.untilUs, this.#failedByUs + this.#toleranceUs());
	}

	/** @returns the index of the first list of faults that fails by this time, or -1 */
	*#firstFailing(lists: readonly (readonly Fault[])[], stopUs: number): Trials<number> {
		const { seed, faults: drawn } = this.#found;
		const failing = yield* this.#runs.first(
			lists.map((faults) => ({ seed, faults, stopUs })),
			(run) => this.#isAccepted(run),
		);
		if (failing?.run == null) return -1;
		this.#failedByUs = failing.run.untilUs;
		this.#allowsStrays = failing.run.hasStrayFault;
		this.#progress = { ...this.#progress, done: drawn.length - (lists[failing.index]?.length ?? 0) };
		return failing.index;
	}

	/** Candidates run only until shortly after the known failure. Whole runs then confirm that each fault is needed. */
	*#shrink(): Trials<readonly Fault[]> {
		const { plan, space } = this.#setup;
		const { seed } = this.#found;
		let { faults } = this.#found;
		if ((yield* this.#firstFailing([faults], plan.untilUs)) < 0) return faults;
		faults = faults.filter(({ atUs }) => atUs < this.#failedByUs);
		for (;;) {
			const current = yield* follow(shrinkFaults(faults, timeLimitsOf(space)), (lists) =>
				this.#firstFailing(lists, this.#horizonUs()),
			);
			const simpler = simplerLists(this.#setup, { ...this.#found, faults: current });
			const replaced = simpler[yield* this.#firstFailing(simpler, this.#horizonUs())];
			if (replaced !== undefined) {
				faults = replaced;
				continue;
			}
			const fewer = current.map((omitted) => current.filter((fault) => fault !== omitted));
			// The whole run that the report needs comes last, so that it is executed beside the others.
			const trials = [
				...fewer.map((list) => ({ seed, faults: list, stopUs: plan.untilUs })),
				this.#wholeTrial(current),
			];
			const failing = fewer[yield* this.#runs.firstIndex(trials, (run) => this.#isAccepted(run))];
			if (failing === undefined) return current;
			yield* this.#firstFailing([failing], plan.untilUs);
			faults = failing;
		}
	}

	*#findCause(faults: readonly Fault[], whole: CheckedRun): Trials<Cause> {
		const { plan } = this.#setup;
		const { seed, check } = this.#found;
		const stopUs = this.#horizonUs();
		const pattern = violationPattern(whole, plan);
		const isSameFailure = (run: CheckedRun | null): boolean =>
			run !== null &&
			hasFailed(run) &&
			run.untilUs >= this.#failedByUs - this.#toleranceUs() &&
			(check.invariant === null || violationPattern(run, plan) === pattern);

		const fired = whole.firedStory === undefined ? [] : [{ seed, faults, stopUs, story: whole.firedStory }];
		const story = fired[yield* this.#runs.firstIndex(fired, isSameFailure)]?.story ?? plan.story;
		const all = scenarioFaults(story, plan, registry);
		const trialOf = (kept: readonly ScenarioFault[]): Trial => ({
			seed,
			faults,
			stopUs,
			story: storyWith(story, { all, kept }),
		});
		const earlier = all.filter(({ command }) => command.atUs < this.#failedByUs);
		const fewest = yield* follow(minimise(earlier), (lists) =>
			this.#runs.firstIndex(lists.map(trialOf), isSameFailure),
		);
		const similar = { faults, kept: fewest, trialOf, isSameFailure };
		const kept =
			(yield* this.#matchSingleFault(similar, earlier, whole)) ?? (yield* this.#matchNodes(similar, earlier, whole));

		const experiment = { faults, kept, trialOf, isSameFailure };
		const cause = yield* this.#testTiming(experiment, kept.length < earlier.length);
		return isTest(this.#setup.spec) ? yield* this.#testLastFaults(experiment, cause) : cause;
	}

	/**
	 * Several faults can each cause a similar failure, as when two partitions each lose a message.
	 * @returns the fault that alone causes it with the nodes and values of the report; null if there is none
	 */
	*#matchSingleFault(
		{ kept, trialOf }: Experiment,
		candidates: readonly ScenarioFault[],
		reported: CheckedRun,
	): Trials<readonly ScenarioFault[] | null> {
		const namesValues = this.#found.check.invariant !== null && violationValues(reported) !== "";
		if (!namesValues || kept.length !== 1 || candidates.length === 1) return null;
		const { plan } = this.#setup;
		// The values identify the failure, even if it shows sooner without the other faults.
		const hasSameSubjects = (run: CheckedRun | null): boolean =>
			[violationPattern, violationNodes, violationValues].every((part) => part(run, plan) === part(reported, plan));
		const lists = [kept, ...candidates.filter((fault) => !kept.includes(fault)).map((fault) => [fault])];
		return lists[yield* this.#runs.firstIndex(lists.map(trialOf), hasSameSubjects)] ?? null;
	}

	/**
	 * One line can hit several links or nodes at once, and each of these faults can cause a similar failure. Of such
	 * faults, this selects those that cause it on the nodes that the report names.
	 */
	*#matchNodes(
		{ kept, trialOf, isSameFailure }: Experiment,
		candidates: readonly ScenarioFault[],
		reported: CheckedRun,
	): Trials<readonly ScenarioFault[]> {
		const { plan } = this.#setup;
		const times = new Set(kept.map(({ command }) => command.atUs));
		const simultaneous = candidates.filter(({ command }) => times.has(command.atUs));
		if (simultaneous.length === kept.length) return kept;
		const hasSameNodes = (run: CheckedRun | null): boolean =>
			isSameFailure(run) && violationNodes(run, plan) === violationNodes(reported, plan);
		const lists = [kept, simultaneous];
		if (lists[yield* this.#runs.firstIndex(lists.map(trialOf), hasSameNodes)] !== simultaneous) return kept;
		return yield* follow(minimise(simultaneous), (fewer) => this.#runs.firstIndex(fewer.map(trialOf), hasSameNodes));
	}

	/**
	 * An exercise's judge draws many faults and reacts to each, so a long list is mostly needed by luck, and no single
	 * fault can be left out. The cause is then often the last fault or two, or none, which other seeds can show.
	 */
	*#testLastFaults({ trialOf, isSameFailure }: Experiment, cause: Cause): Trials<Cause> {
		const { seed } = this.#found;
		const suspects = cause.faults
			.filter(({ failsWithoutSeed }) => failsWithoutSeed === null)
			.sort((a, b) => startOf(a) - startOf(b));
		if (suspects.length < 2) return cause;
		const seeds = Array.from({ length: lastFaultsSeedCount }, (_, index) => nthOtherSeed(seed, index + 1));
		for (let count = 0; count <= lastFaultsMax && count < suspects.length; count++) {
			const last = suspects.slice(suspects.length - count);
			const trial = {
				...trialOf(last.flatMap((fault) => ("scenario" in fault ? [fault.scenario] : []))),
				faults: last.flatMap((fault) => ("added" in fault ? [fault.added] : [])),
			};
			const failsWithoutSeed = yield* this.#firstSeed(trial, seeds, isSameFailure);
			if (failsWithoutSeed === null) continue;
			const earlier = new Set(suspects.slice(0, suspects.length - count));
			return {
				...cause,
				faults: cause.faults.map((fault) => (earlier.has(fault) ? { ...fault, failsWithoutSeed } : fault)),
			};
		}
		return cause;
	}

	/**
	 * Every needed fault also changes the timing of all that follows. Other seeds tell whether that is all it does.
	 * @param isReduced some earlier faults of the scenario are left out, so this seed may no longer need an added one
	 */
	*#testTiming({ faults, kept, trialOf, isSameFailure }: Experiment, isReduced: boolean): Trials<Cause> {
		const { seed } = this.#found;
		const needed = trialOf(kept);
		const otherSeeds = Array.from({ length: otherSeedCount }, (_, index) => nthOtherSeed(seed, index + 1));
		const count = faults.length + kept.length;
		const fitsOtherSeeds = count > 0 && !kept.some((fault) => isFilter(fault, this.#setup.plan));
		const unaffected = yield* this.#firstSeed(needed, fitsOtherSeeds ? otherSeeds : [], (run) => !hasFailed(run));
		const isTested = count <= timingTestsMax;
		const listed: NeededFault[] = [];
		for (const fault of faults) {
			const seeds = [...(isReduced ? [seed] : []), ...(isTested ? otherSeeds : [])];
			const without = { ...needed, faults: faults.filter((other) => other !== fault) };
			listed.push({ added: fault, failsWithoutSeed: yield* this.#firstSeed(without, seeds, isSameFailure) });
		}
		// One fault that only shifts the timing makes others likely, and justifies more runs.
		const isLucky = listed.some(({ failsWithoutSeed }) => failsWithoutSeed !== null);
		const seeds = (isTested ? otherSeeds : [])
			.filter((other) => other !== unaffected)
			.slice(0, isLucky ? undefined : 1);
		const withoutEach = kept.map((fault) => trialOf(kept.filter((other) => other !== fault)));
		// These runs are all needed, so they are executed side by side.
		yield* this.#runs.all(
			seeds.slice(0, 1).flatMap((first) => withoutEach.map((trial) => ({ ...trial, seed: first }))),
		);
		for (const [index, fault] of kept.entries()) {
			const failsWithoutSeed = yield* this.#firstSeed(withoutEach[index] as Trial, seeds, isSameFailure);
			listed.push({ scenario: fault, failsWithoutSeed });
		}
		return { faults: listed, unaffectedSeed: unaffected };
	}

	*#firstSeed(trial: Trial, seeds: readonly number[], isWanted: TrialStep["isWanted"]): Trials<number | null> {
		const trials = seeds.map((seed) => ({ ...trial, seed }));
		return seeds[yield* this.#runs.firstIndex(trials, isWanted)] ?? null;
	}
}

const nthOtherSeed = (seed: number, n: number): number => (seed > Number.MAX_SAFE_INTEGER - n ? seed - n : seed + n);

/** The first report of a failure. */
export function shrinkingProgress({ seed, check, faults }: Candidate): SearchProgress {
	const found = { seed, check: check.id, shows: check.shows };
	return { phase: faults.length === 0 ? "explaining" : "shrinking", done: 0, total: faults.length, found };
}

/** @throws QuorateError `usage` if the failure does not repeat */
export const explainFailure = (setup: SearchSetup, found: Candidate): Trials<SearchFailure> =>
	new CauseFinder(setup, found).explain();
