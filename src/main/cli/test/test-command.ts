/** `quorate test`: tests a program with a Maelstrom workload, or against an exercise. Thread: main. */

import { findDesignRemedies } from "../../../engine/why/design-remedies.ts";
import { programErrorsCheck } from "../../../shared/check/check.ts";
import { pluralise } from "../../../shared/plural.ts";
import { isWasmPath } from "../../../shared/program/source-path.ts";
import type { SearchProgress } from "../../../shared/search/search-spec.ts";
import { BatchPool } from "../../batch/batch-pool.ts";
import { concludeFailure, findFailure, runSearch, type SearchOptions } from "../../batch/search.ts";
import { explainOnPool } from "../../batch/search-explanations.ts";
import { requireFileType } from "../../files/file-type.ts";
import { isTraced, RunTrace } from "../../maelstrom/run-trace.ts";
import {
	observeResult,
	probeFailure,
	saveRun,
	type TestOutcome,
	testInTurn,
	toTestOutcome,
	type WatchRun,
} from "../../maelstrom/test-run.ts";
import { engineContext } from "../../run/engine-context.ts";
import { requireNewSessionPath } from "../../run/session-file.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { withInterruptSignal } from "../interrupts.ts";
import { parseWorkLimits } from "../pool-flags.ts";
import { Progress } from "../progress.ts";
import type { Terminal } from "../terminal.ts";
import { requirePicturePath, writePicture } from "./test-anomaly.ts";
import { addTestOptions, type TestFlags } from "./test-flags.ts";
import { designLevelLines, levelLines, testLevels } from "./test-levels.ts";
import { firstReportLines, testReportLines } from "./test-report.ts";
import { buildReport, exitCodeOfTest, verdictOf } from "./test-result.ts";
import { prepareTest, resolveRequest, type Test, type TestRequest } from "./test-subject.ts";
import { type WatchSignals, watchTest } from "./test-watch.ts";

export function addTestCommand({ program, terminal, finish }: CommandContext): void {
	const command = program
		.command("test")
		.argument("[file...]", "your program, .wasm file or design; with --bin, the command's arguments")
		.description("test a program with a Maelstrom workload or against an exercise, or a design against its task");
	addTestOptions(command).action(async (args: readonly string[], flags: TestFlags) => {
		const request = resolveRequest({ args, flags });
		finish(await (flags.watch === true ? watchCommand(request, terminal) : testCommand(request, terminal)));
	});
}

function requireOutputPaths(flags: TestFlags): void {
	requireFileType(flags.save, "quorate");
	if (flags.save !== undefined && flags.force !== true) requireNewSessionPath(flags.save);
	requirePicturePath(flags);
}

/** Each test replaces the session and the picture of the one before. */
function watchCommand(request: TestRequest, terminal: Terminal): Promise<ExitCode> {
	requireOutputPaths(request.flags);
	const replacing = { ...request, flags: { ...request.flags, force: true } };
	return watchTest(request, terminal, (signals) => testCommand(replacing, terminal, signals));
}

const earlyThreadsMax = 4;

/** What all searches of one command share: those of the test and of its levels. */
interface Execution {
	readonly flags: TestFlags;
	readonly terminal: Terminal;
	readonly pool: BatchPool;
	/** Stays aborted after an interrupt. */
	readonly interruption: AbortController;
	/** Only with `--watch`, which handles the interrupts itself. */
	readonly watchSignals: WatchSignals | undefined;
}

const isOutdated = ({ watchSignals }: Execution): boolean => watchSignals?.outdated.aborted === true;

function withStopSignal<Result>(
	{ terminal, watchSignals }: Execution,
	work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
	return watchSignals === undefined ? withInterruptSignal(terminal, work) : work(watchSignals.stop);
}

/** Runs `work` with progress bars. The first interrupt cancels it. */
function withControls<Result>(
	execution: Execution,
	work: (options: SearchOptions, endProgress: () => void) => Promise<Result>,
): Promise<Result> {
	const { flags, terminal, pool, interruption } = execution;
	const bars = { searching: new Progress(terminal, "seeds"), shrinking: new Progress(terminal, "faults removed") };
	const onProgress = ({ phase, done, total }: SearchProgress): void => {
		if (flags.json === true) return;
		if (phase === "explaining") bars.shrinking.showText("Testing what the failure needs");
		else bars[phase].show(done, total);
	};
	const endProgress = (): void => {
		for (const bar of Object.values(bars)) bar.end();
	};
	const cancel = (): void => {
		interruption.abort();
		// A hung handler never looks at the cancel flag.
		void pool.close();
	};
	return withStopSignal(execution, (signal) => {
		if (signal.aborted) cancel();
		signal.addEventListener("abort", cancel);
		return work({ pool, signal: interruption.signal, onProgress }, endProgress).finally(endProgress);
	});
}

function traceOf(flags: TestFlags, terminal: Terminal): WatchRun | undefined {
	if (!isTraced(flags)) return undefined;
	return ({ plan, seed }) => {
		terminal.note(`Log of seed ${seed}:`);
		return new RunTrace(plan, flags, (line) => terminal.note(printable(line)));
	};
}

/** Prints a failure as soon as it is known, and then shrinks it. @param single the outcome of the only seed */
function search(test: Test, execution: Execution, single: TestOutcome | null): Promise<TestOutcome> {
	const { setup } = test;
	const { flags, terminal } = execution;
	return withControls(execution, async (controls, endProgress) => {
		const onFailure: SearchOptions["onFailure"] = (outcome) => {
			// A design fails with so few faults that the full report follows at once.
			if (setup.design !== undefined || isOutdated(execution)) return;
			endProgress();
			const text = firstReportLines(buildReport(test, toTestOutcome(outcome), flags)).join("\n");
			if (flags.json === true) terminal.note(text);
			else terminal.line(text);
		};
		if (single === null) return toTestOutcome(await runSearch(setup, { ...controls, onFailure }));
		const { result, run } = single;
		const check = setup.checks.find(({ id }) => id === result.failure?.check);
		if (check === undefined || run?.checked == null) return single;
		const found = { seed: run.seed, check, faults: run.faults, run: run.checked };
		const explain = (): ReturnType<typeof explainOnPool> => explainOnPool(setup, found, controls);
		return toTestOutcome(await concludeFailure({ setup, found, result }, explain, { onFailure }));
	});
}

async function execute(test: Test, execution: Execution): Promise<TestOutcome> {
	const { setup } = test;
	const { flags, terminal } = execution;
	const watch = traceOf(flags, terminal);
	// One run gains nothing from the pool. A log must be that of the reported run, which shrinking may change.
	const isSingle = setup.spec.seeds === 1 && setup.isWorkload === true;
	if (isSingle && watch !== undefined && setup.space.kinds.length === 0) return testInTurn(setup, { watch });
	const outcome = await search(test, execution, isSingle ? await testInTurn(setup) : null);
	if (execution.interruption.signal.aborted) return outcome;
	return observeResult(setup, outcome, { includesOverLimit: flags.save !== undefined || watch !== undefined, watch });
}

async function noteProgramWarnings({ file, setup }: Test, { root }: TestFlags, terminal: Terminal): Promise<void> {
	if (file === undefined || isWasmPath(file)) return;
	const { findFileWarnings } = await import("../../programs/program-warnings.ts");
	for (const { path, line, column, message } of findFileWarnings(file, root, setup.plan.nodes))
		terminal.note(printable(`${path}:${line}:${column}: warning: ${message}`));
}

async function testCommand(request: TestRequest, terminal: Terminal, watchSignals?: WatchSignals): Promise<ExitCode> {
	const { flags } = request;
	const { json = false } = flags;
	requireOutputPaths(flags);
	const test = prepareTest(request);
	const { setup } = test;
	for (const note of [...setup.warnings, ...(test.notes ?? [])]) terminal.note(printable(`Note: ${note}`));
	// The limit of events ends a run. The limit of time only guards against a bug in Quorate.
	const threads = test.threads === undefined ? {} : { threads: String(test.threads) };
	const pool = new BatchPool(parseWorkLimits({ ...threads, ...flags, timeLimit: "1h", memoryMb: "2048" }));
	const execution = { flags, terminal, pool, interruption: new AbortController(), watchSignals };
	try {
		// They start while this thread reviews the code.
		if (flags.exercise !== undefined) pool.startThreads(earlyThreadsMax);
		await noteProgramWarnings(test, flags, terminal);
		if (!json)
			terminal.line(printable(`${test.title}, ${pluralise(setup.spec.seeds, setup.design ? "run" : "seed")}.`));
		const { record } = test;
		if (record === undefined) return await reportOutcome(test, await execute(test, execution), execution);
		// A run of real processes cannot be repeated, so the first signal must let it be saved.
		return await withStopSignal(execution, async (signal) => {
			const watch = traceOf(flags, terminal);
			const outcome = await testInTurn(setup, { record: (run) => record({ ...run, signal }), watch });
			return reportOutcome(test, outcome, execution);
		});
	} finally {
		await pool.close();
	}
}

/** Prints the verdict of the full test before it tests the levels. */
async function reportOutcome(test: Test, { result, run }: TestOutcome, execution: Execution): Promise<ExitCode> {
	if (isOutdated(execution)) return exitCodes.interrupted;
	const { flags, terminal } = execution;
	const { save, force = false, json = false } = flags;
	const { setup, levels } = test;
	let report = buildReport(test, { result, run }, flags);
	const context = { isProgramError: result.failure?.check === programErrorsCheck.id };
	const print = (lines: readonly string[]): void => {
		if (!isOutdated(execution)) terminal.line(lines.join("\n"));
	};
	try {
		if (setup.design !== undefined && result.failure !== null && !execution.interruption.signal.aborted) {
			const failedRun = { ...result.failure, firstSeed: setup.spec.firstSeed };
			report = { ...report, remedies: findDesignRemedies(engineContext, setup.lab, failedRun) };
		}
		if (save !== undefined && run !== null) {
			await saveRun({ result, run }, { path: save, replaces: force });
			report = { ...report, saved: save };
		} else if (save !== undefined && result.status === "cancelled")
			terminal.note("Nothing was saved, because the test stopped before it had a run to report.");
		report = { ...report, picture: await writePicture(report.anomaly, flags, terminal) };
		if (!execution.interruption.signal.aborted) report = { ...report, ...(await probeFailure({ result, run })) };
	} finally {
		// A full disk must not cost the result of a long test.
		if (!json) print(testReportLines(report, context));
		if (levels !== undefined) {
			const full = { setup, verdict: verdictOf(setup, { result, run }) };
			const tested = await withControls(execution, (options) =>
				testLevels(levels, full, (level) => findFailure(level, options)),
			);
			report = { ...report, levels: tested };
			if (!json) print(setup.design ? designLevelLines(tested) : levelLines(tested));
		}
		if (json) print([JSON.stringify(report)]);
	}
	return exitCodeOfTest(report, result);
}
