/** Searches a lab for a failure on a pool, and shrinks it. Shared by the command line and the window. Thread: main. */
import { shrinkFaults } from "../../core/fault-search/shrink.ts";
import { indexInBatch, type Part, partSize, wholeBatch } from "../../shared/batch/part.ts";
import { addSeed, nothingTried } from "../../shared/batch/search-tally.ts";
import { assert, QuorateError } from "../../shared/errors.ts";
import type { Fault } from "../../shared/search/fault-kinds.ts";
import {
	endsSearch,
	isTest,
	type SearchFailure,
	type SearchProgress,
	type SearchResult,
	type SearchTried,
	type SeedResult,
} from "../../shared/search/search-spec.ts";
import type { BatchPool } from "./batch-pool.ts";
import { runBatch } from "./runner.ts";
import { type Candidate, describeFailure } from "./search-failure.ts";
import { type CheckedRun, failedVerdicts } from "./search-job.ts";
import type { SearchSetup } from "./search-setup.ts";

/** Lets a search continue. */
export interface SeedStore {
	/** The results of the first seeds, in order. */
	readonly saved: Iterable<SeedResult>;
	/** Receives the following ones, in order. */
	append?(result: SeedResult): void;
}

export interface SearchOptions {
	readonly pool: Pick<BatchPool, "threads" | "run">;
	/** Close the pool too, to end the current runs at once. */
	readonly signal?: AbortSignal | undefined;
	onProgress?(progress: SearchProgress): void;
	/** Not called if a check fails without any fault. */
	openStore?(): SeedStore;
	/** Tries only these seeds, and does not shrink. */
	readonly part?: Part | null;
}

interface Replayed {
	/** Of the first list that fails; -1 if none does. */
	readonly index: number;
	/** The last run; null if it went over a limit. */
	readonly run: CheckedRun | null;
}

/** @returns null if cancelled */
async function replayUntilFailure(
	search: SearchSetup,
	seed: number,
	lists: readonly (readonly Fault[])[],
	options: SearchOptions,
): Promise<Replayed | null> {
	const { pool, signal } = options;
	let run: CheckedRun | null = null;
	const { status, delivered } = await runBatch<CheckedRun | null>({
		count: lists.length,
		threads: pool.threads,
		signal,
		// The runs after the first failing one are wasted.
		chunkSizeMax: 1,
		runChunk: ([index = 0]) =>
			pool.run("searchReplays", { setup: { search, seed, candidates: lists.slice(index, index + 1) }, indices: [0] }),
		overLimit: () => null,
		isLast: (result) => failedVerdicts(result).length > 0,
		onResult(result) {
			run = result;
		},
	});
	return status === "cancelled" ? null : { index: status === "stopped" ? delivered - 1 : -1, run };
}

/** @returns null if cancelled */
async function shrinkFailure(
	setup: SearchSetup,
	found: Candidate,
	options: SearchOptions,
): Promise<SearchFailure | null> {
	const search = { ...setup, checks: [found.check] };
	const total = found.faults.length;
	options.onProgress?.({ phase: "shrinking", done: 0, total });
	const shrinking = shrinkFaults(found.faults, isTest(setup.spec) ? setup.space.healUs : undefined);
	let step = shrinking.next();
	while (step.done !== true) {
		const replayed = await replayUntilFailure(search, found.seed, step.value, options);
		if (replayed === null) return null;
		const smaller = step.value[replayed.index];
		if (smaller !== undefined) options.onProgress?.({ phase: "shrinking", done: total - smaller.length, total });
		step = shrinking.next(replayed.index);
	}
	const last = await replayUntilFailure(search, found.seed, [step.value], options);
	return last === null ? null : describeFailure({ ...found, faults: step.value }, last.run, total);
}

interface SeedsOutcome {
	readonly tried: SearchTried;
	readonly found: Candidate | null;
	readonly isCancelled: boolean;
}

/** Ends at the lowest seed that fails. */
async function trySeeds(
	setup: SearchSetup,
	{ pool, signal, onProgress, openStore, part: givenPart }: SearchOptions,
): Promise<SeedsOutcome> {
	const part = givenPart ?? wholeBatch;
	let outcome: SeedsOutcome = { tried: nothingTried, found: null, isCancelled: false };
	const add = (result: SeedResult): void => {
		const seed = setup.spec.firstSeed + indexInBatch(outcome.tried.seeds, part);
		outcome = { ...outcome, tried: addSeed(outcome.tried, result, seed) };
		if (result.status !== "finished" || result.failure === null) return;
		const { check: id, faults } = result.failure;
		const check = setup.checks.find((candidate) => candidate.id === id);
		if (check === undefined)
			throw new QuorateError("usage", `The saved result of seed ${seed} is damaged: this search has no check "${id}"`);
		outcome = { ...outcome, found: { seed, check, faults } };
	};
	const store = openStore?.();
	let hasEnded = false;
	for (const result of store?.saved ?? []) {
		if (!hasEnded) add(result);
		hasEnded ||= endsSearch(setup.spec, result);
	}
	if (hasEnded) return outcome;
	const { status } = await runBatch<SeedResult>({
		count: partSize(setup.spec.seeds, part),
		resumeAt: outcome.tried.seeds,
		threads: pool.threads,
		signal,
		runChunk: (positions) =>
			pool.run("searchSeeds", { setup, indices: positions.map((position) => indexInBatch(position, part)) }),
		overLimit: ({ message }) => ({ status: "overLimit", reason: message }),
		isLast: (result) => endsSearch(setup.spec, result),
		onResult(result) {
			store?.append?.(result);
			add(result);
		},
		onProgress: (done, total) => onProgress?.({ phase: "searching", done, total }),
	});
	return { ...outcome, isCancelled: status === "cancelled" };
}

/**
 * First runs the first seed without faults. If a check of the lab or a selected one fails there, that is the result.
 * The result does not depend on the number of threads.
 */
export async function findFailure(prepared: SearchSetup, options: SearchOptions): Promise<SearchResult> {
	const { spec, space } = prepared;
	const seed = spec.firstSeed;
	const baseline = await replayUntilFailure(prepared, seed, [[]], options);
	const failedIds = failedVerdicts(baseline?.run ?? null).map(({ id }) => id);
	const mayLeaveOut = spec.checks.length === 0 && !isTest(spec);
	const alreadyViolated = prepared.checks
		.filter(({ id, isAdded }) => isAdded && mayLeaveOut && failedIds.includes(id))
		.map(({ id }) => id);
	const setup = { ...prepared, checks: prepared.checks.filter(({ id }) => !alreadyViolated.includes(id)) };
	const checks = setup.checks.map(({ id }) => id);
	const empty = {
		failure: null,
		checks,
		alreadyViolated,
		kinds: [...space.kinds],
		nodes: [...space.nodes],
		tried: nothingTried,
	};
	if (baseline === null) return { ...empty, status: "cancelled" };
	const check = setup.checks.find(({ id }) => failedIds.includes(id));
	if (check !== undefined)
		return { ...empty, status: "found", failure: describeFailure({ seed, check, faults: [] }, baseline.run, 0) };
	assert(checks.length > 0, "the check for program errors is never left out");

	const { tried, found, isCancelled } = await trySeeds(setup, options);
	if (found === null) return { ...empty, tried, status: isCancelled ? "cancelled" : "notFound" };
	if ((options.part ?? null) !== null) return { ...empty, tried, status: "partFailed" };
	const failure = await shrinkFailure(setup, found, options);
	return { ...empty, tried, failure, status: failure === null ? "cancelled" : "found" };
}
