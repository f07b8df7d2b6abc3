/** Runs a sweep on a pool. Shared by the command line and the window. Thread: main. */

import type { SweepSetup } from "../../engine/sweep/sweep-setup.ts";
import { indexInBatch, type Part, partSize, wholeBatch } from "../../shared/batch/part.ts";
import type { SweepRow } from "../../shared/batch/sweep-row.ts";
import { combinationCount, runCount } from "../../shared/batch/sweep-spec.ts";
import { required } from "../../shared/errors.ts";
import type { BatchPool } from "./batch-pool.ts";
import { type Batch, type BatchOutcome, runBatch } from "./runner.ts";
import type { SavedRuns } from "./saved-runs.ts";

interface PoolOptions extends Pick<Batch<unknown>, "signal" | "onProgress"> {
	readonly pool: Pick<BatchPool, "threads" | "run">;
}

const warningsMax = 5;

/**
 * Compiles every combination, so that an invalid one is refused before the first run. Returns early if cancelled.
 * @returns the first few distinct warnings
 * @throws the error of the first invalid combination, as `prepareSweep` does
 */
export async function validateSweep(setup: SweepSetup, { pool, ...options }: PoolOptions): Promise<readonly string[]> {
	const warnings = new Set(setup.first.warnings);
	await runBatch({
		...options,
		count: combinationCount(setup.layout.grid),
		// `prepareSweep` has compiled the first. A sweep over seeds alone thus starts all its threads at once, with its
		// first runs.
		resumeAt: 1,
		threads: pool.threads,
		runChunk: (indices) => pool.run("combinationWarnings", { setup, indices }),
		// Its runs will exceed the limit too, and get rows that say so.
		overLimit: () => [],
		onResult(found) {
			for (const warning of found) if (warnings.size < warningsMax) warnings.add(warning);
		},
	});
	return [...warnings];
}

export interface SweepOptions extends PoolOptions, Pick<Batch<unknown>, "resumeAt"> {
	/** Progress, `resumeAt` and the outcome count only the runs of this part. */
	readonly part?: Part;
	/** Runs that are not executed again. `onRow` gets them like the others. */
	readonly earlier?: SavedRuns | undefined;
	/** Called in order. `index` is the run's index in the whole sweep. */
	onRow(row: SweepRow, index: number): void;
}

/** Call `validateSweep` first. */
export function runSweep(
	setup: SweepSetup,
	{ pool, part = wholeBatch, earlier, onRow, ...options }: SweepOptions,
): Promise<BatchOutcome> {
	// A null result stands for a saved row, which can be read only when its turn has come.
	return runBatch<SweepRow | null>({
		...options,
		count: partSize(runCount(setup.layout.grid), part),
		threads: pool.threads,
		async runChunk(positions) {
			const indices = positions.map((position) => indexInBatch(position, part));
			const missing = indices.filter((index) => earlier?.has(index) !== true);
			const rows = missing.length === 0 ? [] : await pool.run("sweepRuns", { setup, indices: missing });
			const firstUnfinished = missing[rows.length] ?? Number.POSITIVE_INFINITY;
			return indices.filter((index) => index < firstUnfinished).map((index) => rows[missing.indexOf(index)] ?? null);
		},
		overLimit: ({ message }) => ({ status: "overLimit", reason: message }),
		onResult(row, position) {
			const index = indexInBatch(position, part);
			onRow(row ?? required(earlier?.take(index), "a run that was left out is saved"), index);
		},
	});
}
