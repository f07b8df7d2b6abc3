/** `quorate export`: converts a session to another tool's format, to a file or stdout. */

import { dirname, join, parse } from "node:path";
import { setImmediate as turn } from "node:timers/promises";
import { replayWarning } from "../../../contract/capabilities.ts";
import { type DrawingTheme, drawingThemes } from "../../../drawing/palette.ts";
import type { Explanation } from "../../../shared/batch/explanation.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { isSearchError, parseSearch } from "../../../shared/events/search-query.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { carriesAttachments, describeAttachments } from "../../../shared/session/attachment-text.ts";
import { type ExportChoice, exportChoices, exportFormatInfo } from "../../../shared/session/export-formats.ts";
import { parseDurationUs } from "../../../shared/units.ts";
import { type ExplainOptions, explainFailures } from "../../batch/why/explain-session.ts";
import { type DrawingOptions, type ExportSource, exportSession } from "../../export/export.ts";
import { progressSource } from "../../export/progress-source.ts";
import { makeReplay } from "../../export/replay.ts";
import type { ExportFilter } from "../../export/source.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { requireFileType, requireFolderName } from "../../files/file-type.ts";
import type { ByteSink } from "../../files/output-file.ts";
import { writeOutputFile } from "../../files/output-file.ts";
import { attachmentNamesOf } from "../../run/attachment-names.ts";
import { planNeeds } from "../../run/plan-needs.ts";
import type { Session } from "../../session-store/reader.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { Interrupts } from "../interrupts.ts";
import { rejectBinaryOnTerminal, requireNoOverwrite } from "../output-file.ts";
import { collect, parseChoice } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import { withExperimentProgress } from "./explanation-output.ts";
import { findStory } from "./export-story.ts";
import { forEachSession } from "./session-batch.ts";
import { type FilterFlags, parseBranch, parseFilterFlags, type ReadFlags } from "./sessions.ts";

interface ExportFlags extends FilterFlags, ReadFlags {
	readonly format: string;
	readonly out?: string;
	readonly force?: boolean;
	readonly search?: string;
	readonly at?: string;
	readonly theme?: string;
	readonly order?: string;
	readonly everyEvent?: boolean;
	readonly story?: boolean;
	readonly why: boolean;
	readonly notes?: boolean;
}

/** Thrown when the reader closes the pipe or the user cancels. */
class ExportAborted extends Error {}

const orders = ["time", "causal", "vector"] as const;
const timeBases = { time: "true", causal: "causal", vector: "vector" } as const;
const progressIntervalMs = 2_000;

export function addExportCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("export")
		.argument("<files...>", "session files, or their folders")
		.description("export a saved run for other programs")
		.requiredOption(
			"--format <name>",
			exportChoices.map((format) => `${format}: ${exportFormatInfo[format].summary}`).join("; "),
		)
		.option("--out <file>", "file, or folder for several runs (default: standard output)")
		.option("--force", "replace an existing file")
		.option("--from <time>", "first time, such as 5s")
		.option("--to <time>", "last time")
		.option("--node <name>", "only events of this node; also web-* or @region; repeatable", collect, [])
		.option("--kind <kind>", "only this kind of event, or control, network or node; repeatable", collect, [])
		.option("--search <line>", "only events that match, such as 'node=web-3 kind=message text~/503/'")
		.option(
			"--at <time>",
			"time to draw in svg-topology and html or to open a replay at (default: the end), or to mark in svg-timeline",
		)
		.option(
			"--story",
			"svg-topology and svg-timeline: draw why the run failed, for the first failure or the one nearest to --at",
		)
		.option(
			"--every-event",
			"svg-timeline: draw events instead of states, as --kind, --search and a logical --order do",
		)
		.option("--theme <name>", "colours of drawings: light or dark (default: light)")
		.option(
			"--order <name>",
			"order of svg-timeline: time, causal (Lamport time) or vector (vector clocks) (default: time)",
		)
		.option("--no-why", "html: leave out the search for causes")
		.option("--notes", "replay: include the notes")
		.option("--branch <n>", "branch (default: 0, the main branch)")
		.option("--salvage", "read the undamaged part of a damaged file")
		.action(async (files: readonly string[], flags: ExportFlags) =>
			finish(await exportCommand(files, flags, terminal)),
		);
}

async function exportCommand(paths: readonly string[], flags: ExportFlags, terminal: Terminal): Promise<ExitCode> {
	const format = parseChoice("format", flags.format, exportChoices);
	const drawing = parseDrawingOptions(flags);
	if (format === "replay") rejectFilters(flags);
	const hasStory = flags.story === true;
	if (hasStory) checkStory(format, flags);
	if (flags.everyEvent === true && format !== "svg-timeline")
		throw new QuorateError("usage", "--every-event is only for the format svg-timeline", { advice: "Leave it out." });
	const usedPaths = new Set<string>();
	return forEachSession(paths, flags, terminal, async (session, batchItem) => {
		const branch = parseBranch(session, flags.branch);
		const filter: ExportFilter = {
			...parseFilterFlags(flags, session.plan),
			...parseSearchFlag(flags.search, session.plan),
			branch,
		};
		if (format === "replay") checkReplay(session, branch, terminal);
		const subject = batchItem === null ? "The export" : `The export of ${batchItem.label}`;
		const contents = carriesAttachments(format) ? describeAttachments(subject, attachmentNamesOf(session)) : null;
		if (contents !== null) terminal.note(printable(contents));
		const write = async (sink: ByteSink, source: ExportSource = session): Promise<void> => {
			if (format === "replay")
				return sink.write(await makeReplay(session, { branch, atUs: drawing.atUs, hasNotes: flags.notes === true }));
			const explanation = format === "html" && flags.why ? await explain(session, branch, terminal) : null;
			// A drawing names no cure, so it needs no runs with other values.
			const explainFaults = () => explain(session, branch, terminal, { omitsOtherValues: true });
			const story = hasStory ? await findStory(session, { atUs: drawing.atUs, explain: explainFaults }) : undefined;
			if (format === "svg-timeline" && story?.arrows.length === 0)
				terminal.note("This failure has no request to draw, so the timeline shows the whole run.");
			await exportSession(source, format, sink, { filter, drawing: { ...drawing, story }, explanation });
		};
		const fileOptions = { force: flags.force === true, session, branch, format, terminal, write };
		if (batchItem !== null) {
			requireFolderName(flags.out);
			const out = uniqueOutputPath(flags.out, `${batchItem.name}.${exportFormatInfo[format].extension}`, usedPaths);
			return exportToFile(out, { ...fileOptions, onSaved: () => terminal.line(`${batchItem.label}: saved as ${out}`) });
		}
		if (flags.out === undefined) return exportToStdout(format, terminal, write);
		// The table for Excel has tabs between its cells.
		requireFileType(flags.out, exportFormatInfo[format].extension, ...(format === "csv-excel" ? ["tsv"] : []));
		return exportToFile(flags.out, { ...fileOptions, onSaved: () => terminal.note(`Saved as ${flags.out}`) });
	});
}

function checkStory(
	format: ExportChoice,
	{ from, to, search, kind = [], order = "time", everyEvent }: ExportFlags,
): void {
	if (format === "svg-topology") return;
	if (format !== "svg-timeline")
		throw new QuorateError("usage", "--story is only for the formats svg-topology and svg-timeline", {
			advice: "Leave it out. A report and a replay show why a run failed without it.",
		});
	if (order !== "time" || [from, to, search, everyEvent, ...kind].some((flag) => flag !== undefined))
		throw new QuorateError("usage", "With --story, a timeline shows the messages of one request", {
			advice: "Leave out --from, --to, --kind, --search, --order and --every-event.",
		});
}

function rejectFilters({ from, to, search, node = [], kind = [] }: ExportFlags): void {
	if ([from, to, search, ...node, ...kind].some((flag) => flag !== undefined))
		throw new QuorateError("usage", "A replay always contains the whole run", {
			advice: "Leave out --from, --to, --node, --kind and --search.",
		});
}

/** Only the window knows the learner, and so whether a hidden fault has been found. */
function checkReplay(session: Session, branch: number, terminal: Terminal): void {
	const { plan } = session;
	if (plan.hiddenFaults !== undefined)
		throw new QuorateError("usage", "This run has a hidden fault, which a replay would give away", {
			advice: "Once the questions about the fault are answered, you can export the replay in the window.",
		});
	const warning = replayWarning(planNeeds(plan, [...session.commands(branch)]));
	if (warning !== null) terminal.note(warning);
}

async function explain(
	session: Session,
	branch: number,
	terminal: Terminal,
	limits: Pick<ExplainOptions, "omitsOtherValues"> = {},
): Promise<Explanation | null> {
	const { explanation, isCancelled } = await withExperimentProgress(terminal, ({ onPartial: _, ...options }) =>
		explainFailures(session, branch, { ...options, ...limits }),
	);
	if (isCancelled) throw new ExportAborted();
	return explanation;
}

/** Returns a unique path in `folder` for one export of a batch. */
function uniqueOutputPath(folder: string | undefined, name: string, usedPaths: Set<string>): string {
	if (folder === undefined)
		throw new QuorateError("usage", "Several sessions cannot be written to standard output", {
			advice: "Use --out FOLDER: each session gets a file there.",
		});
	const { dir, base } = parse(name);
	const dot = base.indexOf(".", 1);
	for (let suffixNumber = 1; ; suffixNumber++) {
		const path = join(
			folder,
			dir,
			suffixNumber === 1 ? base : `${base.slice(0, dot)}-${suffixNumber}${base.slice(dot)}`,
		);
		// Some file systems are case-insensitive.
		if (usedPaths.has(path.toLowerCase())) continue;
		usedPaths.add(path.toLowerCase());
		makeFolderSync(dirname(path), { isPrivate: false });
		return path;
	}
}

function parseDrawingOptions({ at, theme, order, everyEvent }: ExportFlags): DrawingOptions {
	return {
		isEveryEvent: everyEvent === true,
		...(at === undefined ? {} : { atUs: parseDurationUs(at) }),
		...(theme === undefined ? {} : { theme: parseChoice<DrawingTheme>("theme", theme, drawingThemes) }),
		...(order === undefined ? {} : { timeBase: timeBases[parseChoice("order", order, orders)] }),
	};
}

function parseSearchFlag(line: string | undefined, plan: Plan): Pick<ExportFilter, "search" | "searchLine"> {
	if (line === undefined) return {};
	const search = parseSearch(line, plan);
	if (isSearchError(search))
		throw new QuorateError(
			"usage",
			`Error in --search at "${line.slice(search.at, search.at + 40)}": ${search.message}`,
		);
	return { search, searchLine: line.trim() };
}

async function exportToStdout(
	format: ExportChoice,
	terminal: Terminal,
	write: (sink: ByteSink) => Promise<void>,
): Promise<ExitCode> {
	if (exportFormatInfo[format].isBinary) rejectBinaryOnTerminal(format, terminal);
	const sink: ByteSink = {
		async write(bytes) {
			terminal.writeExport(bytes);
			await terminal.drained();
			if (terminal.isPipeClosed) throw new ExportAborted();
		},
	};
	try {
		await write(sink);
	} catch (error) {
		if (!(error instanceof ExportAborted)) throw error;
		if (!terminal.isPipeClosed) return exitCodes.interrupted;
	}
	return exitCodes.ok;
}

interface ExportFileOptions {
	readonly force: boolean;
	readonly session: Session;
	readonly branch: number;
	readonly format: ExportChoice;
	readonly terminal: Terminal;
	readonly write: (sink: ByteSink, source: ExportSource) => Promise<void>;
	readonly onSaved: () => void;
}

async function exportToFile(path: string, options: ExportFileOptions): Promise<ExitCode> {
	const { force, terminal, write } = options;
	requireNoOverwrite(path, force);
	let isCancelled = false;
	const interrupts = new Interrupts(
		terminal,
		() => {
			isCancelled = true;
		},
		() => terminal.note("Export cancelled. Press Ctrl-C again to quit now."),
	);
	const progress = new Progress(options);
	const onYield = async (): Promise<void> => {
		await turn(); // yield to the event loop, so that Ctrl-C is handled
		if (isCancelled) throw new ExportAborted();
		progress.print();
	};
	try {
		await writeOutputFile(path, (sink) => write(sink, progress.source), { onYield });
		options.onSaved();
		return exitCodes.ok;
	} catch (error) {
		if (error instanceof ExportAborted) return exitCodes.interrupted;
		throw error;
	} finally {
		interrupts.release();
	}
}

/** Prints throttled progress to an interactive terminal. */
class Progress {
	readonly source: ExportSource;
	readonly #terminal: Terminal;
	#ratio = 0;
	#lastPrintedMs = performance.now();

	constructor({ session, branch, format, terminal }: ExportFileOptions) {
		this.#terminal = terminal;
		this.source = progressSource({
			session,
			branch,
			eventCount: session.head(branch).eventCount,
			format,
			onProgress: (done, total) => {
				this.#ratio = done / total;
			},
		});
	}

	print(): void {
		const nowMs = performance.now();
		if (!this.#terminal.isInteractive || nowMs - this.#lastPrintedMs < progressIntervalMs) return;
		this.#lastPrintedMs = nowMs;
		this.#terminal.note(`Exporting: ${Math.floor(this.#ratio * 100)}%`);
	}
}
