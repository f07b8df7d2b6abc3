/** Handles the window's calls for sweeps. */

import { type batchCalls, sweepPageRowsMax } from "../../../contract/batch-calls.ts";
import type { SweepSetup } from "../../../engine/sweep/sweep-setup.ts";
import { wholeBatch } from "../../../shared/batch/part.ts";
import { combinationAt, differsOnlyInSeeds, runAt, runCount } from "../../../shared/batch/sweep-spec.ts";
import { requireSweepFitsWindow } from "../../../shared/batch/window-limits.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { earlierSweepsMax, type SweepState } from "../../batch/saved-batch.ts";
import { SavedRuns } from "../../batch/saved-runs.ts";
import { runSweep, validateSweep } from "../../batch/sweep.ts";
import { writeSweepCsv } from "../../batch/sweep-table.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import { toRunView } from "../runs/run-entry.ts";
import type { Runs } from "../runs/runs.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { toBatchLines } from "./batch-lab.ts";
import { type Batch, BatchList, type BatchListDependencies, type BatchWork } from "./batch-list.ts";

export interface BatchDependencies extends BatchListDependencies {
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

/** @throws QuorateError `usage` unless all runs are done */
export async function exportSweep(
	{ setup, state }: Batch<SweepSetup, SweepState>,
	files: FileTransfers,
): Promise<{ readonly ticket: string }> {
	if (state.rows.length < runCount(setup.layout.grid))
		throw new QuorateError("usage", "This sweep has not finished", { advice: "Continue it first." });
	const path = files.newPath();
	await writeSweepCsv(path, setup.layout, state.rows);
	const { ticket } = files.addDownload({ path, name: `${setup.lab.fileName} sweep.csv`, mediaType: "text/csv" });
	return { ticket };
}

export function sweepHandlers({
	runs,
	files,
	reader,
	fileReader,
	...dependencies
}: BatchDependencies): CallHandlers<keyof typeof batchCalls & `sweeps.${string}`> {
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
		"sweeps.export": ({ batch }) => exportSweep(sweeps.get(batch), files),
	};
}
