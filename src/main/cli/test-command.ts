/** `quorate test`: tests a program with a Maelstrom workload, or against an exercise. Thread: main. */

import { processService } from "../../os/process/recording.ts";
import { type TestVerdict, testVerdict } from "../../shared/batch/test-verdict.ts";
import { programErrorsCheck } from "../../shared/check/check.ts";
import { QuorateError } from "../../shared/errors.ts";
import { isScriptPath } from "../../shared/program/source-path.ts";
import { faultKindInfo } from "../../shared/search/fault-kinds.ts";
import type { SearchResult } from "../../shared/search/search-spec.ts";
import { joinShellWords } from "../../shared/text/shell-words.ts";
import { BatchPool } from "../batch/batch-pool.ts";
import { findFailure } from "../batch/search.ts";
import type { SearchSetup } from "../batch/search-setup.ts";
import { describeInterference } from "../maelstrom/interference.ts";
import {
	observeResult,
	type RecordRun,
	relevantVerdicts,
	saveRun,
	type TestOutcome,
	testInTurn,
} from "../maelstrom/test-run.ts";
import { prepareWorkloadTest } from "../maelstrom/workload-lab.ts";
import { savedRecordingBytesMax } from "../processes/node-process.ts";
import { recordProcesses } from "../processes/record-processes.ts";
import { readExercise } from "../run/lesson-exercise.ts";
import { readProgram } from "../run/program-files.ts";
import { requireNewSessionPath } from "../run/session-file.ts";
import { withBatchControls } from "./batch-flags.ts";
import type { CommandContext } from "./command-context.ts";
import { isCompleteTest, prepareExerciseTest } from "./exercise-files.ts";
import { type ExitCode, exitCodeOfChecks, exitCodes } from "./exit-codes.ts";
import { pluralise, printable, printableJson } from "./format.ts";
import { withInterruptSignal } from "./interrupts.ts";
import { libraryOf } from "./library-flag.ts";
import { ownCommand } from "./own-command.ts";
import { parseWorkLimits } from "./pool-flags.ts";
import { Progress } from "./progress.ts";
import type { Terminal } from "./terminal.ts";
import {
	addTestOptions,
	labArguments,
	nemesisArguments,
	parseSpecOverrides,
	parseWorkloadOptions,
	type TestFlags,
} from "./test-flags.ts";
import { type ExerciseLevels, findLevel, prepareLevelTest, testLevels } from "./test-levels.ts";
import { type TestReport, testReportLines } from "./test-report.ts";

export function addTestCommand({ program, terminal, finish }: CommandContext): void {
	const command = program
		.command("test")
		.argument("[file...]", "your program in JavaScript or TypeScript; with --bin, the arguments of the command")
		.description("test a program with a Maelstrom workload, or against an exercise");
	addTestOptions(command).action(async (args: readonly string[], flags: TestFlags) =>
		finish(await testCommand(args, flags, terminal)),
	);
}

interface RunToRepeat {
	readonly seed: number;
	readonly faults: readonly string[];
}

interface Test {
	readonly setup: SearchSetup;
	readonly title: string;
	/** Only for the complete test of an exercise that has levels. */
	readonly levels?: ExerciseLevels;
	/** Only with `--bin`. */
	readonly record?: (
		run: Parameters<RecordRun>[0] & { readonly signal: AbortSignal | undefined },
	) => ReturnType<RecordRun>;
	/** The arguments that repeat one run. */
	repeatArguments(run: RunToRepeat): readonly string[];
}

const atArguments = (lines: readonly string[]): readonly string[] => lines.flatMap((line) => ["--at", line]);

function workloadArguments(flags: TestFlags, { seed, faults }: RunToRepeat): readonly string[] {
	return [...labArguments(flags), "--seed", String(seed), ...atArguments([...flags.at, ...faults])];
}

function requireOneFile(args: readonly string[]): string {
	const [file, other] = args;
	if (file === undefined)
		throw new QuorateError("usage", "No program given", { advice: "Example: quorate test echo.js --workload echo" });
	if (other !== undefined)
		throw new QuorateError("usage", `Give one program; found ${args.join(", ")}`, {
			advice: "The files that it imports are found without naming them.",
		});
	return file;
}

function exerciseTest(args: readonly string[], name: string, flags: TestFlags): Test {
	const [option] = [...labArguments(flags), ...nemesisArguments(flags), ...(flags.bin === undefined ? [] : ["--bin"])];
	if (option !== undefined)
		throw new QuorateError(
			"usage",
			`${option} cannot be used with --exercise, which has its own lab and runs in the sandbox`,
		);
	const file = requireOneFile(args);
	const exercise = readExercise(name, libraryOf(flags));
	const library = flags.library === undefined ? [] : ["--library", flags.library];
	const overrides = parseSpecOverrides(flags);
	const fullSetup = prepareExerciseTest(exercise, file, overrides);
	const title = `Testing ${file} against the exercise "${exercise.title}"`;
	const seedArguments = (levelId: string | undefined, seed: number): readonly string[] => [
		file,
		"--exercise",
		name,
		...(levelId === undefined ? [] : ["--level", levelId]),
		...library,
		"--seed",
		String(seed),
		"--seeds",
		"1",
		...atArguments(flags.at),
	];
	if (flags.level !== undefined) {
		const level = findLevel(exercise, flags.level);
		return {
			setup: prepareLevelTest(fullSetup, level),
			title: `${title}, level "${level.title}"`,
			repeatArguments: ({ seed }) => seedArguments(level.id, seed),
		};
	}
	const test: Test = { setup: fullSetup, title, repeatArguments: ({ seed }) => seedArguments(undefined, seed) };
	// An easier or different test says nothing about the points.
	if (exercise.levels === undefined || !isCompleteTest(exercise, overrides)) return test;
	const repeatCommand = (levelId: string, seed: number): string =>
		joinShellWords([...ownCommand(), "test", ...seedArguments(levelId, seed)]);
	return { ...test, levels: { all: exercise.levels, repeatCommand } };
}

function processTest(args: readonly string[], command: string, flags: TestFlags): Test {
	const options = parseWorkloadOptions(flags);
	const limits = flags.save === undefined ? {} : { recordingBytes: savedRecordingBytesMax };
	return {
		setup: prepareWorkloadTest(options, { service: processService, files: new Map() }, parseSpecOverrides(flags)),
		title: `Testing ${joinShellWords([command, ...args])} in real time with the workload ${options.workload} on ${pluralise(options.nodeCount, "node")}`,
		record: (run) => recordProcesses({ ...run, command, args, limits }),
		repeatArguments: (run) => [
			"--bin",
			command,
			...workloadArguments(flags, run),
			...(args.length === 0 ? [] : ["--", ...args]),
		],
	};
}

function workloadTest(args: readonly string[], flags: TestFlags): Test {
	if (flags.level !== undefined) throw new QuorateError("usage", "--level needs --exercise");
	if (flags.bin !== undefined) return processTest(args, flags.bin, flags);
	const file = requireOneFile(args);
	const options = parseWorkloadOptions(flags);
	const { entry, files } = readProgram(file, { root: flags.root });
	const root = flags.root === undefined ? [] : ["--root", flags.root];
	return {
		setup: prepareWorkloadTest(options, { service: `./${entry}`, files }, parseSpecOverrides(flags)),
		title: `Testing ${file} with the workload ${options.workload} on ${pluralise(options.nodeCount, "node")}`,
		repeatArguments: (run) => [file, ...root, ...workloadArguments(flags, run)],
	};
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

async function execute(
	{ setup, record }: Test,
	flags: TestFlags,
	terminal: Terminal,
	signal?: AbortSignal,
): Promise<TestOutcome> {
	if (record !== undefined) return testInTurn(setup, (run) => record({ ...run, signal }));
	if (setup.spec.seeds === 1 && flags.exercise === undefined) {
		if (setup.space.kinds.length === 0) return testInTurn(setup);
		// A search would run the seed without faults, with them, and again for the report. Only a failure needs it, for
		// shrinking.
		const outcome = await testInTurn(setup);
		if (outcome.result.failure === null) return outcome;
	}
	return observeResult(setup, await search(setup, flags, terminal), flags.save !== undefined);
}

function verdictOf({ spec }: SearchSetup, { result, run }: TestOutcome): TestVerdict {
	if (run?.interference === undefined || result.status !== "notFound") return testVerdict(result, spec);
	const { reason, advice } = describeInterference(run.interference);
	const summary = `Seed ${run.seed} is not decided: ${reason}.`;
	return { status: "undecided", summary, explanation: advice, seed: run.seed, commands: [] };
}

function buildReport({ setup, repeatArguments }: Test, { result, run }: TestOutcome, flags: TestFlags): TestReport {
	const verdict = verdictOf(setup, { result, run });
	const seed = run?.seed ?? verdict.seed;
	const faults = run?.commands ?? [];
	const checked = run?.checked ?? null;
	const interference = run?.interference;
	const statistics = run === null || checked === null ? null : run.summary.statistics();
	// Without the run, its faults are not known and must be drawn again.
	const redraw = run === null && flags.nemesis !== undefined ? [...nemesisArguments(flags), "--seeds", "1"] : [];
	const limit = flags.maxEvents === undefined ? [] : ["--max-events", flags.maxEvents];
	return {
		status: verdict.status,
		summary: verdict.summary,
		explanation:
			verdict.status === "overLimit" ? `${verdict.explanation} To allow more, use --max-events.` : verdict.explanation,
		seedsTried: Math.max(result.tried.seeds, result.failure === null ? 0 : 1),
		survived:
			verdict.status === "passed"
				? result.tried.faults.map(({ kind, count }) => ({ kind: faultKindInfo[kind].word, count }))
				: [],
		seed,
		faults,
		lag: interference?.kind === "lag" ? { sinceUs: interference.sinceUs, behindUs: interference.behindUs } : null,
		cause: verdict.cause ?? null,
		checks: checked === null ? [] : relevantVerdicts(setup, checked),
		errors: run?.summary.errors ?? [],
		statistics: statistics?.operations === 0 ? null : statistics,
		digest: checked?.digest ?? null,
		saved: null,
		command:
			seed === null
				? null
				: joinShellWords([...ownCommand(), "test", ...redraw, ...limit, ...repeatArguments({ seed, faults })]),
		levels: null,
	};
}

function exitCodeOfTest({ status, checks }: TestReport, result: SearchResult): ExitCode {
	switch (status) {
		case "passed":
			return exitCodes.ok;
		case "failed":
			return exitCodeOfChecks(checks);
		case "overLimit":
		case "undecided":
			return exitCodes.checkUndecided;
		case "incomplete":
			return result.status === "cancelled" ? exitCodes.interrupted : exitCodes.internal;
	}
}

/** Maelstrom has only `--bin`, so a pasted command would miss the sandbox. */
function sandboxHints({ bin }: TestFlags): readonly string[] {
	return bin !== undefined && isScriptPath(bin)
		? [`without --bin, ${bin} runs in the sandbox, which is faster and repeats a failure exactly.`]
		: [];
}

async function noteProgramWarnings(
	args: readonly string[],
	{ bin, root }: TestFlags,
	{ plan }: SearchSetup,
	terminal: Terminal,
): Promise<void> {
	if (bin !== undefined) return;
	const { findFileWarnings } = await import("../run/program-warnings.ts");
	for (const { path, line, column, message } of findFileWarnings(requireOneFile(args), root, plan.nodes))
		terminal.note(printable(`${path}:${line}:${column}: warning: ${message}`));
}

async function testCommand(args: readonly string[], flags: TestFlags, terminal: Terminal): Promise<ExitCode> {
	const { save, force = false, json = false } = flags;
	const test = flags.exercise === undefined ? workloadTest(args, flags) : exerciseTest(args, flags.exercise, flags);
	const { setup } = test;
	if (save !== undefined && !force) requireNewSessionPath(save);
	for (const warning of [...setup.warnings, ...sandboxHints(flags)]) terminal.note(printable(`Note: ${warning}`));
	await noteProgramWarnings(args, flags, setup, terminal);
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
	} finally {
		// A full disk must not cost the result of a long test.
		for (const line of json
			? [printableJson(report)]
			: testReportLines(report, result.failure?.check === programErrorsCheck.id))
			terminal.line(line);
	}
	return exitCodeOfTest(report, result);
}
