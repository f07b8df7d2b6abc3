/** Executes one whole run without pacing or recording. Its digest equals that of `quorate run`. */

import type { Executor } from "../../core/executor.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { EngineContext } from "../context.ts";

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
export const windowsPerSlice = 64;

/** Null if the run has more than `eventsMax` events. */
export type RunEnd = { readonly digest: string; readonly events: number } | null;

/** Runs to `plan.untilUs`, and closes the executor. */
export function runOn(
	{ sha256 }: EngineContext,
	executor: Executor,
	{ plan, seed, commands = [], observers, limits, drive }: HeadlessRun,
): RunEnd {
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

export function inlineExecutor({ services, sandbox }: EngineContext): Executor {
	return new InlineExecutor(services.registry, { sandbox });
}

/** Runs to `plan.untilUs` on the calling thread, where nothing stops a service with `needsOwnThread` that hangs. */
export function runInline(context: EngineContext, run: HeadlessRun): RunEnd {
	return runOn(context, inlineExecutor(context), run);
}

/** Work that yields each run that it needs, so that it can be executed with or without node threads. */
export type RunSequence<Result> = Generator<HeadlessRun, Result, RunEnd>;

export function executeInline<Result>(context: EngineContext, sequence: RunSequence<Result>): Result {
	let step = sequence.next();
	while (step.done !== true) step = sequence.next(runInline(context, step.value));
	return step.value;
}
