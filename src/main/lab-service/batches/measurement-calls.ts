/** Handles the window's calls for Measure. A measurement is a sweep with a question, and has a list of its own. */

import type { batchCalls } from "../../../contract/batch-calls.ts";
import type { SweepSetup } from "../../../engine/sweep/sweep-setup.ts";
import { measuredCurve } from "../../../shared/batch/measured-curve.ts";
import { wholeBatch } from "../../../shared/batch/part.ts";
import type { SweepRow } from "../../../shared/batch/sweep-row.ts";
import { runCount } from "../../../shared/batch/sweep-spec.ts";
import { SweepSummary } from "../../../shared/batch/sweep-summary.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import type { SweepState } from "../../batch/saved-batch.ts";
import { SavedRuns } from "../../batch/saved-runs.ts";
import { runSweep } from "../../batch/sweep.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import { toRunView } from "../runs/run-entry.ts";
import { labOf } from "./batch-lab.ts";
import { BatchList, type BatchWork } from "./batch-list.ts";
import { type BatchDependencies, exportSweep } from "./sweep-calls.ts";

/** The runs with the first seed, which `earlier` keeps until all runs are done. */
const firstRunsOf = ({ earlier }: SweepState): readonly SweepRow[] => earlier[0]?.rows ?? [];

const measurementWork = (fileReader: ReaderClient): BatchWork<SweepSetup, SweepState> => ({
	kind: "measurement",
	prepare: (lab, spec) => fileReader.query("prepareMeasurement", { lab, spec }),
	initialState: () => ({ rows: [], warnings: [], earlier: [] }),
	// The first seed of every point comes first, so that the whole curve appears early.
	async run(setup, state, { pool, signal, onProgress }) {
		const { layout } = setup;
		const firstRuns = [...firstRunsOf(state)];
		state.earlier = [{ seeds: 1, rows: firstRuns }];
		const report = (): void => onProgress(savedRows(setup, state).size, runCount(layout.grid));
		const addTo = (rows: SweepRow[]) => ({ resumeAt: rows.length, onRow: (row: SweepRow) => void rows.push(row) });
		const options = { pool, signal, onProgress: report };
		const firstSetup = { ...setup, layout: { ...layout, grid: { ...layout.grid, seeds: 1 } } };
		await runSweep(firstSetup, { ...options, ...addTo(firstRuns) });
		const source = { ...wholeBatch, seeds: 1, rows: firstRuns, rowCount: firstRuns.length };
		await runSweep(setup, { ...options, ...addTo(state.rows), earlier: new SavedRuns(layout.grid.seeds, [source]) });
	},
});

/** By index. */
function savedRows({ layout }: SweepSetup, state: SweepState): ReadonlyMap<number, SweepRow> {
	const firstRuns = firstRunsOf(state).map((row, combination) => [combination * layout.grid.seeds, row] as const);
	return new Map([...state.rows.entries(), ...firstRuns]);
}

/** The run of a point to open: one that has failed, or else the first. */
function chooseRun(setup: SweepSetup, state: SweepState, count: number): readonly [index: number, row: SweepRow] {
	const { grid, measures } = setup.layout;
	const combination = setup.spec.question?.counts.indexOf(count);
	const runs = [...savedRows(setup, state)].filter(([index]) => Math.floor(index / grid.seeds) === combination);
	const failedShare = measures.findIndex(({ expression }) => expression === "share of failed visits");
	const hasFailed = (row: SweepRow): boolean =>
		row.status !== "finished" || row.measures[0] === null || Number(row.measures[failedShare]) > 0;
	const run = runs.find(([, row]) => hasFailed(row)) ?? runs[0];
	if (run === undefined) throw new QuorateError("usage", "This point has no run yet");
	return run;
}

export function measurementHandlers({
	runs,
	files,
	reader,
	fileReader,
	...dependencies
}: BatchDependencies): CallHandlers<keyof typeof batchCalls & `measurements.${string}`> {
	const measurements = new BatchList(dependencies, measurementWork(fileReader));
	const subjectOf = (runId: string) => {
		const run = runs.get(runId);
		return { lab: labOf(run), plan: run.plan, labText: run.labText };
	};
	const readShell = async (runId: string, line: string | null) => {
		const location = await runs.locateLog(runId);
		return { ...(await reader.query("shellHistory", { location, line })), branch: location.branch };
	};
	return {
		"measurements.offer": async ({ runId }) => {
			const questions = await fileReader.query("offerQuestions", subjectOf(runId));
			const hasLines = questions.some(({ question }) => question.kind === "machines");
			return { questions, lines: hasLines ? (await readShell(runId, null)).lines : [] };
		},
		"measurements.start": async ({ runId, question: asked, seeds }) => {
			const shell = asked.kind === "machines" ? await readShell(runId, asked.line) : null;
			const question = { ...asked, ...shell?.measured };
			const spec = await fileReader.query("measurementSpec", { ...subjectOf(runId), question, seeds });
			const { id } = await measurements.start(runs.get(runId), spec);
			const branch = shell === null || shell.branch === 0 ? [] : ["--branch", String(shell.branch)];
			const until = shell === null ? [] : ["--until", formatDurationUs(shell.untilUs)];
			return { batch: id, sessionArguments: [...branch, ...until] };
		},
		"measurements.read": ({ batch }) => {
			const { job, setup, state } = measurements.get(batch);
			const summary = new SweepSummary(setup.layout);
			for (const [index, row] of savedRows(setup, state)) summary.add(row, index);
			const curve = measuredCurve(required(setup.spec.question, "a measurement has a question"), summary);
			return { job, done: summary.runs, total: runCount(setup.layout.grid), curve };
		},
		"measurements.open": async ({ batch, count, speed }) => {
			const { setup, state } = measurements.get(batch);
			const [index, row] = chooseRun(setup, state, count);
			const trial = await fileReader.query("measuredLab", { setup, index, row });
			return { run: toRunView(await runs.reproduce({ ...trial, speed, pauseAtUs: null }, dependencies.owner)) };
		},
		"measurements.export": ({ batch }) => exportSweep(measurements.get(batch), files),
	};
}
