/** `quorate sweep`: runs a lab for many seeds and parameter values, and writes a row for each run. Thread: main. */

import { prepareSweep, type SweepSetup } from "../../../engine/sweep/sweep-setup.ts";
import { indexInBatch, type Part, partSize, wholeBatch } from "../../../shared/batch/part.ts";
import { type SweepRow, sweepRow } from "../../../shared/batch/sweep-row.ts";
import { combinationCount, runCount, type SweepSpec } from "../../../shared/batch/sweep-spec.ts";
import { SweepSummary } from "../../../shared/batch/sweep-summary.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { type BatchIdentity, identifyBatch, identityDifference } from "../../batch/identity.ts";
import { JournalWriter, readJournal } from "../../batch/journal.ts";
import { findParts, journalPath, mergeParts } from "../../batch/merge.ts";
import type { SavedRuns } from "../../batch/saved-runs.ts";
import { runSweep, validateSweep } from "../../batch/sweep.ts";
import {
	adoptEarlierRuns,
	archiveFinishedSweep,
	findLatestSweep,
	isEarlierTable,
	type JournaledSweep,
	type SweepDetails,
	type SweepHeader,
	summariseSavedRuns,
	toSweepHeader,
} from "../../batch/sweep-journals.ts";
import { writeSweepCsv } from "../../batch/sweep-table.ts";
import { readLab, resolveLabName, takenLabNameWarnings } from "../../catalog/lab-catalog.ts";
import { requireFileType } from "../../files/file-type.ts";
import { engineContext } from "../../run/engine-context.ts";
import { seedDefault } from "../../run/options.ts";
import type { WorkLimits } from "../../threads/task-pool.ts";
import { type AttachFlag, attachOption, readAttachFlag, withAttachedFiles } from "../attach-flag.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { formatCount } from "../format.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import { requireNoOverwrite } from "../output-file.ts";
import { addPoolOptions, type PoolFlags, parseWorkLimits } from "../pool-flags.ts";
import { collect, parsePositiveDuration, parseSettings, parseWholeNumber, type RunFlags } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import {
	addRunLimitOptions,
	type BatchContext,
	parsePartFlags,
	parseRunLimits,
	type RunLimitFlags,
	requireWritableOut,
	withBatchControls,
} from "./batch-flags.ts";
import { curveLines, sweepReportLines } from "./sweep-report.ts";

interface SweepFlags
	extends AttachFlag,
		PoolFlags,
		LibraryFlag,
		RunLimitFlags,
		Pick<RunFlags, "variant" | "seed" | "until" | "set" | "at" | "exploreRaces" | "force"> {
	readonly seeds?: string;
	readonly measure: readonly string[];
	readonly out?: string;
	readonly summary?: boolean;
}

/** What a sweep needs once its setup is known. */
type ExecutionFlags = AttachFlag & PoolFlags & LibraryFlag & Pick<SweepFlags, "out" | "force">;
type TableFlags = ExecutionFlags & { readonly out: string };

const seedsDefault = 100;

export function addSweepCommand({ program, finish, ...context }: CommandContext): void {
	const command = program
		.command("sweep")
		.argument("[lab]", "name of a lab, or a lab file")
		.description("run a lab with many seeds and parameter values, and count how often it fails")
		.option(
			"--seeds <n>",
			`seeds for each combination (default: ${seedsDefault}); a larger number reuses the runs of --out`,
		)
		.option("--seed <n>", "first seed (default: 1)")
		.option(
			"--set <name=values>",
			"values of a parameter, such as think=100ms..1s:300ms or guard=none,lease; repeatable",
			collect,
			[],
		)
		.option("--measure <value>", 'add a column, such as "p99 of visit"; repeatable', collect, [])
		.option("--variant <name>", "variant of the lab")
		.option("--at <line>", 'add a command with its time, such as "6s crash web-3"; repeatable', collect, [])
		.option(...attachOption)
		.option("--until <duration>", "simulation time at which a run ends, such as 30s")
		.option("--explore-races", "let the seed order simultaneous events, to find races")
		.option("--library <folder>", "folder with your labs and lessons (default: your library)")
		.option("--out <file>", "CSV file with one row for each run")
		.option("--summary", "only summarise the runs saved for --out so far")
		.option("--force", "replace an existing file");
	addRunLimitOptions(addPoolOptions(command, "run")).action(async (lab: string | undefined, flags: SweepFlags) =>
		finish(await sweepCommand(lab, flags, context)),
	);
}

interface Sweep extends JournaledSweep {
	readonly setup: SweepSetup;
	readonly workLimits: WorkLimits;
}

function readSetup(labName: string, flags: SweepFlags): SweepSetup {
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
	return prepareSweep(
		engineContext,
		withAttachedFiles(readLab(resolveLabName(labName, libraryOf(flags))), readAttachFlag(flags)),
		spec,
		parseRunLimits(flags),
	);
}

interface SweepSource {
	readonly labName: string;
	readonly flags: ExecutionFlags;
}

function toSweep(setup: SweepSetup, { labName, flags }: SweepSource): Sweep {
	const workLimits = parseWorkLimits(flags);
	const { lab, spec, layout, limits } = setup;
	// The grid replaces the settings, so that `3..5` and `3,4,5` are the same sweep.
	const settings = spec.question === undefined ? layout.grid.axes : spec.settings;
	const options = { ...spec, settings, limits, workLimits: { ...workLimits, threads: undefined } };
	const identityWith = (seeds: number): BatchIdentity =>
		identifyBatch("sweep", { labText: lab.text, options: { ...options, seeds } });
	const header: SweepHeader = {
		format: 1,
		identity: identityWith(spec.seeds),
		...(parsePartFlags(flags) ?? wholeBatch),
		total: runCount(layout.grid),
		details: {
			labName,
			library: flags.library ?? null,
			...(flags.attach.length > 0 && { attach: flags.attach }),
			spec,
			layout,
		},
	};
	return { setup, workLimits, header, identityWith };
}

async function sweepCommand(labName: string | undefined, flags: SweepFlags, context: BatchContext): Promise<ExitCode> {
	const { terminal } = context;
	const { out } = flags;
	parsePartFlags(flags);
	if (flags.summary === true) return summariseSweep(labName, flags, terminal);
	requireFileType(out, "csv");
	// Whether an existing table may be replaced depends on the sweep.
	if (out !== undefined) requireWritableOut(out, { force: true, example: "runs.csv" });
	if (out !== undefined && flags.merge === true) return mergeSweep(labName, { ...flags, out }, terminal);
	if (labName === undefined)
		throw new QuorateError("usage", "No lab given", {
			advice: "Example: quorate sweep split-brain --seeds 200 --out runs.csv",
		});
	const setup = readSetup(labName, flags);
	for (const warning of takenLabNameWarnings(labName, libraryOf(flags))) terminal.note(`Note: ${warning}`);
	return runPreparedSweep(setup, { labName, flags }, context);
}

/** Runs a sweep, with a journal if it has `--out`, and prints its results. */
export async function runPreparedSweep(
	setup: SweepSetup,
	source: SweepSource,
	context: BatchContext,
): Promise<ExitCode> {
	const { terminal } = context;
	const { flags } = source;
	const { out } = flags;
	const part = parsePartFlags(flags);
	const sweep = toSweep(setup, source);
	if (out !== undefined) return runJournaled(sweep, { ...flags, out }, { ...context, part });
	const summary = new SweepSummary(sweep.setup.layout);
	const openOutput = (): Output => ({ sink: { append: (row, index) => summary.add(row, index) } });
	const isComplete = await execute(sweep, { ...context, part, openOutput });
	const exitCode = report(summary, sweep.header.details, terminal);
	if (isComplete) return exitCode;
	terminal.note(`${stoppedText(summary)} With --out FILE, a stopped sweep can continue.`);
	return exitCodes.interrupted;
}

const stoppedText = ({ runs, layout }: SweepSummary): string =>
	`Stopped: ${formatCount(runs)} of ${formatCount(runCount(layout.grid))} runs are done.`;

async function runJournaled(
	sweep: Sweep,
	flags: TableFlags,
	context: Omit<Execution, "openOutput">,
): Promise<ExitCode> {
	const { header } = sweep;
	const { out } = flags;
	const { part, terminal } = context;
	const path = journalPath(out, part);
	if (part === null) await requireReplaceableTable(header, flags);
	const openOutput = (): Output => ({
		earlier: adoptEarlierRuns(out, part, sweep),
		sink: new JournalWriter(path, header, { schema: sweepRow, canReplace: flags.force === true }),
	});
	if (!(await execute(sweep, { ...context, openOutput }))) {
		const summary = summariseSavedRuns(out, header);
		report(summary, header.details, terminal);
		terminal.note(`${stoppedText(summary)} To continue, give the same command again.`);
		return exitCodes.interrupted;
	}
	if (part !== null) {
		terminal.line(
			`Part ${part.part} of ${part.parts} is saved in ${path}. When all parts are done, give the same command with --merge instead of --part.`,
		);
		return exitCodes.ok;
	}
	const exitCode = await writeTable(readJournal(path, sweepRow), { ...flags, header }, terminal);
	archiveFinishedSweep(out, header, null);
	return exitCode;
}

interface Output {
	/** A journal, or the summary of a sweep without `--out`. */
	readonly sink: {
		readonly resumed?: { readonly saved: number };
		append(row: SweepRow, index: number): void;
		close?(): void;
	};
	readonly earlier?: SavedRuns | undefined;
}

interface Execution extends BatchContext {
	readonly part: Part | null;
	/** Called once the sweep is known to be valid, so that a refused sweep leaves no file. */
	openOutput(): Output;
}

/** The runs of a part that are saved in its own journal or in those of earlier stages. */
function countSaved({ sink, earlier }: Output, part: Part, total: number): number {
	let count = sink.resumed?.saved ?? 0;
	for (let position = count; position < total; position++)
		if (earlier?.has(indexInBatch(position, part)) === true) count++;
	return count;
}

/** @returns false if interrupted */
function execute(
	{ setup, workLimits }: Sweep,
	{ part, terminal, standbyPool, openOutput }: Execution,
): Promise<boolean> {
	const { grid } = setup.layout;
	const total = partSize(runCount(grid), part ?? wholeBatch);
	const pool = standbyPool.take(workLimits);
	return withBatchControls({ terminal, label: "runs", pool }, async ({ signal, progress }) => {
		signal.addEventListener("abort", () => void pool.close());
		const size = `${pluralise(runCount(grid), "run")}: ${pluralise(combinationCount(grid), "combination")} with ${pluralise(grid.seeds, "seed")}`;
		terminal.line(part === null ? size : `${size}. Part ${part.part} of ${part.parts} has ${pluralise(total, "run")}.`);
		for (const warning of await validateSweep(setup, { pool, signal })) terminal.note(`Note: ${warning}`);
		if (signal.aborted) return false;
		const { sink, earlier } = openOutput();
		const savedCount = countSaved({ sink, earlier }, part ?? wholeBatch, total);
		if (savedCount > 0) terminal.line(`Continuing after ${pluralise(savedCount, "saved run")}.`);
		const { status } = await runSweep(setup, {
			pool,
			signal,
			earlier,
			resumeAt: sink.resumed?.saved ?? 0,
			part: part ?? wholeBatch,
			onRow: (row, index) => sink.append(row, index),
			onProgress: (done) => progress.show(done, total),
		}).finally(() => sink.close?.());
		return status !== "cancelled";
	});
}

const hasSweepOptions = (flags: SweepFlags): boolean =>
	flags.set.length + flags.at.length + flags.attach.length + flags.measure.length > 0 ||
	(flags.variant ?? flags.seed ?? flags.seeds ?? flags.until ?? flags.exploreRaces) !== undefined;

function summariseSweep(labName: string | undefined, flags: SweepFlags, terminal: Terminal): ExitCode {
	const { out } = flags;
	if (out === undefined || hasSweepOptions(flags) || (labName ?? flags.part ?? flags.merge) !== undefined)
		throw new QuorateError("usage", "A summary reads the saved runs of a sweep", {
			advice: "Give only --summary and --out.",
		});
	const header = findLatestSweep(out);
	return report(summariseSavedRuns(out, header), header.details, terminal);
}

/** The parts describe their sweep. If the command line does too, it must be the same one. */
async function mergeSweep(
	labName: string | undefined,
	flags: SweepFlags & TableFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	const found = findParts(flags.out, "sweep");
	const header = toSweepHeader(found.header);
	if (header === undefined)
		throw new QuorateError(
			"usage",
			`The parts of ${flags.out} are damaged, or were not written by this version of Quorate`,
		);
	if (labName === undefined && hasSweepOptions(flags))
		throw new QuorateError("usage", "A merge cannot change the sweep", { advice: "Give only --merge and --out." });
	const difference =
		labName === undefined
			? null
			: identityDifference(header.identity, toSweep(readSetup(labName, flags), { labName, flags }).header.identity);
	if (difference !== null)
		throw new QuorateError("usage", `The parts of ${flags.out} were made with ${difference}`, {
			kept: "Nothing was merged.",
			advice: "To merge them as they are, give only --merge and --out.",
		});
	const mergeRows = (): Iterable<SweepRow> => mergeParts(found, { schema: sweepRow });
	const exitCode = await writeTable(mergeRows(), { ...flags, header }, terminal);
	archiveFinishedSweep(flags.out, header, mergeRows());
	return exitCode;
}

async function requireReplaceableTable(header: SweepHeader, { out, force }: TableFlags): Promise<void> {
	requireNoOverwrite(out, force === true || (await isEarlierTable(out, header)));
}

async function writeTable(
	rows: Iterable<SweepRow>,
	{ header, ...flags }: TableFlags & { readonly header: SweepHeader },
	terminal: Terminal,
): Promise<ExitCode> {
	// The file may have appeared or changed during the sweep.
	await requireReplaceableTable(header, flags);
	const summary = await writeSweepCsv(flags.out, header.details.layout, rows);
	const exitCode = report(summary, header.details, terminal);
	terminal.line(`${flags.out}: ${pluralise(header.total, "row")}`);
	return exitCode;
}

/** Failed checks are the data that a sweep collects, so they do not make it fail. */
function report(summary: SweepSummary, details: SweepDetails, terminal: Terminal): ExitCode {
	const { question } = details.spec;
	const lines = question === undefined ? sweepReportLines(summary, details) : curveLines(question, summary);
	for (const line of lines) terminal.line(line);
	return summary.total("error") > 0 ? exitCodes.internal : exitCodes.ok;
}
