/** Searches a lab for a failure on a pool, and shrinks it. Shared by the command line and the window. Thread: main. */

import { parseFault } from "../../engine/faults/fault.ts";
import { explainFailure, shrinkingProgress } from "../../engine/search/search-cause.ts";
import { type Candidate, describeFailure, type Finding, type ReportedRun } from "../../engine/search/search-failure.ts";
import type { SearchSetup } from "../../engine/search/search-setup.ts";
import { addSeed, nothingTried } from "../../engine/search/search-tally.ts";
import { failedVerdicts, type TriedSeed } from "../../engine/search/seed-search.ts";
import type { Watched } from "../../engine/search/watched-checks.ts";
import { resultAfter, selectWatched } from "../../engine/search/watched-checks.ts";
import { serviceTables } from "../../os/registry.ts";
import { indexInBatch, type Part, partSize, wholeBatch } from "../../shared/batch/part.ts";
import { assert, QuorateError } from "../../shared/errors.ts";
import {
	endsSearch,
	isTest,
	type SearchProgress,
	type SearchResult,
	type SearchTried,
	type SeedResult,
} from "../../shared/search/search-spec.ts";
import { runBatch } from "./runner.ts";
import { Explanations } from "./search-explanations.ts";
import { type PoolOptions, runSeeds, runTrials, SpeculativeWork } from "./search-pool.ts";

/** Lets a search continue. */
export interface SeedStore {
	/** The results of the first seeds, in order. */
	readonly saved: Iterable<SeedResult>;
	/** Receives the following ones, in order. */
	append?(result: SeedResult): void;
}

export interface SearchOutcome {
	readonly result: SearchResult;
	/** The failing run, or else the last run of a test, if it has finished. */
	readonly reported: ReportedRun | null;
}

export interface SearchOptions extends PoolOptions {
	onProgress?(progress: SearchProgress): void;
	/** Gets the failure of a test before it is shrunk, if that takes further runs. Cancelling keeps this outcome. */
	onFailure?(outcome: SearchOutcome): void;
	/** Not called if a check fails without any fault. */
	openStore?(): SeedStore;
	/** Tries only these seeds, and does not shrink. */
	readonly part?: Part | null;
}

/** Keeps threads busy that would otherwise wait for a result. */
interface EarlyWork {
	/** The first seeds by position, beside the run without faults. They presume that no check fails there. */
	readonly seeds: SpeculativeWork<number, readonly TriedSeed[]>;
	readonly explanations: Explanations;
}

interface SeedsOutcome {
	readonly tried: SearchTried;
	readonly found: Candidate | null;
	readonly isCancelled: boolean;
	readonly reported?: TriedSeed["reported"];
}

/** Ends at the lowest seed that fails. */
async function trySeeds(
	{ setup, candidates }: Watched,
	early: EarlyWork,
	{ pool, signal, onProgress, openStore, part: givenPart }: SearchOptions,
): Promise<SeedsOutcome> {
	const part = givenPart ?? wholeBatch;
	let outcome: SeedsOutcome = { tried: nothingTried, found: null, isCancelled: false };
	const seedAt = (position: number): number => setup.spec.firstSeed + indexInBatch(position, part);
	const failureOf = (result: TriedSeed, seed: number): Candidate | null => {
		if (result.status !== "finished" || result.failure === null) return null;
		const { check: id, faults } = result.failure;
		// A journal of an earlier release can name a check that is now tested only without faults.
		const check = candidates.find((candidate) => candidate.id === id);
		if (check === undefined)
			throw new QuorateError("usage", `The saved result of seed ${seed} is damaged: this search has no check "${id}"`);
		return { seed, check, faults: faults.map((fault) => parseFault(fault, setup.plan)), run: result.reported?.run };
	};
	const add = (result: TriedSeed): void => {
		const seed = seedAt(outcome.tried.seeds);
		const tried = addSeed(outcome.tried, result, seed, setup.spec);
		outcome = { ...outcome, tried, found: failureOf(result, seed), reported: result.reported };
	};
	const runChunk = async (positions: readonly number[], unneeded: AbortSignal): Promise<readonly TriedSeed[]> => {
		const [first = 0] = positions;
		const indices = positions.map((position) => indexInBatch(position, part));
		const results = await (early.seeds.take(first, unneeded) ?? runSeeds(setup, indices, { pool, signal: unneeded }));
		const isAhead = first > outcome.tried.seeds && givenPart == null && !unneeded.aborted;
		for (const [offset, result] of isAhead ? results.entries() : []) {
			const found = failureOf(result, seedAt(positions[offset] as number));
			if (found !== null) early.explanations.speculate(found);
		}
		return results;
	};
	const store = openStore?.();
	let hasEnded = false;
	for (const result of store?.saved ?? []) {
		if (!hasEnded) add(result);
		hasEnded ||= endsSearch(setup.spec, result);
	}
	if (outcome.tried.seeds > 0) void early.seeds.cancel();
	if (hasEnded) return outcome;
	const { status } = await runBatch<TriedSeed>({
		count: partSize(setup.spec.seeds, part),
		resumeAt: outcome.tried.seeds,
		threads: pool.threads,
		signal,
		runChunk,
		overLimit: ({ message }) => ({ status: "overLimit", reason: message }),
		isLast: (result) => endsSearch(setup.spec, result),
		onResult(result) {
			const { reported: _reported, ...saved } = result;
			store?.append?.(saved);
			add(result);
		},
		// A failure is reported at once, while other threads still end later seeds.
		onProgress: (done, total) =>
			onProgress?.(
				outcome.found === null || givenPart != null
					? { phase: "searching", done, total }
					: shrinkingProgress(outcome.found),
			),
	});
	return { ...outcome, isCancelled: status === "cancelled" };
}

/**
 * Shrinks a failure. A test has failed whatever happens next, so it reports that first, and keeps it if it is cancelled.
 * @param explain resolves with null if cancelled
 */
export async function concludeFailure(
	{ setup, found, result }: { readonly setup: SearchSetup; readonly found: Candidate; readonly result: SearchResult },
	explain: () => Promise<Finding | null>,
	{ onFailure }: Pick<SearchOptions, "onFailure">,
): Promise<SearchOutcome> {
	const outcomeOf = (finding: Finding | null): SearchOutcome => ({
		result: { ...result, status: finding === null ? "cancelled" : "found", failure: finding?.failure ?? null },
		reported: finding?.reported ?? null,
	});
	const unshrunk = isTest(setup.spec) && found.run !== undefined ? describeFailure(serviceTables, setup, found) : null;
	if (unshrunk !== null && explainFailure(serviceTables, setup, found).next().done !== true)
		onFailure?.(outcomeOf(unshrunk));
	return outcomeOf((await explain()) ?? unshrunk);
}

async function search(prepared: SearchSetup, early: EarlyWork, options: SearchOptions): Promise<SearchOutcome> {
	const { spec, isWorkload = false } = prepared;
	const seed = spec.firstSeed;
	const part = options.part ?? null;
	// The run of a workload is long, and has periods without faults.
	const trials = isWorkload ? [] : [{ seed, faults: [] }];
	const running = runTrials(prepared, { trials, isWanted: () => true }, options);
	const earlySeedCount = Math.min(options.pool.threads - 1, partSize(spec.seeds, part ?? wholeBatch));
	for (let position = 0; position < earlySeedCount; position++) early.seeds.start(position);
	const baseline = await running;
	const run = baseline?.[0] ?? undefined;
	const failedIds = failedVerdicts(run ?? null).map(({ id }) => id);
	if (failedIds.length > 0) void early.seeds.cancel();
	const watched = selectWatched(prepared, failedIds);
	const { setup, candidates } = watched;
	if (baseline === null) return { result: resultAfter(watched, nothingTried, "cancelled"), reported: null };
	assert(setup.checks.length > 0, "the check for program errors is never left out");
	const check = candidates.find(({ id }) => failedIds.includes(id));
	const { tried, found, isCancelled, reported }: SeedsOutcome =
		check === undefined
			? await trySeeds(watched, early, options)
			: { tried: nothingTried, found: { seed, check, faults: [], run }, isCancelled: false };
	if (found === null)
		return {
			result: resultAfter(watched, tried, isCancelled ? "cancelled" : "notFound"),
			reported: reported === undefined ? null : { ...reported, setup },
		};
	if (check === undefined && part !== null)
		return { result: resultAfter(watched, tried, "partFailed"), reported: null };
	const failed = { setup: prepared, found, result: resultAfter(watched, tried, "found") };
	return concludeFailure(failed, () => early.explanations.finish(found, options.signal), options);
}

/**
 * First runs the first seed without faults. If a check of the lab or a selected one fails there, that is the result.
 * The outcome does not depend on the number of threads.
 */
export async function runSearch(prepared: SearchSetup, options: SearchOptions): Promise<SearchOutcome> {
	const { pool, part } = options;
	const { setup } = selectWatched(prepared, []);
	const early: EarlyWork = {
		seeds: new SpeculativeWork((position, signal) =>
			runSeeds(setup, [indexInBatch(position, part ?? wholeBatch)], { pool, signal }),
		),
		explanations: new Explanations(prepared, options),
	};
	try {
		return await search(prepared, early, options);
	} finally {
		await Promise.all([early.seeds.cancel(), early.explanations.cancel()]);
	}
}

export async function findFailure(prepared: SearchSetup, options: SearchOptions): Promise<SearchResult> {
	return (await runSearch(prepared, options)).result;
}
