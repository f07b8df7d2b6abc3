/** The work of a search that pool threads do: the runs of one seed, and the replay of a list of faults. */
import { LRUCache } from "lru-cache";
import { sumByKind } from "../../application/batch/search-tally.ts";
import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import { CheckSet, createCheckFold } from "../../core/checks/check-set.ts";
import { AppliedFaults } from "../../core/fault-search/applied-faults.ts";
import { FiredCommands, type StoryCommand } from "../../core/fault-search/scenario-faults.ts";
import { type PlannedRun, replayOf, runsOfSeed } from "../../core/fault-search/seed-runs.ts";
import { withoutSoleNodes } from "../../core/fault-search/sole-nodes.ts";
import { StrayMessages } from "../../core/fault-search/stray-messages.ts";
import type { Kernel } from "../../core/kernel.ts";
import { registry } from "../../os/registry.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { type Fault, scheduledFaultLine } from "../../shared/search/fault-kinds.ts";
import { isTest, type SeedResult } from "../../shared/search/search-spec.ts";
import { formatThousands } from "../../shared/units.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { compile } from "../run/lab-catalog.ts";
import { type CancelFlag, untilCancelled } from "./cancel-flag.ts";
import { executeHeadless, type RunSequence } from "./headless-run.ts";
import { type JobSetup, labOverridesOf } from "./search-setup.ts";

const plans = new LRUCache<string, Plan>({ max: 4 });

function cachedPlan({ id, lab, spec }: JobSetup): Plan {
	const plan = plans.get(id) ?? compile(lab, registry, labOverridesOf(spec)).plan;
	plans.set(id, plan);
	return plan;
}

export interface CheckedRun {
	readonly digest: string;
	/** Before the lab's end if the run was stopped. */
	readonly untilUs: number;
	/** Whether a known fault hit a message that the search must spare. */
	readonly hasStrayFault: boolean;
	/** See `RunOptions.recordsRules`. */
	readonly firedStory?: readonly StoryCommand[];
	/** Those of the watched checks, in their order. The built-in check has none if it passes. */
	readonly verdicts: readonly CheckVerdict[];
}

interface RunOptions {
	/** Replaces the scenario. */
	readonly story?: readonly ScheduledCommand[];
	/** Stops the run at this time, or as soon as a check has failed for good. Only for known faults. */
	readonly stopUs?: number;
	/** Reports the scenario with the commands that its rules gave, if it has such rules. */
	readonly recordsRules?: boolean;
}

/** A run that stops at a failure evaluates its checks this often. */
const evaluationsPerRun = 100;

function stopAtFailure(
	kernel: Kernel,
	{ checks, stopUs }: { readonly checks: CheckSet; readonly stopUs: number },
): Pick<Kernel, "advance"> {
	const stepUs = Math.ceil(kernel.plan.untilUs / evaluationsPerRun);
	return {
		advance(limit) {
			const untilUs = Math.min(stopUs, (Math.floor(kernel.nowUs / stepUs) + 1) * stepUs);
			const reason = kernel.advance({ ...limit, untilUs });
			if (reason !== "until" || untilUs === stopUs) return reason;
			return checks.verdicts(untilUs).some(({ result, final }) => final && result === "failed") ? "until" : "stopped";
		},
	};
}

/**
 * Known faults become part of the scenario, as with `quorate run --at`.
 * @returns null if the run has too many events
 */
export function* checkedRun(
	setup: JobSetup,
	seed: number,
	{ given, drive }: PlannedRun,
	{ story: scenario, stopUs, recordsRules }: RunOptions = {},
): RunSequence<CheckedRun | null> {
	const base = cachedPlan(setup);
	const added = given.map((fault) => parseScheduled(scheduledFaultLine(fault), base));
	const plan = { ...base, story: [...(scenario ?? base.story), ...added].sort((a, b) => a.atUs - b.atUs) };
	const folds = setup.checks.map((check) => createCheckFold(check, plan, registry));
	const checks = new CheckSet(plan, registry, folds);
	const strays = new StrayMessages({ ...setup.space, plan }, given);
	const fired = recordsRules === true ? new FiredCommands(base, registry) : null;
	let reachedUs = (): number => plan.untilUs;
	const driveRun = (kernel: Kernel): Pick<Kernel, "advance"> => {
		if (fired !== null) kernel.watchRules((firing) => fired.add(firing));
		if (stopUs === undefined) return drive(kernel);
		reachedUs = () => kernel.nowUs;
		return stopAtFailure(kernel, { checks, stopUs });
	};
	const end = yield { plan, seed, observers: [checks, strays], limits: setup.limits, drive: driveRun };
	if (end === null) return null;
	const untilUs = reachedUs();
	const firedStory = fired?.story() ?? null;
	return {
		digest: end.digest,
		untilUs,
		verdicts: checks.verdicts(untilUs),
		hasStrayFault: strays.hasHit,
		...(firedStory !== null && { firedStory }),
	};
}

export const failedVerdicts = (run: CheckedRun | null): readonly CheckVerdict[] =>
	run?.verdicts.filter(({ result }) => result === "failed") ?? [];

/** One run with known faults. */
export interface Trial extends RunOptions {
	readonly seed: number;
	readonly faults: readonly Fault[];
}

export const trialRun = (setup: JobSetup, trial: Trial): RunSequence<CheckedRun | null> =>
	checkedRun(setup, trial.seed, replayOf(trial.faults), trial);

interface PoolJob {
	readonly search: JobSetup;
	readonly cancelFlag: CancelFlag;
}

export function runTrial({
	search,
	trial,
	cancelFlag,
}: PoolJob & { readonly trial: Trial }): Promise<CheckedRun | null> {
	return executeHeadless(untilCancelled(trialRun(search, trial), cancelFlag));
}

/** A test reports the faults, because a program may flood only after one of them. */
export function overEventLimit({ limits, spec }: JobSetup, faults: readonly Fault[] = []): SeedResult {
	return {
		status: "overLimit",
		reason: `It has more than ${formatThousands(limits.eventsMax)} events`,
		...(isTest(spec) && { eventsMax: limits.eventsMax }),
		...(isTest(spec) && faults.length > 0 && { faults: [...faults] }),
	};
}

export function* runSeed(setup: JobSetup, seed: number): RunSequence<SeedResult> {
	// A test does not require the invariants of parts that the lab never uses.
	const requiredIds = setup.checks.filter(({ isAdded }) => !isAdded || !isTest(setup.spec)).map(({ id }) => id);
	const isGoal = ({ id }: CheckVerdict): boolean => setup.checks.some((check) => check.id === id && check.isGoal);
	const faults: Fault[] = [];
	const undecidedByRun: (readonly string[])[] = [];
	// A pass names the faults that took effect, whereas a search counts those that it has drawn.
	const applied = isTest(setup.spec) ? new AppliedFaults() : null;
	let failure: { check: string; faults: Fault[] } | null = null;
	for (const planned of runsOfSeed({ ...setup.space, plan: cachedPlan(setup) }, seed)) {
		let run = yield* checkedRun(setup, seed, applied?.watching(planned) ?? planned);
		const failsOnlyGoals = failedVerdicts(run).every(isGoal);
		const counted = failsOnlyGoals
			? withoutSoleNodes(planned.faults(), { targets: setup.space.nodes, sole: setup.soleNodes })
			: planned.faults();
		// Only a failure that its recorded commands repeat is of use.
		const isReplay = planned.faults().length === planned.given.length && counted.length === planned.given.length;
		if (failedVerdicts(run).length > 0 && !isReplay) run = yield* checkedRun(setup, seed, replayOf(counted));
		if (run === null) return overEventLimit(setup, planned.faults());
		const failures = run.hasStrayFault && !isTest(setup.spec) ? [] : failedVerdicts(run);
		// A search prefers a broken guarantee to a missed goal.
		const failed = failures.find((verdict) => isTest(setup.spec) || !isGoal(verdict)) ?? failures[0];
		faults.push(...planned.faults());
		undecidedByRun.push(
			run.verdicts.flatMap(({ id, result }) => (result === "undecided" && requiredIds.includes(id) ? [id] : [])),
		);
		if (failed === undefined) continue;
		failure = { check: failed.id, faults: [...counted] };
		break;
	}
	return {
		status: "finished",
		runs: undecidedByRun.length,
		faults: sumByKind(applied?.counts ?? faults.map(({ kind }) => ({ kind, count: 1 }))),
		undecidedRuns: undecidedByRun.slice(0, failure === null ? undefined : -1).filter((ids) => ids.length > 0).length,
		undecided: requiredIds.filter((id) => undecidedByRun.every((ids) => ids.includes(id))),
		failure,
	};
}

export async function searchSeed({ search, cancelFlag }: PoolJob, index: number): Promise<SeedResult> {
	try {
		return await executeHeadless(untilCancelled(runSeed(search, search.spec.firstSeed + index), cancelFlag));
	} catch (error) {
		const { code, message } = toQuorateError(error);
		if (code === "cancelled") throw error;
		// One seed that hits a bug must not end the search.
		return { status: "error", reason: message };
	}
}
