/**
 * Runs each benchmark several times, prints the median and range of its metrics, and writes them as JSON. Needs an idle
 * machine. `npm run bench -- [--runs N] [--out FILE] [--baseline CHECKOUT] [--lab ID]... [--small] [NAME...]`.
 */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { compileCacheDirectory } from "../build-state.mjs";
import { exitWithNpm, restoreWorkingDirectory } from "../under-npm.mjs";
import { type BenchOptions, cliOf } from "./baseline.ts";
import { measureInBaseline } from "./baseline-run.ts";
import { benchBoot } from "./boot.ts";
import { benchCheckers } from "./checkers.ts";
import { benchCommandLine, benchSearch } from "./command-line.ts";
import { benchDesigns } from "./designs.ts";
import { benchDesktop, benchDesktopStart } from "./desktop.ts";
import { benchDrives } from "./drives.ts";
import { benchEditorRun } from "./editor-run.ts";
import { benchEvents, benchVirtualSpeed } from "./events.ts";
import { benchExecutors } from "./executors.ts";
import { benchFiles } from "./files.ts";
import { benchFirstRun } from "./first-run.ts";
import { benchFreePlay } from "./free-play.ts";
import { benchGo } from "./go-programs.ts";
import { benchLabStart } from "./lab-start.ts";
import { benchManyRuns } from "./many-runs.ts";
import { benchMarking } from "./marking.ts";
import { benchMeasure } from "./measure.ts";
import { benchMillion } from "./million.ts";
import { benchOneComputer } from "./one-computer.ts";
import { benchOneFile, benchPageStart } from "./one-file.ts";
import { benchOwnThreads, benchPlaying } from "./playing.ts";
import { benchPool } from "./pool.ts";
import { benchExercise, benchPrograms } from "./programs.ts";
import { benchProject } from "./project.ts";
import { benchPython } from "./python.ts";
import { benchRaft } from "./raft.ts";
import { benchRealTime, busiestLabs } from "./real-time.ts";
import { benchRecording } from "./recording.ts";
import { type BenchResult, type BenchSummary, summarise } from "./result.ts";
import { benchRing } from "./ring.ts";
import { benchService } from "./service.ts";
import { benchSimilarAnswers } from "./similar-answers.ts";
import { benchSimulators } from "./simulators.ts";
import { benchStepLines } from "./step-lines.ts";
import { benchSweep, benchSweepMemory } from "./sweep.ts";
import { benchFailingExercise, benchFailingGo, benchPassingGo } from "./test-waits.ts";
import { benchTimelineExport } from "./timeline-export.ts";
import { benchTracing } from "./tracing.ts";
import { benchWholeSets } from "./whole-sets.ts";
import { benchWhy } from "./why.ts";
import { benchWindow } from "./window.ts";
import { benchWindowMemory } from "./window-memory.ts";

const benchmarks: { readonly [name: string]: (options: BenchOptions) => Promise<BenchResult> } = {
	"command-line": benchCommandLine,
	search: benchSearch,
	why: benchWhy,
	"timeline-export": benchTimelineExport,
	ring: benchRing,
	boot: benchBoot,
	events: benchEvents,
	"virtual-speed": benchVirtualSpeed,
	recording: benchRecording,
	executors: benchExecutors,
	million: benchMillion,
	simulators: benchSimulators,
	raft: benchRaft,
	tracing: benchTracing,
	drives: benchDrives,
	files: benchFiles,
	marking: benchMarking,
	"similar-answers": benchSimilarAnswers,
	measure: benchMeasure,
	sweep: benchSweep,
	"sweep-memory": benchSweepMemory,
	programs: benchPrograms,
	python: benchPython,
	go: benchGo,
	exercise: benchExercise,
	project: benchProject,
	"step-lines": benchStepLines,
	"failing-go": benchFailingGo,
	"failing-exercise": benchFailingExercise,
	designs: benchDesigns,
	"passing-go": benchPassingGo,
	"whole-sets": benchWholeSets,
	checkers: benchCheckers,
	service: benchService,
	"many-runs": benchManyRuns,
	window: benchWindow,
	"real-time": () => benchRealTime(busiestLabs),
	"real-time-all": ({ labs }) => benchRealTime(labs),
	"one-computer": benchOneComputer,
	pool: benchPool,
	"one-file": benchOneFile,
	"page-start": benchPageStart,
	"lab-start": benchLabStart,
	playing: benchPlaying,
	"own-threads": benchOwnThreads,
	"editor-run": benchEditorRun,
	"first-run": benchFirstRun,
	"window-memory": benchWindowMemory,
	"free-play": benchFreePlay,
	"desktop-start": benchDesktopStart,
	desktop: benchDesktop,
};
/** Benchmarks that take too long to run by default, or need Electron. */
const onlyWhenNamed: ReadonlySet<string> = new Set([
	"real-time-all",
	"own-threads",
	"window-memory",
	"free-play",
	"why",
	"python",
	"failing-go",
	"passing-go",
	"desktop-start",
	"desktop",
]);
/** Benchmarks that measure the baseline themselves. */
const selfComparing: ReadonlySet<string> = new Set([
	"command-line",
	"search",
	"why",
	"timeline-export",
	"simulators",
	"failing-go",
	"failing-exercise",
	"passing-go",
	"whole-sets",
	"page-start",
	"lab-start",
	"playing",
	"desktop-start",
	"desktop",
]);

function printSummary({ name, runs, metrics, target, isTargetMet, note }: BenchSummary): void {
	process.stdout.write(`${name}: ${isTargetMet ? "met" : "MISSED"}, ${runs} runs\n  target  ${target}\n`);
	for (const [metric, { median, min, max }] of Object.entries(metrics))
		process.stdout.write(`  metric  ${metric}: ${median} (${min} to ${max})\n`);
	process.stdout.write(`  note    ${note}\n\n`);
}

exitWithNpm();
restoreWorkingDirectory();
// The programs that are measured start with the cache that the `quorate` command gives them.
process.env.NODE_COMPILE_CACHE ??= compileCacheDirectory;

const defaultOut = join(import.meta.dirname, "..", "..", "bench-results", "bench.json");
const { values, positionals } = parseArgs({
	allowPositionals: true,
	options: {
		out: { type: "string", default: defaultOut },
		runs: { type: "string", default: "5" },
		baseline: { type: "string" },
		lab: { type: "string", multiple: true },
		small: { type: "boolean", default: false },
	},
});
const runCount = Number(values.runs);
if (!Number.isInteger(runCount) || runCount < 1) {
	process.stderr.write(`--runs must be a whole number from 1; got ${values.runs}\n`);
	process.exit(2);
}
const unknown = positionals.filter((name) => !Object.hasOwn(benchmarks, name));
if (unknown.length > 0) {
	process.stderr.write(`unknown benchmark: ${unknown.join(", ")}; available: ${Object.keys(benchmarks).join(", ")}\n`);
	process.exit(2);
}
const baseline = values.baseline === undefined ? null : resolve(values.baseline);
if (baseline !== null && !existsSync(cliOf(baseline))) {
	process.stderr.write(`--baseline must be a checkout of Quorate after npm ci; got ${baseline}\n`);
	process.exit(2);
}
const options: BenchOptions = { baseline, labs: values.lab, isSmall: values.small };
const results: BenchSummary[] = [];
for (const [name, measure] of Object.entries(benchmarks)) {
	if (positionals.length > 0 ? !positionals.includes(name) : onlyWhenNamed.has(name)) continue;
	const runs: BenchResult[] = [];
	while (runs.length < runCount) {
		const run = await measure(options);
		const baselineMetrics = selfComparing.has(name) ? {} : await measureInBaseline(name, options);
		runs.push({ ...run, metrics: { ...run.metrics, ...baselineMetrics } });
	}
	const result = summarise(runs);
	printSummary(result);
	results.push(result);
}
mkdirSync(dirname(values.out), { recursive: true });
writeFileSync(
	values.out,
	`${JSON.stringify({ node: process.version, platform: `${process.platform}-${process.arch}`, results }, null, "\t")}\n`,
);
process.stdout.write(
	`${results.filter(({ isTargetMet }) => isTargetMet).length} of ${results.length} targets met; written to ${values.out}\n`,
);
