/** Executes one whole run on a pool thread, without pacing or recording. Its digest equals that of `quorate run`. */
import type { Executor } from "../../core/executor.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { registry } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { sha256 } from "../files/hash.ts";
import { defaultTask } from "../run/options.ts";
import { ThreadsExecutor } from "../threads/nodes/threads-executor.ts";
import { nodeThreadFiles } from "../threads/thread-entry.ts";

export interface RunLimits {
	/** A count, so that the same runs exceed it on every computer. */
	readonly eventsMax: number;
	/**
	 * Real time after which a handler of a service with `needsOwnThread` counts as hung. Defaults to that of
	 * `quorate run`.
	 */
	readonly watchdogMs?: number | undefined;
}

export const runLimitsDefault: RunLimits = { eventsMax: 50_000_000 };

export interface HeadlessRun {
	readonly plan: Plan;
	readonly seed: number;
	readonly commands?: readonly RecordedCommand[];
	readonly observers: readonly EventObserver[];
	readonly limits: RunLimits;
	/** Returns a driver that advances the kernel, and gives it commands on the way. */
	readonly drive?: (kernel: Kernel) => Pick<Kernel, "advance">;
}

/** Windows between two checks of the event limit. */
const windowsPerSlice = 64;

/** Null if the run has more than `eventsMax` events. */
export type RunEnd = { readonly digest: string; readonly events: number } | null;

function runOn(executor: Executor, { plan, seed, commands = [], observers, limits, drive }: HeadlessRun): RunEnd {
	try {
		const kernel = new Kernel({ plan, seed, executor, commands, sha256 });
		const { log } = kernel;
		for (const observer of observers) log.observe(observer);
		const driver = drive?.(kernel) ?? kernel;
		while (
			log.eventCount <= limits.eventsMax &&
			driver.advance({ untilUs: plan.untilUs, windowsMax: windowsPerSlice }) !== "until"
		);
		return log.eventCount > limits.eventsMax ? null : { digest: log.digest(), events: log.eventCount };
	} finally {
		executor.close();
	}
}

/** Runs to `plan.untilUs` on the calling thread, where nothing stops a service with `needsOwnThread` that hangs. */
const runInline = (run: HeadlessRun): RunEnd => runOn(new InlineExecutor(registry), run);

/**
 * Runs to `plan.untilUs`. Labs whose programs may hang or exhaust memory get a thread for each node, so that only that
 * node stops.
 */
export async function runHeadless(run: HeadlessRun): Promise<RunEnd> {
	const { name, watchdogMs, heapMb } = defaultTask(run).executor;
	if (name !== "threads") return runInline(run);
	const executor = new ThreadsExecutor({
		files: nodeThreadFiles(),
		handlerMsMax: run.limits.watchdogMs ?? watchdogMs,
		heapMbMax: heapMb,
	});
	try {
		return runOn(executor, run);
	} finally {
		// Otherwise the threads of finished runs would pile up.
		await executor.closed;
	}
}

/** Work that yields each run that it needs, so that it can be executed with or without node threads. */
export type RunSequence<Result> = Generator<HeadlessRun, Result, RunEnd>;

export async function executeHeadless<Result>(sequence: RunSequence<Result>): Promise<Result> {
	let step = sequence.next();
	while (step.done !== true) step = sequence.next(await runHeadless(step.value));
	return step.value;
}

export function executeInline<Result>(sequence: RunSequence<Result>): Result {
	let step = sequence.next();
	while (step.done !== true) step = sequence.next(runInline(step.value));
	return step.value;
}
