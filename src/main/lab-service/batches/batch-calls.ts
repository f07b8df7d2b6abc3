/**
 * Handles the window's calls for sweeps, searches and tests. Labs are compiled on a reader thread, and run on a batch
 * pool.
 */

import { wholeBatch } from "../../../application/batch/part.ts";
import { combinationAt, differsOnlyInSeeds, runAt, runCount } from "../../../application/batch/sweep-spec.ts";
import { testSpec } from "../../../application/batch/test-spec.ts";
import { requireSearchFitsWindow, requireSweepFitsWindow } from "../../../application/batch/window-limits.ts";
import { batchCalls, type SearchView, sweepPageRowsMax } from "../../../application/contract/batch-calls.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import type { SearchSetup } from "../../../engine/search/search-setup.ts";
import type { SweepSetup } from "../../../engine/sweep/sweep-setup.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { earlierSweepsMax, type SearchState, type SweepState } from "../../batch/saved-batch.ts";
import { SavedRuns } from "../../batch/saved-runs.ts";
import { findFailure } from "../../batch/search.ts";
import { failureOverrides } from "../../batch/search-session.ts";
import { runSweep, validateSweep } from "../../batch/sweep.ts";
import { writeSweepCsv } from "../../batch/sweep-table.ts";
import { remove } from "../../files/held-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Connection, Owner } from "../connection/connection.ts";
import { toRunView } from "../runs/run-entry.ts";
import type { Runs } from "../runs/runs.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { BatchFiles, batchFolderOf } from "./batch-files.ts";
import { labOf, toBatchLines } from "./batch-lab.ts";
import { type Batch, BatchList, type BatchListDependencies, type BatchWork } from "./batch-list.ts";

type BatchCall = keyof typeof batchCalls;

interface BatchDependencies extends BatchListDependencies {
	readonly runs: Runs;
	readonly files: FileTransfers;
	readonly reader: ReaderClient;
	readonly fileReader: ReaderClient;
}

/** The rows of the sweeps that differ from this one only in the number of seeds, the longest first. */
function findEarlierSweeps(
	{ spec }: SweepSetup,
	others: readonly Batch<SweepSetup, SweepState>[],
): SweepState["earlier"] {
	const sweeps = others
		.filter(({ setup }) => differsOnlyInSeeds(setup.spec, spec))
		.flatMap(({ setup, state }) => [{ seeds: setup.spec.seeds, rows: state.rows }, ...state.earlier])
		.toSorted((a, b) => b.rows.length - a.rows.length);
	return sweeps
		.filter(({ seeds }, position) => sweeps.findIndex((sweep) => sweep.seeds === seeds) === position)
		.slice(0, earlierSweepsMax);
}

const sweepWork = (fileReader: ReaderClient): BatchWork<SweepSetup, SweepState> => ({
	kind: "sweep",
	async prepare(lab, spec) {
		const setup = await fileReader.query("prepareSweep", { lab, spec });
		requireSweepFitsWindow(setup.layout.grid);
		// A run that is opened from the sweep needs the guide.
		return { ...setup, lab: { ...lab, text: setup.lab.text } };
	},
	initialState: (setup, others) => ({ rows: [], warnings: [], earlier: findEarlierSweeps(setup, others) }),
	async run(setup, state, { pool, signal, onProgress }) {
		const { rows } = state;
		state.warnings = await validateSweep(setup, { pool, signal });
		const sources = state.earlier.map((sweep) => ({ ...sweep, ...wholeBatch, rowCount: sweep.rows.length }));
		const { status } = await runSweep(setup, {
			pool,
			signal,
			earlier: new SavedRuns(setup.spec.seeds, sources),
			resumeAt: rows.length,
			onRow: (row) => rows.push(row),
			onProgress: (_, total) => onProgress(rows.length, total),
		});
		if (status === "complete") state.earlier = [];
	},
});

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

function sweepHandlers({
	runs,
	files,
	reader,
	fileReader,
	...dependencies
}: BatchDependencies): CallHandlers<BatchCall & `sweeps.${string}`> {
	const sweeps = new BatchList(dependencies, sweepWork(fileReader));
	return {
		"sweeps.givenCommands": async ({ runId }) => {
			const { commands } = await reader.query("log.commands", { location: await runs.locateLog(runId), request: {} });
			return { lines: toBatchLines(runs.get(runId), commands) };
		},
		"sweeps.start": async ({ runId, spec }) => ({ batch: (await sweeps.start(runs.get(runId), spec)).id }),
		"sweeps.read": async ({ runId, known }) => {
			const latest = await sweeps.latestOf(runs.get(runId));
			if (latest === undefined) return { sweep: null, rows: [] };
			const { id, job, setup, state } = latest;
			const from = known?.batch === id ? known.rowCount : 0;
			return {
				sweep: {
					batch: id,
					job,
					spec: setup.spec,
					layout: setup.layout,
					warnings: state.warnings,
					rowCount: state.rows.length,
				},
				rows: state.rows.slice(from, from + sweepPageRowsMax),
			};
		},
		"sweeps.open": async ({ batch, index, speed }) => {
			const { lab, spec, layout } = sweeps.get(batch).setup;
			if (index >= runCount(layout.grid)) throw new QuorateError("usage", `This sweep has no run ${index + 1}`);
			const { combination, seed } = runAt(layout.grid, index);
			const overrides = {
				variant: spec.variant,
				parameters: combinationAt(layout.grid, combination),
				untilUs: spec.untilUs ?? undefined,
				story: spec.story,
				exploreRaces: spec.exploreRaces || undefined,
			};
			return {
				run: toRunView(await runs.reproduce({ lab, overrides, seed, speed, pauseAtUs: null }, dependencies.owner)),
			};
		},
		"sweeps.export": async ({ batch }) => {
			const { setup, state } = sweeps.get(batch);
			if (state.rows.length < runCount(setup.layout.grid))
				throw new QuorateError("usage", "This sweep has not finished", { advice: "Continue it first." });
			const path = files.newPath();
			await writeSweepCsv(path, setup.layout, state.rows);
			return {
				ticket: files.addDownload({ path, name: `${setup.lab.fileName} sweep.csv`, mediaType: "text/csv" }).ticket,
			};
		},
	};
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
		const handlers = { ...sweepHandlers(dependencies), ...searchHandlers(dependencies), ...testHandlers(dependencies) };
		this.#byOwner.set(owner, handlers);
		return handlers;
	}
}
