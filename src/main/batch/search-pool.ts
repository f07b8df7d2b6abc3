/** Gives the seeds and trials of a search to a pool, and starts work early on threads that would wait. Thread: main. */

import type { SearchSetup } from "../../engine/search/search-setup.ts";
import type { CheckedRun, Trial, TriedSeed } from "../../engine/search/seed-search.ts";
import type { TrialRequest } from "../../engine/shrink/trials.ts";
import type { BatchPool } from "./batch-pool.ts";
import { type CancelFlag, cancelFlagOf } from "./cancel-flag.ts";
import { runBatch } from "./runner.ts";
import type { JobSetup } from "./search-job.ts";

export interface PoolOptions {
	readonly pool: Pick<BatchPool, "threads" | "run">;
	/** Close the pool too, to end a node that hangs. */
	readonly signal?: AbortSignal | undefined;
}

/** Leaves out what threads do not need. They compile the plan once, instead of receiving it with each chunk. */
function toJob(setup: SearchSetup): JobSetup {
	const { plan: _plan, withoutFaultsOnly: _ids, warnings: _warnings, shorten: _shorten, ...job } = setup;
	return job;
}

/** @returns the results of a non-empty prefix of `indices` */
export function runSeeds(
	setup: SearchSetup,
	indices: readonly number[],
	{ pool, signal }: PoolOptions & { readonly signal: AbortSignal },
): Promise<readonly TriedSeed[]> {
	return pool.run("searchSeeds", { setup: { search: toJob(setup), cancelFlag: cancelFlagOf(signal) }, indices });
}

/**
 * @param execute gives one trial to the pool
 * @returns null if cancelled
 */
export async function runUntilWanted<Job, Run>(
	{ trials, isWanted }: TrialRequest<Job, Run>,
	{ pool, signal }: PoolOptions,
	execute: (trial: Job, cancelFlag: CancelFlag) => Promise<readonly (Run | null)[]>,
): Promise<readonly (Run | null)[] | null> {
	const runs: (Run | null)[] = [];
	const { status } = await runBatch<Run | null>({
		count: trials.length,
		threads: pool.threads,
		signal,
		// The runs after the first wanted one are wasted.
		chunkSizeMax: 1,
		runChunk: ([index = 0], unneeded) => execute(trials[index] as Job, cancelFlagOf(unneeded)),
		overLimit: () => null,
		isLast: isWanted,
		onResult: (run) => void runs.push(run),
	});
	return status === "cancelled" ? null : runs;
}

/** @returns null if cancelled */
export function runTrials(
	setup: SearchSetup,
	request: TrialRequest<Trial, CheckedRun>,
	options: PoolOptions,
): Promise<readonly (CheckedRun | null)[] | null> {
	const search = toJob(setup);
	return runUntilWanted(request, options, (trial, cancelFlag) =>
		options.pool.run("searchTrials", { setup: { search, trial, cancelFlag }, indices: [0] }),
	);
}

/**
 * Work that starts before it is known to be needed. It must be a function of its key, so that taking it over gives the
 * same result as starting it then.
 */
export class SpeculativeWork<Key, Result> {
	readonly #work: (key: Key, signal: AbortSignal) => Promise<Result>;
	readonly #untaken = new Map<Key, { readonly result: Promise<Result>; readonly controller: AbortController }>();
	readonly #settled: Promise<unknown>[] = [];

	constructor(work: (key: Key, signal: AbortSignal) => Promise<Result>) {
		this.#work = work;
	}

	start(key: Key): void {
		const controller = new AbortController();
		const result = this.#work(key, controller.signal);
		this.#untaken.set(key, { result, controller });
		// An error counts only if the work is taken.
		this.#settled.push(Promise.allSettled([result]));
	}

	/** From now on, the signal cancels the work. @returns null if it was not started, or was taken or cancelled */
	take(key: Key, signal: AbortSignal | undefined): Promise<Result> | null {
		const started = this.#untaken.get(key);
		if (started === undefined || signal?.aborted === true) return null;
		this.#untaken.delete(key);
		signal?.addEventListener("abort", () => started.controller.abort(), { once: true });
		return started.result;
	}

	/** Cancels all work that was not taken. Resolves when no work is left on the pool. */
	async cancel(): Promise<void> {
		for (const { controller } of this.#untaken.values()) controller.abort();
		this.#untaken.clear();
		await Promise.all(this.#settled);
	}
}
