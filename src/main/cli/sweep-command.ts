/** `quorate sweep`: runs a lab for many seeds and parameter values, and writes a row for each run. Thread: main. */
import { rmSync } from "node:fs";
import type { Command } from "commander";
import { type Part, partSize, wholeBatch } from "../../shared/batch/part.ts";
import { type SweepRow, sweepRow } from "../../shared/batch/sweep-row.ts";
import { combinationCount, runCount, type SweepSpec } from "../../shared/batch/sweep-spec.ts";
import { SweepSummary } from "../../shared/batch/sweep-summary.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type BatchIdentity, identifyBatch, identityDifference } from "../batch/identity.ts";
import { type JournalHeader, JournalWriter, readJournal } from "../batch/journal.ts";
import { findParts, journalPath, mergeParts } from "../batch/merge.ts";
import { prepareSweep, runSweep, validateSweep } from "../batch/sweep.ts";
import type { SweepSetup } from "../batch/sweep-job.ts";
import { writeSweepCsv } from "../batch/sweep-table.ts";
import { readLab, resolveLabName, takenLabNameWarnings } from "../run/lab-catalog.ts";
import { seedDefault } from "../run/options.ts";
import type { WorkLimits } from "../threads/task-pool.ts";
import {
	addRunLimitOptions,
	type BatchContext,
	collect,
	parsePartFlags,
	parseRunLimits,
	type RunLimitFlags,
	requireWritableOut,
	withBatchControls,
} from "./batch-flags.ts";
import { type ExitCode, exitCodes } from "./exit-codes.ts";
import { formatCount, pluralise } from "./format.ts";
import { type LibraryFlag, libraryOf } from "./library-flag.ts";
import { requireNoOverwrite } from "./output-file.ts";
import { addPoolOptions, type PoolFlags, parseWorkLimits } from "./pool-flags.ts";
import { parsePositiveDuration, parseSettings, parseWholeNumber, type RunFlags } from "./run-flags.ts";
import { type SweepDetails, sweepDetails, sweepReportLines } from "./sweep-report.ts";
import type { Terminal } from "./terminal.ts";

interface SweepFlags
	extends PoolFlags,
		LibraryFlag,
		RunLimitFlags,
		Pick<RunFlags, "variant" | "seed" | "until" | "set" | "at" | "exploreRaces" | "force"> {
	readonly seeds?: string;
	readonly measure: readonly string[];
	readonly out?: string;
}

const seedsDefault = 100;

export function addSweepCommand(program: Command, context: BatchContext, finish: (code: ExitCode) => void): void {
	const command = program
		.command("sweep")
		.argument("[lab]", "name of a lab, or path of your own lab file")
		.description("run a lab with many seeds and parameter values, and count how often it fails")
		.option("--seeds <n>", `number of seeds for each combination of values (default: ${seedsDefault})`)
		.option("--seed <n>", "first seed (default: 1)")
		.option(
			"--set <name=values>",
			"values of a parameter, such as servers=3..9, think=100ms..1s:300ms or guard=none,lease; can be repeated",
			collect,
			[],
		)
		.option("--measure <value>", 'add a column, such as "p99 of visit"; can be repeated', collect, [])
		.option("--variant <name>", "variant of the lab")
		.option("--at <line>", 'add a command with its time, such as "6s crash web-3"; can be repeated', collect, [])
		.option("--until <duration>", "simulation time at which each run ends, such as 30s")
		.option("--explore-races", "let the seed order events that happen at the same time, to find races")
		.option("--library <folder>", "folder with your labs and lessons (default: Quorate in your home folder)")
		.option("--out <file>", "CSV file with one row for each run")
		.option("--force", "replace an existing file");
	addRunLimitOptions(addPoolOptions(command, "run")).action(async (lab: string | undefined, flags: SweepFlags) =>
		finish(await sweepCommand(lab, flags, context)),
	);
}

interface Sweep {
	readonly setup: SweepSetup;
	readonly workLimits: WorkLimits;
	readonly identity: BatchIdentity;
	readonly details: SweepDetails;
}

function readSweep(labName: string, flags: SweepFlags): Sweep {
	const spec: SweepSpec = {
		variant: flags.variant ?? "",
		// Not `random`: parts and a resumed sweep need the same seeds.
		firstSeed: flags.seed === undefined ? seedDefault : parseWholeNumber("--seed", flags.seed, { min: 0 }),
		seeds: flags.seeds === undefined ? seedsDefault : parseWholeNumber("--seeds", flags.seeds, { min: 1 }),
		// One by one, so that a parameter that is set twice is noticed.
		settings: flags.set
			.flatMap((text) => Object.entries(parseSettings([text])))
			.map(([name, values]) => ({ name, values })),
		story: flags.at,
		untilUs: flags.until === undefined ? null : parsePositiveDuration("--until", flags.until),
		exploreRaces: flags.exploreRaces === true,
		measures: flags.measure,
	};
	const workLimits = parseWorkLimits(flags);
	const setup = prepareSweep(readLab(resolveLabName(labName, libraryOf(flags))), spec, parseRunLimits(flags));
	const { lab, layout, limits } = setup;
	// The grid replaces the settings, so that `3..5` and `3,4,5` are the same sweep.
	const options = { ...spec, settings: layout.grid.axes, limits, workLimits: { ...workLimits, threads: undefined } };
	return {
		setup,
		workLimits,
		identity: identifyBatch("sweep", { labText: lab.text, options }),
		details: { labName, library: flags.library ?? null, spec, layout },
	};
}

async function sweepCommand(labName: string | undefined, flags: SweepFlags, context: BatchContext): Promise<ExitCode> {
	const { terminal } = context;
	const { out } = flags;
	const part = parsePartFlags(flags);
	if (out !== undefined) requireWritableOut(out, { ...flags, example: "runs.csv" });
	if (out !== undefined && flags.merge === true) return mergeSweep(labName, { ...flags, out }, terminal);
	if (labName === undefined)
		throw new QuorateError("usage", "No lab given", {
			advice: "Example: quorate sweep split-brain --seeds 200 --out runs.csv",
		});
	const sweep = readSweep(labName, flags);
	const { layout } = sweep.setup;
	for (const warning of takenLabNameWarnings(labName, libraryOf(flags))) terminal.note(`Note: ${warning}`);
	if (out === undefined) {
		const summary = new SweepSummary(layout);
		const isComplete = await execute(sweep, {
			...context,
			part,
			openSink: () => ({ append: (row, index) => summary.add(row, index) }),
		});
		return isComplete ? report(summary, sweep.details, terminal) : exitCodes.interrupted;
	}
	const path = journalPath(out, part);
	const header: JournalHeader = {
		format: 1,
		identity: sweep.identity,
		...(part ?? wholeBatch),
		total: runCount(layout.grid),
		details: sweep.details,
	};
	const openSink = (): RowSink =>
		new JournalWriter(path, header, { schema: sweepRow, canReplace: flags.force === true });
	if (!(await execute(sweep, { ...context, part, openSink }))) return exitCodes.interrupted;
	if (part !== null) {
		terminal.line(
			`Part ${part.part} of ${part.parts} is saved in ${path}. When all parts are done, give the same command with --merge instead of --part.`,
		);
		return exitCodes.ok;
	}
	const exitCode = await writeTable(readJournal(path, sweepRow), { ...flags, out, details: sweep.details }, terminal);
	rmSync(path, { force: true });
	return exitCode;
}

/** A journal, or the summary of a sweep without `--out`. */
interface RowSink {
	readonly resumed?: { readonly saved: number };
	append(row: SweepRow, index: number): void;
	close?(): void;
}

interface Execution extends BatchContext {
	readonly part: Part | null;
	/** Called once the sweep is known to be valid, so that a refused sweep leaves no file. */
	openSink(): RowSink;
}

/** @returns false if interrupted */
function execute({ setup, workLimits }: Sweep, { part, terminal, standbyPool, openSink }: Execution): Promise<boolean> {
	const { grid } = setup.layout;
	const total = partSize(runCount(grid), part ?? wholeBatch);
	const pool = standbyPool.take(workLimits);
	return withBatchControls({ terminal, label: "runs", pool }, async ({ signal, progress }) => {
		signal.addEventListener("abort", () => void pool.close());
		const size = `${pluralise(runCount(grid), "run")}: ${pluralise(combinationCount(grid), "combination")} with ${pluralise(grid.seeds, "seed")}`;
		terminal.line(part === null ? size : `${size}. Part ${part.part} of ${part.parts} has ${pluralise(total, "run")}.`);
		for (const warning of await validateSweep(setup, { pool, signal })) terminal.note(`Note: ${warning}`);
		if (signal.aborted) return false;
		const sink = openSink();
		const resumeAt = sink.resumed?.saved ?? 0;
		if (resumeAt > 0) terminal.line(`Continuing after ${pluralise(resumeAt, "saved run")}.`);
		const { status, delivered } = await runSweep(setup, {
			pool,
			signal,
			resumeAt,
			part: part ?? wholeBatch,
			onRow: (row, index) => sink.append(row, index),
			onProgress: (done) => progress.show(done, total),
		}).finally(() => sink.close?.());
		progress.end();
		const advice =
			sink.resumed === undefined
				? "With --out FILE, a stopped sweep can continue."
				: "To continue, give the same command again.";
		if (status === "cancelled")
			terminal.note(`Stopped: ${formatCount(delivered)} of ${formatCount(total)} runs are done. ${advice}`);
		return status !== "cancelled";
	});
}

/** The parts describe their sweep. If the command line does too, it must be the same one. */
function mergeSweep(
	labName: string | undefined,
	flags: SweepFlags & { readonly out: string },
	terminal: Terminal,
): Promise<ExitCode> {
	const found = findParts(flags.out, "sweep");
	const details = sweepDetails.safeParse(found.header.details).data;
	if (details === undefined || runCount(details.layout.grid) !== found.header.total)
		throw new QuorateError(
			"usage",
			`The parts of ${flags.out} are damaged, or were not written by this version of Quorate`,
		);
	const hasOptions =
		flags.set.length + flags.at.length + flags.measure.length > 0 ||
		(flags.variant ?? flags.seed ?? flags.seeds ?? flags.until ?? flags.exploreRaces) !== undefined;
	if (labName === undefined && hasOptions)
		throw new QuorateError("usage", "A merge cannot change the sweep", { advice: "Give only --merge and --out." });
	const difference =
		labName === undefined ? null : identityDifference(found.header.identity, readSweep(labName, flags).identity);
	if (difference !== null)
		throw new QuorateError("usage", `The parts of ${flags.out} were made with ${difference}`, {
			kept: "Nothing was merged.",
			advice: "To merge them as they are, give only --merge and --out.",
		});
	return writeTable(mergeParts(found, { schema: sweepRow }), { ...flags, details }, terminal);
}

interface TableOptions extends Pick<SweepFlags, "force"> {
	readonly out: string;
	readonly details: SweepDetails;
}

async function writeTable(
	rows: Iterable<SweepRow>,
	{ out, force, details }: TableOptions,
	terminal: Terminal,
): Promise<ExitCode> {
	// Again, because the file may have appeared during the sweep.
	requireNoOverwrite(out, force === true);
	const summary = await writeSweepCsv(out, details.layout, rows);
	const exitCode = report(summary, details, terminal);
	terminal.line(`${out}: ${pluralise(runCount(details.layout.grid), "row")}`);
	return exitCode;
}

/** Failed checks are the data that a sweep collects, so they do not make it fail. */
function report(summary: SweepSummary, details: SweepDetails, terminal: Terminal): ExitCode {
	for (const line of sweepReportLines(summary, details)) terminal.line(line);
	return summary.total("error") > 0 ? exitCodes.internal : exitCodes.ok;
}
