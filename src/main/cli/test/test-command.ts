/** `quorate test`: tests a program with a Maelstrom workload, or against an exercise. Thread: main. */

import { programErrorsCheck } from "../../../shared/check/check.ts";
import { isWasmPath } from "../../../shared/program/source-path.ts";
import type { SearchResult } from "../../../shared/search/search-spec.ts";
import { BatchPool } from "../../batch/batch-pool.ts";
import { findFailure } from "../../batch/search.ts";
import type { SearchSetup } from "../../batch/search-setup.ts";
import { isTraced, RunTrace } from "../../maelstrom/run-trace.ts";
import { observeResult, saveRun, type TestOutcome, testInTurn, type WatchRun } from "../../maelstrom/test-run.ts";
import { requireNewSessionPath } from "../../run/session-file.ts";
import { withBatchControls } from "../batch/batch-flags.ts";
import type { CommandContext } from "../command-context.ts";
import type { ExitCode } from "../exit-codes.ts";
import { pluralise, printable, printableJson } from "../format.ts";
import { withInterruptSignal } from "../interrupts.ts";
import { parseWorkLimits } from "../pool-flags.ts";
import { Progress } from "../progress.ts";
import type { Terminal } from "../terminal.ts";
import { requirePicturePath, writePicture } from "./test-anomaly.ts";
import { addTestOptions, type TestFlags } from "./test-flags.ts";
import { testLevels } from "./test-levels.ts";
import { testReportLines } from "./test-report.ts";
import { buildReport, exitCodeOfTest, verdictOf } from "./test-result.ts";
import { prepareTest, resolveRequest, type Test, type TestRequest } from "./test-subject.ts";

export function addTestCommand({ program, terminal, finish }: CommandContext): void {
	const command = program
		.command("test")
		.argument(
			"[file...]",
			"your program in JavaScript or TypeScript, or a .wasm file; with --bin, the arguments of the command",
		)
		.description("test a program with a Maelstrom workload, or against an exercise");
	addTestOptions(command).action(async (args: readonly string[], flags: TestFlags) =>
		finish(await testCommand(resolveRequest({ args, flags }), terminal)),
	);
}

function search(setup: SearchSetup, flags: TestFlags, terminal: Terminal): Promise<SearchResult> {
	// The limit of events ends a run. The limit of time only guards against a bug in Quorate.
	const pool = new BatchPool(parseWorkLimits({ ...flags, timeLimit: "1h", memoryMb: "2048" }));
	const shrinking = new Progress(terminal, "faults removed");
	return withBatchControls({ terminal, label: "seeds", pool }, ({ signal, progress }) => {
		signal.addEventListener("abort", () => void pool.close());
		const bars = { searching: progress, shrinking };
		return findFailure(setup, {
			pool,
			signal,
			onProgress: ({ phase, done, total }) =>
				flags.json !== true && phase !== "explaining" && bars[phase].show(done, total),
		}).finally(() => shrinking.end());
	});
}

function traceOf(flags: TestFlags, terminal: Terminal): WatchRun | undefined {
	if (!isTraced(flags)) return undefined;
	return ({ plan, seed }) => {
		terminal.note(`Log of seed ${seed}:`);
		return new RunTrace(plan, flags, (line) => terminal.note(printable(line)));
	};
}

async function execute(
	{ setup, record, threads }: Test,
	flags: TestFlags,
	terminal: Terminal,
	signal?: AbortSignal,
): Promise<TestOutcome> {
	const watch = traceOf(flags, terminal);
	if (record !== undefined) return testInTurn(setup, { record: (run) => record({ ...run, signal }), watch });
	if (setup.spec.seeds === 1 && flags.exercise === undefined) {
		if (setup.space.kinds.length === 0) return testInTurn(setup, { watch });
		// A search would run the seed without faults, with them, and again for the report. Only a failure needs it, for
		// shrinking. A log must be that of the reported run, which is not known yet.
		const outcome = watch === undefined ? await testInTurn(setup) : null;
		if (outcome?.result.failure === null) return outcome;
	}
	const includesOverLimit = flags.save !== undefined || watch !== undefined;
	const poolFlags = threads === undefined ? flags : { threads: String(threads), ...flags };
	return observeResult(setup, await search(setup, poolFlags, terminal), { includesOverLimit, watch });
}

async function noteProgramWarnings({ file, setup }: Test, { root }: TestFlags, terminal: Terminal): Promise<void> {
	if (file === undefined || isWasmPath(file)) return;
	const { findFileWarnings } = await import("../../run/program-warnings.ts");
	for (const { path, line, column, message } of findFileWarnings(file, root, setup.plan.nodes))
		terminal.note(printable(`${path}:${line}:${column}: warning: ${message}`));
}

async function testCommand(request: TestRequest, terminal: Terminal): Promise<ExitCode> {
	const { flags } = request;
	const { save, force = false, json = false } = flags;
	const test = prepareTest(request);
	const { setup } = test;
	if (save !== undefined && !force) requireNewSessionPath(save);
	requirePicturePath(flags);
	for (const note of [...setup.warnings, ...(test.notes ?? [])]) terminal.note(printable(`Note: ${note}`));
	await noteProgramWarnings(test, flags, terminal);
	if (!json) terminal.line(printable(`${test.title}, ${pluralise(setup.spec.seeds, "seed")}.`));
	if (test.record === undefined) return reportOutcome(test, await execute(test, flags, terminal), flags, terminal);
	// A run of real processes cannot be repeated, so the first signal must let it be saved.
	return withInterruptSignal(terminal, async (signal) =>
		reportOutcome(test, await execute(test, flags, terminal, signal), flags, terminal),
	);
}

async function reportOutcome(
	test: Test,
	{ result, run }: TestOutcome,
	flags: TestFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	const { save, force = false, json = false } = flags;
	let report = buildReport(test, { result, run }, flags);
	try {
		if (test.levels !== undefined) {
			const full = { setup: test.setup, verdict: verdictOf(test.setup, { result, run }) };
			report = { ...report, levels: await testLevels(test.levels, full, (setup) => search(setup, flags, terminal)) };
		}
		if (save !== undefined && run !== null) {
			await saveRun(test.setup, { result, run }, { path: save, replaces: force });
			report = { ...report, saved: save };
		} else if (save !== undefined && result.status === "cancelled")
			terminal.note("Nothing was saved, because the test stopped before it had a run to report.");
		report = { ...report, picture: await writePicture(report.anomaly, flags, terminal) };
	} finally {
		// A full disk must not cost the result of a long test.
		const context = {
			isProgramError: result.failure?.check === programErrorsCheck.id,
			hasInterference: run?.interference !== undefined,
		};
		for (const line of json ? [printableJson(report)] : testReportLines(report, context)) terminal.line(line);
	}
	return exitCodeOfTest(report, result);
}
