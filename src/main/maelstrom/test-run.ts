/** Runs a test, and observes the one run that its report describes: the failing run, or else the last. Thread: main. */

import { addSeed, nothingTried, sumByKind } from "../../application/batch/search-tally.ts";
import { testVerdict } from "../../application/batch/test-verdict.ts";
import { AppliedFaults } from "../../core/fault-search/applied-faults.ts";
import { type PlannedRun, replayOf, runsOfSeed } from "../../core/fault-search/seed-runs.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { registry } from "../../os/registry.ts";
import { assert } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { scheduledFaultLine } from "../../shared/search/fault-kinds.ts";
import type { SearchResult, SeedResult } from "../../shared/search/search-spec.ts";
import { type HeadlessRun, runHeadless } from "../batch/headless-run.ts";
import { describeFailure } from "../batch/search-failure.ts";
import { type CheckedRun, checkedRun, failedVerdicts, overEventLimit } from "../batch/search-job.ts";
import { type SaveTarget, saveFailure } from "../batch/search-session.ts";
import { labOverridesOf, prepareSearch, type SearchSetup } from "../batch/search-setup.ts";
import type { Interference, ProcessRecording } from "../processes/record-processes.ts";
import { compile } from "../run/lab-catalog.ts";
import { verdictsDespite } from "./interference.ts";
import { RunSummary } from "./run-summary.ts";

export interface ObservedRun {
	readonly seed: number;
	/** The drawn faults, as scenario lines. */
	readonly commands: readonly string[];
	/** Null if the run has too many events, or was aborted. */
	readonly checked: CheckedRun | null;
	readonly summary: RunSummary;
	/** Set with `checked`. */
	readonly eventCount?: number | undefined;
	/** Only for real processes: the plan with their output. */
	readonly recordedPlan: Plan | undefined;
	/** Only for an aborted run of real processes: the end of their output. */
	readonly abortedUs?: number;
	/** Only for real processes. `checked` takes it into account. */
	readonly interference?: Interference;
}

export interface TestOutcome {
	readonly result: SearchResult;
	/** Null if it was not worth repeating. */
	readonly run: ObservedRun | null;
}

/**
 * Runs a plan with real processes, and returns a plan that plays their output back, up to `abortedUs` if that is not
 * null.
 */
export type RecordRun = (run: Pick<HeadlessRun, "plan" | "seed" | "observers">) => Promise<ProcessRecording>;

/** Returns a further observer of a run. It sees real processes live, and not their playback. */
export type WatchRun = (run: Pick<HeadlessRun, "plan" | "seed">) => EventObserver;

interface RunHooks {
	readonly record?: RecordRun;
	readonly watch?: WatchRun | undefined;
}

async function observe(
	setup: SearchSetup,
	seed: number,
	planned: PlannedRun,
	{ record, watch }: RunHooks,
): Promise<ObservedRun> {
	const sequence = checkedRun(setup, seed, planned);
	const start = sequence.next();
	assert(start.done !== true, "a checked run yields one run");
	const { plan, observers } = start.value;
	const summary = new RunSummary(plan);
	const watchers = watch === undefined ? [] : [watch({ plan, seed })];
	const recording = await record?.({ plan, seed, observers: watchers });
	const { plan: recordedPlan, abortedUs = null, interference = null } = recording ?? {};
	if (abortedUs !== null)
		return {
			seed,
			commands: planned.faults().map(scheduledFaultLine),
			checked: null,
			summary,
			recordedPlan,
			abortedUs,
		};
	const runEnd = await runHeadless({
		...start.value,
		plan: recordedPlan ?? plan,
		observers: [...observers, summary, ...(recording === undefined ? watchers : [])],
	});
	const end = sequence.next(runEnd);
	assert(end.done === true, "a checked run yields one run");
	const observed = {
		seed,
		commands: planned.faults().map(scheduledFaultLine),
		checked: end.value,
		summary,
		recordedPlan,
		eventCount: runEnd?.events,
	};
	if (interference === null) return observed;
	const checked = end.value && { ...end.value, verdicts: verdictsDespite(interference, end.value.verdicts, plan) };
	return { ...observed, checked, interference };
}

function firstRunOfSeed(setup: SearchSetup, seed: number): PlannedRun {
	const { plan } = compile(setup.lab, registry, labOverridesOf(setup.spec));
	const [planned] = runsOfSeed({ ...setup.space, plan }, seed);
	return planned ?? replayOf([]);
}

interface RepeatOptions extends Pick<RunHooks, "watch"> {
	/** Whether to repeat a run with too many events too. */
	readonly includesOverLimit: boolean;
}

/** Repeats the run that the report of a finished search describes. */
export async function observeResult(
	setup: SearchSetup,
	result: SearchResult,
	{ includesOverLimit, watch }: RepeatOptions,
): Promise<TestOutcome> {
	const { lab, spec, limits } = setup;
	const { failure } = result;
	if (failure !== null) {
		const withFaults = prepareSearch(lab, { ...spec, story: [...spec.story, ...failure.commands] }, limits);
		const run = await observe(withFaults, failure.seed, replayOf([]), { watch });
		return { result, run: { ...run, commands: failure.commands } };
	}
	const { status, seed } = testVerdict(result, spec);
	if (status === "incomplete" || (status === "overLimit" && !includesOverLimit)) return { result, run: null };
	const lastSeed = seed ?? spec.firstSeed + spec.seeds - 1;
	return { result, run: await observe(setup, lastSeed, firstRunOfSeed(setup, lastSeed), { watch }) };
}

/** Leaves out the undecided invariants that the lab does not check. */
export function relevantVerdicts({ checks }: SearchSetup, { verdicts }: CheckedRun): CheckedRun["verdicts"] {
	return verdicts.filter(
		({ id, result }) => result !== "undecided" || checks.some((check) => check.id === id && !check.isAdded),
	);
}

function seedResultOf(setup: SearchSetup, checked: CheckedRun | null, applied: AppliedFaults): SeedResult {
	if (checked === null) return overEventLimit(setup);
	const undecided = relevantVerdicts(setup, checked).flatMap(({ id, result }) => (result === "undecided" ? [id] : []));
	const undecidedRuns = undecided.length > 0 && failedVerdicts(checked).length === 0 ? 1 : 0;
	return {
		status: "finished",
		runs: 1,
		faults: sumByKind(applied.counts),
		undecidedRuns,
		undecided,
		failure: null,
	};
}

/**
 * Runs each seed exactly once and does not shrink: for real processes, which cannot repeat a run, and for a single run
 * of a workload.
 */
export async function testInTurn(setup: SearchSetup, hooks: RunHooks = {}): Promise<TestOutcome> {
	const { spec, space, checks } = setup;
	const watched = {
		checks: checks.map(({ id }) => id),
		alreadyViolated: [],
		kinds: [...space.kinds],
		nodes: [...space.nodes],
	};
	let tried = nothingTried;
	let previous: ObservedRun | null = null;
	for (let seed = spec.firstSeed; ; seed++) {
		const planned = firstRunOfSeed(setup, seed);
		const applied = new AppliedFaults();
		const run = await observe(setup, seed, applied.watching(planned), hooks);
		if (run.abortedUs !== undefined)
			return {
				result: { status: "cancelled", failure: null, ...watched, tried },
				run: run.abortedUs > 0 ? run : previous,
			};
		previous = run;
		const faults = planned.faults();
		tried = addSeed(tried, seedResultOf(setup, run.checked, applied), seed, spec);
		const check = checks.find(({ id }) => failedVerdicts(run.checked).some((verdict) => verdict.id === id));
		const failure =
			check === undefined
				? null
				: describeFailure(setup, { seed, check, faults }, { run: run.checked, drawnFaults: faults.length });
		if (failure !== null || run.checked === null || run.interference !== undefined || tried.seeds === spec.seeds)
			return { result: { status: failure === null ? "notFound" : "found", failure, ...watched, tried }, run };
	}
}

/**
 * A run with too many events is saved up to its limit, and an aborted one as unfinished.
 * @throws QuorateError `session-exists`, `disk-full`
 */
export function saveRun(
	setup: SearchSetup,
	{ result, run }: TestOutcome & { readonly run: ObservedRun },
	target: SaveTarget,
): Promise<void> {
	const spec = run.checked === null ? { ...setup.spec, untilUs: Math.max(1, run.summary.lastUs) } : setup.spec;
	const saved = result.failure ?? { seed: run.seed, commands: [...run.commands], check: "", isAddedInvariant: false };
	return saveFailure({ ...setup, spec }, saved, { ...target, stopUs: run.abortedUs }, run.recordedPlan);
}
