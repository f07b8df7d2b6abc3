/**
 * Handles the window's calls for searches and tests, and collects those of all batches. Labs are compiled on a reader
 * thread, and run on a batch pool.
 */

import { batchCalls, type SearchView } from "../../../contract/batch-calls.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import type { SearchSetup } from "../../../engine/search/search-setup.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { requireSearchFitsWindow } from "../../../shared/batch/window-limits.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { SearchState } from "../../batch/saved-batch.ts";
import { findFailure } from "../../batch/search.ts";
import { failureOverrides } from "../../batch/search-session.ts";
import { remove } from "../../files/held-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Connection, Owner } from "../connection/connection.ts";
import { toRunView } from "../runs/run-entry.ts";
import { BatchFiles, batchFolderOf } from "./batch-files.ts";
import { labOf } from "./batch-lab.ts";
import { type Batch, BatchList, type BatchWork } from "./batch-list.ts";

import { measurementHandlers } from "./measurement-calls.ts";
import { type BatchDependencies, sweepHandlers } from "./sweep-calls.ts";

type BatchCall = keyof typeof batchCalls;

const searchWork = (fileReader: ReaderClient): BatchWork<SearchSetup, SearchState> => ({
	kind: "search",
	prepare(lab, spec) {
		requireSearchFitsWindow(spec.seeds);
		return fileReader.query("prepareSearch", { lab, spec });
	},
	initialState: ({ spec }) => ({
		seeds: [],
		progress: { phase: "searching", done: 0, total: spec.seeds },
		result: null,
	}),
	async run(setup, state, { pool, signal, onProgress }) {
		const result = await findFailure(setup, {
			pool,
			signal,
			openStore: () => ({ saved: [...state.seeds], append: (seed) => state.seeds.push(seed) }),
			onFailure(outcome) {
				state.result = outcome.result;
			},
			onProgress(progress) {
				state.progress = progress;
				onProgress(progress.done, progress.total);
			},
		});
		if (result.status !== "cancelled") state.result = result;
	},
});

function toSearchView({ id, job, setup, state }: Batch<SearchSetup, SearchState>): SearchView {
	return { batch: id, job, spec: setup.spec, warnings: setup.warnings, progress: state.progress, result: state.result };
}

function searchHandlers({
	runs,
	fileReader,
	...dependencies
}: BatchDependencies): CallHandlers<BatchCall & `searches.${string}`> {
	const searches = new BatchList(dependencies, searchWork(fileReader));
	return {
		"searches.preview": async ({ runId, spec }) => {
			const { checks, space } = await fileReader.query("prepareSearch", { lab: labOf(runs.get(runId)), spec });
			return { checks: checks.map(({ id, shows }) => ({ id, shows })), kinds: space.kinds };
		},
		"searches.start": async ({ runId, spec }) => ({ batch: (await searches.start(runs.get(runId), spec)).id }),
		"searches.read": async ({ runId }) => {
			const latest = await searches.latestOf(runs.get(runId));
			return { search: latest === undefined ? null : toSearchView(latest) };
		},
		"searches.open": async ({ batch, speed }) => {
			const { setup, state } = searches.get(batch);
			const failure = state.result?.failure;
			if (failure == null) throw new QuorateError("usage", "This search has found no failure");
			// A run that is paused at a time has not yet executed the events of that time.
			const pauseAtUs = failure.atUs + 1;
			return {
				run: toRunView(
					await runs.reproduce(
						{
							lab: setup.lab,
							overrides: failureOverrides(setup.spec, failure),
							seed: failure.seed,
							speed,
							pauseAtUs,
						},
						dependencies.owner,
					),
				),
			};
		},
	};
}

const unnamedLab = (text: string): LabText => ({ text, fileName: "lab", guide: "" });

/** Every edit makes a new lab text, so saved tests would displace the user's saved sweeps and searches. */
function testHandlers({
	runs,
	fileReader,
	...dependencies
}: BatchDependencies): CallHandlers<BatchCall & `tests.${string}`> {
	const tests = new BatchList({ ...dependencies, saved: null }, { ...searchWork(fileReader), kind: "test" });
	return {
		"tests.start": async ({ runId, spec }) => ({ test: toSearchView(await tests.start(runs.get(runId), spec)) }),
		"tests.startAnother": async ({ batch, spec }) => ({ test: toSearchView(await tests.startAnother(batch, spec)) }),
		"tests.startDesign": async ({ task, design }) => {
			const lab = await fileReader.query("designLab", { task: unnamedLab(task), design });
			return { test: toSearchView(await tests.startLab(lab, testSpec())) };
		},
		"tests.findRemedies": async ({ task, design, seed, commands }) => {
			const failedRun = { seed, commands, firstSeed: testSpec().firstSeed };
			const lab = await fileReader.query("designLab", { task: unnamedLab(task), design });
			return { remedies: await fileReader.query("designRemedies", { lab, failedRun }) };
		},
		"tests.open": async ({ labText, seed, atUs, speed }) => {
			const failure = { lab: unnamedLab(labText), overrides: {}, seed, speed, pauseAtUs: atUs + 1 };
			return { run: toRunView(await runs.reproduce(failure, dependencies.owner)) };
		},
		"tests.read": ({ batch }) => ({ test: toSearchView(tests.get(batch)) }),
	};
}

/** Each learner has their own batches, because these contain the commands and files of their runs. */
export class Batches {
	readonly #dependencies: Omit<BatchDependencies, "saved" | "owner">;
	readonly #libraryFolder: string;
	readonly #byOwner = new Map<Owner, CallHandlers<BatchCall>>();

	constructor(libraryFolder: string, dependencies: Omit<BatchDependencies, "saved" | "owner">) {
		this.#libraryFolder = libraryFolder;
		this.#dependencies = dependencies;
	}

	handlers(): CallHandlers<BatchCall> {
		const dispatch = (call: BatchCall) => (request: never, connection: Connection, signal: AbortSignal) =>
			this.#handlersOf(connection.owner)[call](request, connection, signal);
		const calls = Object.keys(batchCalls) as readonly BatchCall[];
		return Object.fromEntries(calls.map((call) => [call, dispatch(call)])) as unknown as CallHandlers<BatchCall>;
	}

	/** The learner's jobs must have ended. */
	async erase(owner: string): Promise<void> {
		this.#byOwner.delete(owner);
		await remove(batchFolderOf(this.#libraryFolder, owner), { recursive: true });
	}

	#handlersOf(owner: Owner): CallHandlers<BatchCall> {
		const known = this.#byOwner.get(owner);
		if (known !== undefined) return known;
		const saved = new BatchFiles(this.#libraryFolder, this.#dependencies.fileReader, owner);
		const dependencies = { ...this.#dependencies, owner, saved };
		const handlers = {
			...sweepHandlers(dependencies),
			...measurementHandlers(dependencies),
			...searchHandlers(dependencies),
			...testHandlers(dependencies),
		};
		this.#byOwner.set(owner, handlers);
		return handlers;
	}
}
