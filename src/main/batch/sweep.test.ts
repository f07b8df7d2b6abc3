import { readFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { prepareSweep } from "../../engine/sweep/sweep-setup.ts";
import { isInPart } from "../../shared/batch/part.ts";
import type { SweepLayout, SweepRow } from "../../shared/batch/sweep-row.ts";
import type { SweepSpec } from "../../shared/batch/sweep-spec.ts";
import { readLab } from "../catalog/lab-catalog.ts";
import { sweepReportLines } from "../cli/batch/sweep-report.ts";
import { engineContext } from "../run/engine-context.ts";
import { batchTasks } from "./batch-tasks.ts";
import { type RowSource, SavedRuns } from "./saved-runs.ts";
import { runSweep, type SweepOptions, validateSweep } from "./sweep.ts";
import { sweepRun } from "./sweep-job.ts";
import { writeSweepCsv } from "./sweep-table.ts";

const baseSpec: SweepSpec = {
	variant: "",
	firstSeed: 1,
	seeds: 1,
	settings: [],
	story: [],
	untilUs: null,
	exploreRaces: false,
	measures: [],
};
/** Runs the tasks on this thread. */
const pool = {
	threads: 2,
	run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input),
} as SweepOptions["pool"];

test("a command or measure that is invalid in a later combination is refused, with that combination", async () => {
	const settings = [{ name: "servers", values: "5,4" }];
	const setup = prepareSweep(engineContext, readLab("front-door"), {
		...baseSpec,
		settings,
		measures: ["requests to web-5"],
	});
	await expect(validateSweep(setup, { pool })).rejects.toThrow(/^With servers=4: measure "requests to web-5": .*web-5/);
	await expect(
		validateSweep(
			prepareSweep(engineContext, readLab("front-door"), { ...baseSpec, settings, story: ["1s crash web-5"] }),
			{ pool },
		),
	).rejects.toThrow("With servers=4");
});

test("a run may have exactly the limit of events, and one more makes a row that says so", async () => {
	const rowWith = (eventsMax: number): Promise<SweepRow> =>
		sweepRun(prepareSweep(engineContext, readLab("ping"), { ...baseSpec, untilUs: 1_000_000 }, { eventsMax }), 0);
	const row = await rowWith(1_000_000);
	const events = row.status === "finished" ? row.events : expect.unreachable(row.reason);
	expect(await rowWith(events)).toEqual(row);
	expect(await rowWith(events - 1)).toEqual({ status: "overLimit", reason: `It has more than ${events - 1} events` });
});

test("runs in which an event never happens have an empty cell, and are counted apart from the mean", async () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const spec = {
		...baseSpec,
		variant: "no-faults",
		seeds: 8,
		untilUs: 1_200_000,
		story: ["500ms crash server-1 server-2"],
	};
	const measures = ["time of fact raft.leader after crash *"];
	const setup = prepareSweep(engineContext, readLab("leader-election"), { ...spec, measures });
	const rows: SweepRow[] = [];
	await runSweep(setup, { pool, onRow: (row) => rows.push(row) });
	const summary = await writeSweepCsv(folder.file("runs.csv"), setup.layout, rows);
	const table: Record<string, string>[] = parse(readFileSync(folder.file("runs.csv")), { columns: true });
	const cells = table.map((row) => row[`${measures[0]} (us)`]);
	const timesUs = cells.filter((cell) => cell !== "").map(Number);
	// There is an election only if one of the two was the leader.
	const missing = spec.seeds - timesUs.length;
	expect([missing > 1, timesUs.length > 0, Math.min(...timesUs) > 100_000]).toEqual([true, true, true]);
	expect(summary.combinations[0]?.measures[0]).toMatchObject({
		count: timesUs.length,
		missing,
		min: Math.min(...timesUs),
	});
	const report = sweepReportLines(summary, { labName: "leader-election", library: null, spec, layout: setup.layout });
	expect(report.join("\n")).toContain(`ms), no value in ${missing} runs`);
});

test("the table has a row for each run, and no cell that a spreadsheet would evaluate", async () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const layout: SweepLayout = {
		grid: { axes: [{ name: "mode", values: ["=1+1", "-2"] }], firstSeed: 7, seeds: 2 },
		parameters: [
			{ name: "seed", value: "a,b" },
			{ name: "mode", value: "" },
		],
		checks: ["safe"],
		measures: [{ expression: "p99 of visit", unit: "us" }],
	};
	const finished = { status: "finished", digest: "d", events: 5 } as const;
	const summary = await writeSweepCsv(folder.file("runs.csv"), layout, [
		{ ...finished, checks: ["passed"], measures: [-3] },
		{ ...finished, checks: ["failed"], measures: [9] },
		{ ...finished, checks: ["undecided"], measures: ["@text"] },
		{ status: "overLimit", reason: "Too long" },
	]);
	expect(parse(readFileSync(folder.file("runs.csv")))).toEqual([
		["parameter seed", "mode", "seed", "digest", "events", "result", "check safe", "p99 of visit (us)", "note"],
		["a,b", "'=1+1", "7", "d", "5", "passed", "passed", "-3", ""],
		["a,b", "'=1+1", "8", "d", "5", "failed", "failed", "9", ""],
		["a,b", "-2", "7", "d", "5", "not decided", "not decided", "'@text", ""],
		["a,b", "-2", "8", "", "", "over limit", "", "", "Too long"],
	]);
	expect(summary.combinations).toMatchObject([
		{
			runs: 2,
			results: { passed: 1, failed: 1 },
			failuresByCheck: [1],
			measures: [{ count: 2, sum: 6, min: -3, max: 9 }],
		},
		{ runs: 2, results: { failed: 0, undecided: 1, overLimit: 1 }, failuresByCheck: [0], measures: [{ count: 0 }] },
	]);
});

test("a sweep executes exactly the runs that no earlier sweep has, and delivers all rows in order", async () => {
	const seeds = 7;
	const settings = [{ name: "latency", values: "1ms..3ms" }];
	const setup = prepareSweep(engineContext, readLab("ping"), { ...baseSpec, seeds, settings });
	const runNames = (count: number): string[] =>
		["a", "b", "c"].flatMap((combination) => Array.from({ length: count }, (_, seed) => `${combination}${seed}`));
	const rowOf = (reason = ""): SweepRow => ({ status: "error", reason });
	const earlierSweep = fc.tuple(fc.integer({ min: 1, max: 9 }), fc.nat(2), fc.nat(2), fc.nat(30));
	const property = fc.property(fc.array(earlierSweep, { maxLength: 3 }), async (sweeps) => {
		const saved = new Set<string>();
		const sources = sweeps.map(([count, partsBefore, partsAfter, done]): RowSource => {
			const part = { part: partsBefore + 1, parts: partsBefore + 1 + partsAfter };
			const names = runNames(count)
				.filter((_, index) => isInPart(index, part))
				.slice(0, done);
			for (const name of names) saved.add(name);
			return { ...part, seeds: count, rowCount: names.length, rows: names.map(rowOf) };
		});
		const executed: string[] = [];
		// Like a thread whose time slice ends, it returns only a prefix.
		const run = async (_: unknown, { indices }: { indices: number[] }): Promise<SweepRow[]> => {
			const names = indices.slice(0, 2).map((index) => runNames(seeds)[index] ?? "");
			executed.push(...names);
			return names.map(rowOf);
		};
		const rows: SweepRow[] = [];
		const earlier = new SavedRuns(seeds, sources);
		await runSweep(setup, { pool: { threads: 2, run } as typeof pool, earlier, onRow: (row) => rows.push(row) });
		expect(rows).toEqual(runNames(seeds).map(rowOf));
		expect(executed.sort()).toEqual(runNames(seeds).filter((name) => !saved.has(name)));
	});
	await fc.assert(property, { seed: 3, numRuns: 60 });
});
