/** Executes the engine's runs on this thread, or with a thread for each node if a lab needs that. */

import type { HeadlessRun, RunEnd, RunSequence } from "../../engine/run/headless-run.ts";
import { runInline, runOn } from "../../engine/run/headless-run.ts";
import { engineContext } from "../run/engine-context.ts";
import { defaultTask } from "../run/options.ts";
import { ThreadsExecutor } from "../threads/nodes/threads-executor.ts";
import { nodeThreadFiles } from "../threads/thread-entry.ts";

/**
 * Runs to `plan.untilUs`. Labs whose programs may hang or exhaust memory get a thread for each node, so that only that
 * node stops.
 */
export async function runHeadless(run: HeadlessRun): Promise<RunEnd> {
	const { name, watchdogMs, heapMb } = defaultTask(run).executor;
	if (name !== "threads") return runInline(engineContext, run);
	const executor = new ThreadsExecutor({
		files: nodeThreadFiles(),
		handlerMsMax: run.limits.watchdogMs ?? watchdogMs,
		heapMbMax: heapMb,
	});
	try {
		return runOn(engineContext, executor, run);
	} finally {
		// Otherwise the threads of finished runs would pile up.
		await executor.closed;
	}
}

export async function executeHeadless<Result>(sequence: RunSequence<Result>): Promise<Result> {
	let step = sequence.next();
	while (step.done !== true) step = sequence.next(await runHeadless(step.value));
	return step.value;
}
