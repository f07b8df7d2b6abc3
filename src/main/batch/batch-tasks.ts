/** The tasks that `BatchPool` threads run. Each result depends only on the task's setup and the job's index. */
import { type TaskDeclarations, type TaskNeeds, withoutFiles } from "../threads/task-needs.ts";
import { runTrial, searchSeed } from "./search-job.ts";
import { combinationWarnings, sweepRun } from "./sweep-job.ts";
import { observeRun } from "./why/why-job.ts";

/**
 * Long enough to hide the round trip to the main thread, and short enough for smooth progress and an even load at the
 * end.
 */
const chunkMs = 100;

/**
 * Makes a task that runs jobs until its time is used up, and returns the results of that non-empty prefix of `indices`.
 */
function chunked<Setup, Result>(
	job: (setup: Setup, index: number) => Result | Promise<Result>,
): (chunk: { readonly setup: Setup; readonly indices: readonly number[] }) => Promise<readonly Result[]> {
	return async ({ setup, indices }) => {
		const endMs = performance.now() + chunkMs;
		const results: Result[] = [];
		for (const index of indices) {
			results.push(await job(setup, index));
			if (performance.now() >= endMs) break;
		}
		return results;
	};
}

export const batchTasks = {
	combinationWarnings: chunked(combinationWarnings),
	observeRuns: chunked(observeRun),
	searchTrials: chunked(runTrial),
	searchSeeds: chunked(searchSeed),
	sweepRuns: chunked(sweepRun),
} as const;

export type BatchTasks = typeof batchTasks;

function cancellableWithoutFiles({ setup }: { readonly setup: { readonly cancelFlag: Int32Array } }): TaskNeeds {
	return { needsFiles: false, cancelFlag: setup.cancelFlag };
}

export const batchTaskNeeds: TaskDeclarations<BatchTasks> = {
	combinationWarnings: withoutFiles,
	observeRuns: cancellableWithoutFiles,
	searchTrials: cancellableWithoutFiles,
	searchSeeds: cancellableWithoutFiles,
	sweepRuns: withoutFiles,
};
