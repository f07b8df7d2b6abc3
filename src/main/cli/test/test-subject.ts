/** Prepares what `quorate test` runs: an exercise, or a workload in the sandbox or with real processes. */

import { availableParallelism, totalmem } from "node:os";
import type { RunStatistics, RunSummary } from "../../../engine/search/run-summary.ts";
import type { SearchSetup } from "../../../engine/search/search-setup.ts";
import { processService } from "../../../os/process/recording.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { isPythonPath, isScriptPath, isWasmPath } from "../../../shared/program/source-path.ts";
import { refuseOtherKind } from "../../../shared/text/file-kind.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { isDesign } from "../../../teaching/lesson/exercise.ts";
import { joinLocalWords } from "../../files/local-shell.ts";
import { recognisePath } from "../../files/text-file.ts";
import { processAdvice, seemsToFitSandbox } from "../../maelstrom/run-advice.ts";
import { describeDifferences } from "../../maelstrom/sandbox-differences.ts";
import type { RecordRun } from "../../maelstrom/test-run.ts";
import { prepareWorkloadTest, type WorkloadOptions, workloadCheckIds } from "../../maelstrom/workload-lab.ts";
import { savedRecordingBytesMax } from "../../processes/node-process.ts";
import { recordProcesses } from "../../processes/record-processes.ts";
import { readProgram } from "../../programs/program-files.ts";
import { type Exercise, readExercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";
import { libraryOf } from "../library-flag.ts";
import { ownCommand } from "../own-command.ts";
import { prepareDesignTest } from "./design-files.ts";
import { isCompleteTest, prepareExerciseTest } from "./exercise-files.ts";
import {
	labArguments,
	nemesisArguments,
	optionNotes,
	parseSpecOverrides,
	parseWorkloadOptions,
	type TestFlags,
	withImpliedFlags,
} from "./test-flags.ts";
import { findGaps, isGoModule, type TestGap, testCommand, testOptions } from "./test-gaps.ts";
import { type ExerciseLevels, findLevel, prepareLevelTest } from "./test-levels.ts";

interface RunToRepeat {
	readonly seed: number;
	readonly faults: readonly string[];
	/** Replaces those given, such as the time limit of a shortened run. */
	readonly changedFlags: Pick<TestFlags, "timeLimit">;
}

export interface Test {
	readonly setup: SearchSetup;
	readonly title: string;
	/** The program's file, unless it runs as real processes. */
	readonly file?: string;
	/** Unset for an exercise. */
	readonly options?: WorkloadOptions;
	/** The default of `--threads`, if that is not one for each core. */
	readonly threads?: number;
	/** Remarks on the options, each to follow "Note:". */
	readonly notes?: readonly string[];
	/** Only for the complete test of an exercise that has levels. */
	readonly levels?: ExerciseLevels;
	/** Only with `--bin`. */
	readonly record?: (
		run: Parameters<RecordRun>[0] & { readonly signal: AbortSignal | undefined },
	) => ReturnType<RecordRun>;
	/** Names another way to run the program, if the sandbox may be the reason why this run did not pass. */
	readonly adviceOn?: (run: RunSummary) => string | null;
	/** What a pass with these statistics has not tested. Unset for an exercise. */
	readonly gapsOf?: (statistics: RunStatistics) => readonly TestGap[];
	/** The arguments that repeat one run. */
	repeatArguments(run: RunToRepeat): readonly string[];
}

const atArguments = (lines: readonly string[]): readonly string[] => lines.flatMap((line) => ["--at", line]);

function workloadArguments(flags: TestFlags, { seed, faults, changedFlags }: RunToRepeat): readonly string[] {
	return [
		...labArguments({ ...flags, ...changedFlags }),
		"--seed",
		String(seed),
		...atArguments([...flags.at, ...faults]),
	];
}

function requireOneFile(args: readonly string[]): string {
	const [file, other] = args;
	if (file === undefined)
		throw new QuorateError("usage", "No program given", { advice: "Example: quorate test echo.js --workload echo" });
	if (other !== undefined)
		throw new QuorateError("usage", `Give one program; found ${args.join(", ")}`, {
			advice: "The files that it imports are found without naming them.",
		});
	refuseOtherKind(recognisePath(file), { fileName: file, expected: "program" });
	return file;
}

/** @param naming the arguments that name the design and its task */
function designTest(exercise: Exercise, naming: readonly [file: string, ...string[]], flags: TestFlags): Test {
	const [file] = naming;
	const overrides = parseSpecOverrides(flags);
	if (overrides.seeds !== undefined || flags.level !== undefined || flags.at.length > 0)
		throw new QuorateError("usage", "A design task chooses its own runs, so it takes no --seeds, --level or --at", {
			advice: "Use --seed for other random runs, or quorate run with --at to try a fault of your own.",
		});
	const setup = prepareDesignTest(exercise, file, overrides);
	// The faults of a seed depend on its position, so a repetition begins with the same seed.
	const repeated = [...naming, "--seed", String(setup.spec.firstSeed)];
	return {
		setup,
		title: `Testing ${file} against the design task "${exercise.title}"`,
		levels: { all: required(exercise.levels, "the levels of a design"), repeatCommand: () => testCommand(repeated) },
		repeatArguments: () => repeated,
	};
}

function exerciseTest(args: readonly string[], name: string, flags: TestFlags): Test {
	const [option] = [...labArguments(flags), ...nemesisArguments(flags), ...(flags.bin === undefined ? [] : ["--bin"])];
	if (option !== undefined)
		throw new QuorateError(
			"usage",
			`${option} cannot be used with --exercise, which has its own lab and runs in the sandbox`,
		);
	const file = requireOneFile(args);
	const exercise = readExercise(
		name,
		libraryOf(flags),
		isScriptPath(file) || isPythonPath(file) ? languageOf(file) : undefined,
	);
	const library = flags.library === undefined ? [] : ["--library", flags.library];
	if (isDesign(exercise)) return designTest(exercise, [file, "--exercise", name, ...library], flags);
	const overrides = parseSpecOverrides(flags);
	const fullSetup = prepareExerciseTest(exercise, file, overrides);
	const stage = exercise.stage === undefined ? "" : `, stage ${exercise.stage.id}`;
	const title = `Testing ${file} against the exercise "${exercise.title}"${stage}`;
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
			file,
			title: `${title}, level "${level.title}"`,
			repeatArguments: ({ seed }) => seedArguments(level.id, seed),
		};
	}
	const test: Test = { setup: fullSetup, file, title, repeatArguments: ({ seed }) => seedArguments(undefined, seed) };
	// An easier or different test says nothing about the points.
	if (exercise.levels === undefined || !isCompleteTest(exercise, overrides)) return test;
	const repeatCommand = (levelId: string, seed: number): string =>
		ownCommand(["test", ...seedArguments(levelId, seed)]);
	return { ...test, levels: { all: exercise.levels, repeatCommand } };
}

/** Maelstrom has only `--bin`, so a pasted command would miss the sandbox. */
function sandboxHints(command: string, args: readonly string[]): readonly string[] {
	return args.length === 0 && seemsToFitSandbox(command)
		? [`without --bin, ${command} runs in the sandbox, which is faster and repeats a failure exactly.`]
		: [];
}

function processTest(args: readonly string[], command: string, flags: TestFlags): Test {
	const options = parseWorkloadOptions(flags);
	const limits = flags.save === undefined ? {} : { recordingBytes: savedRecordingBytesMax };
	const commandArguments = args.length === 0 ? [] : ["--", ...args];
	const withProgram = (words: readonly string[]): readonly string[] => [
		"--bin",
		command,
		...words,
		...commandArguments,
	];
	return {
		setup: prepareWorkloadTest(options, { service: processService, files: new Map() }, parseSpecOverrides(flags)),
		title: `Testing ${joinLocalWords([command, ...args])} in real time with the workload ${options.workload} on ${pluralise(options.nodes.length, "node")}`,
		options,
		notes: [...optionNotes(flags, options), ...sandboxHints(command, args)],
		record: (run) => recordProcesses({ ...run, command, args, limits }),
		gapsOf: (statistics) => findGaps({ flags, options, withProgram }, statistics),
		repeatArguments: (run) => withProgram(workloadArguments(flags, run)),
	};
}

/** Requests times nodes. A run of this size takes several seconds. */
const largeTestSize = 20_000;

function sizeHints({ seeds, testCount }: TestFlags, options: WorkloadOptions): readonly string[] {
	const { nemesis, nodes, ratePerSecond, timeLimitUs } = options;
	const size = (nodes.length * ratePerSecond * timeLimitUs) / usPerSecond;
	return nemesis !== null && (seeds ?? testCount) === undefined && size >= largeTestSize
		? ["this test is large and tries several seeds. For a single run, as in Maelstrom, add --seeds 1."]
		: [];
}

/** About what a node of a Go program takes. */
const wasmNodeBytes = 32 * 1_048_576;

/** Every thread runs a whole cluster, and together they should leave half of the memory free. */
function wasmThreadsDefault({ nodes }: WorkloadOptions): number {
	const clusterCount = Math.floor(totalmem() / 2 / (nodes.length * wasmNodeBytes));
	return Math.max(1, Math.min(availableParallelism(), clusterCount));
}

function workloadTest(args: readonly string[], flags: TestFlags): Test {
	if (flags.level !== undefined) throw new QuorateError("usage", "--level needs --exercise");
	if (flags.bin !== undefined) return processTest(args, flags.bin, flags);
	const file = requireOneFile(args);
	const options = parseWorkloadOptions(flags);
	const { entry, files } = readProgram(file, { root: flags.root });
	const root = flags.root === undefined ? [] : ["--root", flags.root];
	const withProgram = (words: readonly string[]): readonly string[] => [file, ...root, ...words];
	const source = { path: entry, text: required(files.get(entry), "the program's main file") };
	const commandWith = (program: readonly string[]): string => testCommand([...program, ...testOptions(flags)]);
	return {
		setup: prepareWorkloadTest(options, { service: `./${entry}`, files }, parseSpecOverrides(flags)),
		title: `Testing ${file} with the workload ${options.workload} on ${pluralise(options.nodes.length, "node")}`,
		file,
		options,
		notes: [...optionNotes(flags, options), ...sizeHints(flags, options)],
		...(isWasmPath(entry) && { threads: wasmThreadsDefault(options) }),
		adviceOn(run) {
			const program = { file, files, isGo: isGoModule(source), commandWith };
			const hasRepeatedId = options.workload === "unique-ids" && run.followed.has(workloadCheckIds.consistent);
			const hasOnlyWrongAnswers = run.errors.length === 0 && run.followed.size > 0;
			return processAdvice(program, run) ?? (hasOnlyWrongAnswers ? describeDifferences(program, hasRepeatedId) : null);
		},
		gapsOf: (statistics) => findGaps({ flags, options, entry: source, withProgram }, statistics),
		repeatArguments: (run) => withProgram(workloadArguments(flags, run)),
	};
}

export interface TestRequest {
	/** The program's file; with `--bin`, the arguments of the command. */
	readonly args: readonly string[];
	readonly flags: TestFlags;
}

/** Maelstrom names every program with `--bin`, and a WebAssembly module can run only in the sandbox. */
export function resolveRequest({ args, flags }: TestRequest): TestRequest {
	const { bin, ...others } = flags;
	if (bin === undefined || !isWasmPath(bin)) return { args, flags: withImpliedFlags(flags) };
	if (args.length > 0)
		throw new QuorateError("usage", `A WebAssembly module gets no arguments; found ${joinLocalWords(args)}`, {
			advice: "Build a module that needs none, or give --bin a program that was built for this computer.",
		});
	return { args: [bin], flags: withImpliedFlags(others) };
}

/** @throws QuorateError `usage`, `lab-not-found`, `lab-invalid`, `command-invalid` */
export const prepareTest = ({ args, flags }: TestRequest): Test =>
	flags.exercise === undefined ? workloadTest(args, flags) : exerciseTest(args, flags.exercise, flags);
