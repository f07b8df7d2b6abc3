/** Runs the seeds of a test on this thread, and repeats or saves the run that its report describes. Thread: main. */

import type { Kernel } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { AppliedFaults } from "../../engine/faults/applied-faults.ts";
import type { Fault } from "../../engine/faults/fault.ts";
import { type PlannedRun, replayOf, runsOfSeed } from "../../engine/faults/seed-runs.ts";
import type { HeadlessRun } from "../../engine/run/headless-run.ts";
import { EventSources } from "../../engine/search/event-sources.ts";
import { RunSummariser, type RunSummary } from "../../engine/search/run-summary.ts";
import { describeFailure, resultOf, violationIn } from "../../engine/search/search-failure.ts";
import type { SearchSetup } from "../../engine/search/search-setup.ts";
import { addSeed, nothingTried, sumByKind } from "../../engine/search/search-tally.ts";
import { type CheckedRun, checkedRun, failedVerdicts, overEventLimit } from "../../engine/search/seed-search.ts";
import { serviceTables } from "../../os/registry.ts";
import { testVerdict } from "../../shared/batch/test-verdict.ts";
import { citationsOfDelay, locateViolation } from "../../shared/check/violation.ts";
import type { WaitNote } from "../../shared/check/wait-note.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { assert, required } from "../../shared/errors.ts";
import { describeStates, type ShownState } from "../../shared/failure-text/state-text.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { programService } from "../../shared/program/program.ts";
import { programNodesOf } from "../../shared/projection/program-nodes.ts";
import { scheduledFaultLine } from "../../shared/search/fault-kinds.ts";
import type { SearchResult, SeedResult } from "../../shared/search/search-spec.ts";
import { runHeadless } from "../batch/headless-executor.ts";
import type { SearchOutcome } from "../batch/search.ts";
import { type SaveTarget, saveFailure } from "../batch/search-session.ts";
import type { Interference, ProcessRecording } from "../processes/record-processes.ts";
import { findRestarts } from "../run/waits/find-restarts.ts";
import { findWaits } from "../run/waits/find-waits.ts";
import { verdictsDespite } from "./interference.ts";

export interface ObservedRun {
	/** It can be shorter than that of the test. */
	readonly setup: SearchSetup;
	readonly seed: number;
	readonly faults: readonly Fault[];
	/** Replaces the scenario. */
	readonly story?: readonly ScheduledCommand[] | undefined;
	/** Null if the run has too many events, or was aborted. */
	readonly checked: CheckedRun | null;
	readonly summary: RunSummary;
	/** Only for a run with too many events: what filled it. */
	readonly sources?: readonly string[];
	/** Only for real processes: the plan with their output. */
	readonly recordedPlan?: Plan | undefined;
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

type ObserveOptions = RunHooks & Pick<ObservedRun, "story">;

async function observe(
	setup: SearchSetup,
	seed: number,
	planned: PlannedRun,
	{ record, watch, story }: ObserveOptions,
): Promise<ObservedRun> {
	const sequence = checkedRun(serviceTables, setup, seed, planned, {
		story,
		hasKnownFaults: setup.isWorkload === true,
	});
	const start = sequence.next();
	assert(start.done !== true, "a checked run yields one run");
	const { plan, observers } = start.value;
	const summariser = new RunSummariser(serviceTables, plan);
	const sources = new EventSources(plan, setup.limits.eventsMax);
	const watchers = watch === undefined ? [] : [watch({ plan, seed })];
	const recording = await record?.({ plan, seed, observers: watchers });
	const { plan: recordedPlan, abortedUs = null, interference = null } = recording ?? {};
	const observedOf = (checked: CheckedRun | null): ObservedRun => {
		const summary = summariser.summary(checked?.verdicts ?? []);
		return {
			setup,
			seed,
			faults: planned.faults(),
			checked: checked && { ...checked, summary },
			summary,
			...(checked === null && { sources: sources.largest() }),
			recordedPlan,
		};
	};
	if (abortedUs !== null) return { ...observedOf(null), abortedUs };
	const runEnd = await runHeadless({
		...start.value,
		plan: recordedPlan ?? plan,
		observers: [...observers, summariser, sources, ...(recording === undefined ? watchers : [])],
	});
	const end = sequence.next(runEnd);
	assert(end.done === true, "a checked run yields one run");
	if (interference === null) return observedOf(end.value);
	const checked = end.value && { ...end.value, verdicts: verdictsDespite(interference, end.value.verdicts, plan) };
	return { ...observedOf(checked), interference };
}

function firstRunOfSeed(setup: SearchSetup, seed: number): PlannedRun {
	const [planned] = runsOfSeed({ ...setup.space, plan: setup.plan }, seed);
	return planned ?? replayOf([]);
}

interface RepeatOptions extends Pick<RunHooks, "watch"> {
	/** Whether to repeat a run with too many events too. */
	readonly includesOverLimit: boolean;
}

export function toTestOutcome({ result, reported }: SearchOutcome): TestOutcome {
	if (reported === null) return { result, run: null };
	const { run: checked, ...run } = reported;
	return { result, run: { ...run, checked, summary: required(checked.summary, "the summary of a test's run") } };
}

/** Repeats the reported run only to watch it, or if it has too many events, of which the pool keeps nothing. */
export async function observeResult(
	setup: SearchSetup,
	{ result, run }: TestOutcome,
	{ includesOverLimit, watch }: RepeatOptions,
): Promise<TestOutcome> {
	if (run !== null && watch !== undefined)
		await observe(run.setup, run.seed, replayOf(run.faults), { watch, story: run.story });
	const { status, seed } = testVerdict(result, setup.spec);
	if (status !== "overLimit" || seed === null || !includesOverLimit) return { result, run };
	return { result, run: await observe(setup, seed, firstRunOfSeed(setup, seed), { watch }) };
}

/** What only a rerun shows of a failure. */
interface ProbedFailure {
	readonly waits: readonly WaitNote[];
	readonly restarts: readonly string[];
	readonly states: readonly string[];
}

function readShownStates(kernel: Kernel): readonly ShownState[] {
	return programNodesOf(kernel.plan).map((node) => {
		const services = kernel.inspectNode(node)?.services;
		return { node, state: services === undefined ? null : ((services[programService] ?? {}) as PlainValue) };
	});
}

/** Where the programs wait, what they read from their disks after a restart, and what they show at the violation. */
export async function probeFailure({ result, run }: TestOutcome): Promise<ProbedFailure> {
	const verdict = run?.checked?.verdicts.find(({ id }) => id === result.failure?.check);
	if (run?.checked == null || verdict === undefined) return { waits: [], restarts: [], states: [] };
	const start = checkedRun(serviceTables, run.setup, run.seed, replayOf(run.faults), { story: run.story }).next();
	assert(start.done !== true, "a checked run yields one run");
	const failed = { ...start.value, endUs: run.checked.untilUs };
	const waits = await findWaits(failed, citationsOfDelay(verdict));
	let states: readonly ShownState[] = [];
	const restarts = await findRestarts(failed, locateViolation(verdict)?.atUs ?? null, (kernel) => {
		states = readShownStates(kernel);
	});
	return { waits, restarts: restarts.map(({ text }) => text), states: describeStates(states, failed.plan) };
}

/** Leaves out the undecided invariants that the lab does not check. */
export function relevantVerdicts({ checks }: SearchSetup, { verdicts }: CheckedRun): CheckedRun["verdicts"] {
	return verdicts.filter(
		({ id, result }) => result !== "undecided" || checks.some((check) => check.id === id && !check.isAdded),
	);
}

function seedResultOf(setup: SearchSetup, { checked, sources = [] }: ObservedRun, applied: AppliedFaults): SeedResult {
	if (checked === null) return overEventLimit(setup, sources);
	const undecided = relevantVerdicts(setup, checked).filter(({ result }) => result === "undecided");
	const undecidedRuns = undecided.length > 0 && failedVerdicts(checked).length === 0 ? 1 : 0;
	return {
		status: "finished",
		runs: 1,
		faults: sumByKind(applied.counts),
		undecidedRuns,
		undecided: undecided.map(({ id }) => id),
		undecidedReasons: undecided.map(({ reason }) => reason),
		failure: null,
	};
}

/**
 * Runs each seed exactly once and does not shrink: for real processes, which cannot repeat a run, and for a single run
 * of a workload.
 */
export async function testInTurn(setup: SearchSetup, hooks: RunHooks = {}): Promise<TestOutcome> {
	const { spec, checks } = setup;
	let tried = nothingTried;
	let previous: ObservedRun | null = null;
	for (let seed = spec.firstSeed; ; seed++) {
		const planned = firstRunOfSeed(setup, seed);
		const applied = new AppliedFaults(setup.plan);
		const run = await observe(setup, seed, applied.watching(planned), hooks);
		if (run.abortedUs !== undefined)
			return {
				result: { ...resultOf(setup, tried, null), status: "cancelled" },
				run: run.abortedUs > 0 ? run : previous,
			};
		previous = run;
		tried = addSeed(tried, seedResultOf(setup, run, applied), seed, spec);
		const check = checks.find((watched) => violationIn(run.checked, watched) !== undefined);
		const finding =
			check &&
			describeFailure(serviceTables, setup, { seed, check, faults: run.faults, run: run.checked ?? undefined });
		if (finding !== undefined || run.checked === null || run.interference !== undefined || tried.seeds === spec.seeds)
			return { result: resultOf(setup, tried, finding?.failure ?? null), run };
	}
}

/**
 * A run with too many events is saved up to its limit, and an aborted one as unfinished.
 * @throws QuorateError `session-exists`, `disk-full`
 */
export function saveRun(
	{ result, run }: TestOutcome & { readonly run: ObservedRun },
	target: SaveTarget,
): Promise<void> {
	const { setup, seed, faults } = run;
	const spec = run.checked === null ? { ...setup.spec, untilUs: Math.max(1, run.summary.lastUs) } : setup.spec;
	const saved = result.failure ?? {
		seed,
		commands: faults.map(scheduledFaultLine),
		check: "",
		isAddedInvariant: false,
	};
	return saveFailure({ ...setup, spec }, saved, { ...target, stopUs: run.abortedUs }, run.recordedPlan);
}
