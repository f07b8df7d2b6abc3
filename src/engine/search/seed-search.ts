/** The runs of a search: those of one seed, and the replay of a list of faults. */

import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import { CheckSet, createCheckFold } from "../../core/checks/check-set.ts";
import type { Kernel } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { required } from "../../shared/errors.ts";
import { inProgramLanguage } from "../../shared/failure-text/violation-text.ts";
import type { ScheduledCommand } from "../../shared/plan/plan.ts";
import { scheduledFaultLine, type WrittenFault } from "../../shared/search/fault-kinds.ts";
import { isTest, type SeedResult } from "../../shared/search/search-spec.ts";
import { formatThousands } from "../../shared/units.ts";
import type { ServiceTables } from "../context.ts";
import { AppliedFaults } from "../faults/applied-faults.ts";
import { type Fault, parseFault, toWrittenFault } from "../faults/fault.ts";
import { FiredCommands, type StoryCommand } from "../faults/scenario-faults.ts";
import { type PlannedRun, replayOf, runsOfSeed } from "../faults/seed-runs.ts";
import { withoutSoleNodes } from "../faults/sole-nodes.ts";
import { StrayMessages } from "../faults/stray-messages.ts";
import type { RunSequence } from "../run/headless-run.ts";
import { EventSources } from "./event-sources.ts";
import { RunSummariser, type RunSummary } from "./run-summary.ts";
import type { SeedSetup } from "./search-setup.ts";
import { sumByKind } from "./search-tally.ts";

export interface CheckedRun {
	readonly digest: string;
	readonly eventCount: number;
	/** Before the lab's end if the run was stopped. */
	readonly untilUs: number;
	/** Whether a known fault hit a message that the search must spare. */
	readonly hasStrayFault: boolean;
	/** For known faults: by when each check had failed for good, unless only the end of the run decided that. */
	readonly failedByUs: ReadonlyMap<string, number>;
	/** For known faults: the scenario with the commands that its rules gave, if it has such rules. */
	readonly firedStory?: readonly StoryCommand[];
	/** Only for a run that the report of a test may describe. */
	readonly summary?: RunSummary;
	/** Those of the watched checks, in their order. The built-in check has none if it passes. */
	readonly verdicts: readonly CheckVerdict[];
}

interface RunOptions {
	/** Replaces the scenario. */
	readonly story?: readonly ScheduledCommand[] | undefined;
	/** Stops the run at this time, or as soon as this check has failed for good. */
	readonly stop?: { readonly atUs: number; readonly check: string } | undefined;
	/** Follows the checks and the rules. Not for faults that are drawn during the run, which that would disturb. */
	readonly hasKnownFaults?: boolean;
}

/** A run with known faults evaluates its checks this often. */
const evaluationsPerRun = 100;

/** @param failedByUs gets the time by which each check had failed for good */
function datingFailures(
	kernel: Kernel,
	{ checks, stop }: Pick<RunOptions, "stop"> & { readonly checks: CheckSet },
	failedByUs: Map<string, number>,
): Pick<Kernel, "advance"> {
	const stepUs = Math.ceil(kernel.plan.untilUs / evaluationsPerRun);
	const endUs = stop?.atUs ?? kernel.plan.untilUs;
	return {
		advance(limit) {
			const untilUs = Math.min(endUs, (Math.floor(kernel.nowUs / stepUs) + 1) * stepUs);
			const reason = kernel.advance({ ...limit, untilUs });
			if (reason !== "until" || untilUs === endUs) return reason;
			for (const { id, result, final } of checks.verdicts(untilUs))
				if (final && result === "failed" && !failedByUs.has(id)) failedByUs.set(id, untilUs);
			return stop !== undefined && failedByUs.has(stop.check) ? "until" : "stopped";
		},
	};
}

/**
 * Known faults become part of the scenario, as with `quorate run --at`.
 * @returns null if the run has too many events
 */
export function* checkedRun(
	services: ServiceTables,
	setup: SeedSetup,
	seed: number,
	{ given, drive }: PlannedRun,
	{ story: scenario, stop, hasKnownFaults = false }: RunOptions = {},
): RunSequence<CheckedRun | null> {
	const base = setup.plan;
	const added = given.map((fault) => parseScheduled(scheduledFaultLine(fault), base));
	const plan = { ...base, story: [...(scenario ?? base.story), ...added].sort((a, b) => a.atUs - b.atUs) };
	const folds = setup.checks.map((check) => createCheckFold(check, plan, services.registry));
	const checks = new CheckSet(plan, services.registry, folds);
	const strays = new StrayMessages({ ...setup.space, plan }, given);
	const fired = hasKnownFaults && scenario === undefined ? new FiredCommands(base, services.registry) : null;
	const failedByUs = new Map<string, number>();
	let reachedUs = (): number => plan.untilUs;
	const driveRun = (kernel: Kernel): Pick<Kernel, "advance"> => {
		if (fired !== null) kernel.watchRules((firing) => fired.add(firing));
		if (stop !== undefined) reachedUs = () => kernel.nowUs;
		const driver = drive(kernel);
		return hasKnownFaults ? datingFailures(kernel, { checks, stop }, failedByUs) : driver;
	};
	const end = yield { plan, seed, observers: [checks, strays], limits: setup.limits, drive: driveRun };
	if (end === null) return null;
	const untilUs = reachedUs();
	const firedStory = fired?.story() ?? null;
	return {
		digest: end.digest,
		eventCount: end.events,
		untilUs,
		failedByUs,
		verdicts: checks.verdicts(untilUs),
		hasStrayFault: strays.hasHit,
		...(firedStory !== null && { firedStory }),
	};
}

function observedBy(observer: EventObserver, planned: PlannedRun): PlannedRun {
	const drive: PlannedRun["drive"] = (kernel) => {
		kernel.log.observe(observer);
		return planned.drive(kernel);
	};
	return { ...planned, drive };
}

/** Adds the summary in a test, so that its report need not repeat the run. */
function* summarisedRun(
	services: ServiceTables,
	setup: SeedSetup,
	seed: number,
	planned: PlannedRun,
	options: RunOptions,
): RunSequence<CheckedRun | null> {
	if (!isTest(setup.spec)) return yield* checkedRun(services, setup, seed, planned, options);
	const summariser = new RunSummariser(services, setup.plan);
	const run = yield* checkedRun(services, setup, seed, observedBy(summariser, planned), options);
	return run && { ...run, summary: summariser.summary(run.verdicts) };
}

export const failedVerdicts = (run: CheckedRun | null): readonly CheckVerdict[] =>
	run?.verdicts.filter(({ result }) => result === "failed") ?? [];

/** One run with known faults. */
export interface Trial extends Omit<RunOptions, "hasKnownFaults"> {
	readonly seed: number;
	readonly faults: readonly Fault[];
}

export const trialRun = (services: ServiceTables, setup: SeedSetup, trial: Trial): RunSequence<CheckedRun | null> =>
	summarisedRun(services, setup, trial.seed, replayOf(trial.faults), { ...trial, hasKnownFaults: true });

/** A test reports the faults, because a program may flood only after one of them. */
export function overEventLimit(
	{ limits, spec }: SeedSetup,
	sources: readonly string[],
	faults: readonly Fault[] = [],
): SeedResult {
	return {
		status: "overLimit",
		reason: `It has more than ${formatThousands(limits.eventsMax)} events`,
		...(isTest(spec) && { eventsMax: limits.eventsMax, sources }),
		...(isTest(spec) && faults.length > 0 && { faults: faults.map(toWrittenFault) }),
	};
}

/** `reported` is not saved. It is the failing run, or else the first run of the last seed of a test. */
export type TriedSeed = SeedResult & { readonly reported?: Trial & { readonly run: CheckedRun } };

function plannedRuns(setup: SeedSetup, seed: number): Iterable<PlannedRun> {
	const { plan } = setup;
	if (setup.design === undefined) return runsOfSeed({ ...setup.space, plan }, seed);
	const faults = required(setup.design.runs[seed - setup.spec.firstSeed], "a run of the design's test");
	return [replayOf(faults.map((fault) => parseFault(fault, plan)))];
}

export function* runSeed(services: ServiceTables, setup: SeedSetup, seed: number): RunSequence<TriedSeed> {
	const { spec, isWorkload: hasKnownFaults = false } = setup;
	const isLastOfTest = isTest(spec) && seed === spec.firstSeed + spec.seeds - 1;
	// A test does not require the invariants of parts that the lab never uses.
	const requiredIds = setup.checks.filter(({ isAdded }) => !isAdded || !isTest(spec)).map(({ id }) => id);
	const isGoal = ({ id }: CheckVerdict): boolean => setup.checks.some((check) => check.id === id && check.isGoal);
	const faults: Fault[] = [];
	const undecidedByRun: (readonly CheckVerdict[])[] = [];
	// A pass names the faults that took effect, whereas a search counts those that it has drawn.
	const applied = isTest(spec) ? new AppliedFaults(setup.plan) : null;
	let failure: { check: string; faults: WrittenFault[] } | null = null;
	let reported: TriedSeed["reported"];
	for (const planned of plannedRuns(setup, seed)) {
		const execute = hasKnownFaults || isLastOfTest ? summarisedRun : checkedRun;
		const sources = new EventSources(setup.plan, setup.limits.eventsMax);
		const watched = applied === null ? planned : observedBy(sources, applied.watching(planned));
		let run = yield* execute(services, setup, seed, watched, { hasKnownFaults });
		const failsOnlyGoals = failedVerdicts(run).every(isGoal);
		const counted = failsOnlyGoals
			? withoutSoleNodes(planned.faults(), setup.plan, { targets: setup.space.nodes, sole: setup.soleNodes })
			: planned.faults();
		// Only a failure that its recorded commands repeat is of use.
		const isReplay = planned.faults().length === planned.given.length && counted.length === planned.given.length;
		const needsReplay = failedVerdicts(run).length > 0 && !isReplay;
		if (needsReplay) run = yield* trialRun(services, setup, { seed, faults: counted });
		if (run === null) return overEventLimit(setup, sources.largest(), planned.faults());
		const failures = run.hasStrayFault && !isTest(spec) ? [] : failedVerdicts(run);
		// A search prefers a broken guarantee to a missed goal.
		const failed = failures.find((verdict) => isTest(spec) || !isGoal(verdict)) ?? failures[0];
		faults.push(...planned.faults());
		undecidedByRun.push(run.verdicts.filter(({ id, result }) => result === "undecided" && requiredIds.includes(id)));
		if (isLastOfTest) reported ??= { seed, faults: counted, run };
		if (failed === undefined) continue;
		reported = hasKnownFaults || needsReplay ? { seed, faults: counted, run } : undefined;
		failure = { check: failed.id, faults: counted.map(toWrittenFault) };
		break;
	}
	const undecidedRuns = undecidedByRun.slice(0, failure === null ? undefined : -1).filter((run) => run.length > 0);
	return {
		status: "finished",
		runs: undecidedByRun.length,
		faults: sumByKind(applied?.counts ?? faults.map(({ kind }) => ({ kind, count: 1 }))),
		undecidedRuns: undecidedRuns.length,
		undecided: requiredIds.filter((id) => undecidedByRun.every((run) => run.some((verdict) => verdict.id === id))),
		...(isTest(spec) &&
			undecidedRuns[0] && {
				undecidedReasons: undecidedRuns[0].map(({ reason }) => inProgramLanguage(reason, setup.plan)),
			}),
		failure,
		...(reported !== undefined && { reported }),
	};
}

/** Like `runSeed`, but a failure always comes with a run that can be reported. */
export function* runReportedSeed(services: ServiceTables, setup: SeedSetup, seed: number): RunSequence<TriedSeed> {
	const result = yield* runSeed(services, setup, seed);
	if (result.status !== "finished" || result.failure === null || result.reported !== undefined) return result;
	const trial = { seed, faults: result.failure.faults.map((fault) => parseFault(fault, setup.plan)) };
	const run = yield* trialRun(services, setup, trial);
	return run === null ? result : { ...result, reported: { ...trial, run } };
}
