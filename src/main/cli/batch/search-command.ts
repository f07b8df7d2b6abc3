/** `quorate search`: runs a lab under random faults, and shrinks the first failure. Thread: main. */

import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { prepareSearch, type SearchSetup } from "../../../engine/search/search-setup.ts";
import { type Part, partSize, wholeBatch } from "../../../shared/batch/part.ts";
import { labSearchSpec } from "../../../shared/batch/test-spec.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import { pluralise } from "../../../shared/plural.ts";
import { faultKinds, faultKindWords, parseFaultKinds } from "../../../shared/search/fault-kinds.ts";
import {
	hasFailure,
	type SearchProgress,
	type SearchResult,
	type SearchSpec,
	type SeedResult,
	searchDefaults,
	searchLimits,
	seedResult,
} from "../../../shared/search/search-spec.ts";
import { type BatchIdentity, identifyBatch, identityDifference } from "../../batch/identity.ts";
import { JournalWriter, readJournal } from "../../batch/journal.ts";
import { findParts, journalPath, mergeParts } from "../../batch/merge.ts";
import { findFailure, type SeedStore } from "../../batch/search.ts";
import { failureOverrides, saveFailure } from "../../batch/search-session.ts";
import { readLab, resolveLabName, takenLabNameWarnings } from "../../catalog/lab-catalog.ts";
import { requireFileType } from "../../files/file-type.ts";
import { removeSync } from "../../files/held-file.ts";
import { engineContext } from "../../run/engine-context.ts";
import { parseSeed } from "../../run/options.ts";
import { runArguments } from "../../run/run-arguments.ts";
import { requireNewSessionPath } from "../../run/session-file.ts";
import { checkedPath } from "../../session-store/session-path.ts";
import type { WorkLimits } from "../../threads/task-pool.ts";
import { type AttachFlag, attachOption, readAttachFlag, withAttachedFiles } from "../attach-flag.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { type LibraryFlag, libraryOf, libraryOption } from "../library-flag.ts";
import { requireNoOverwrite } from "../output-file.ts";
import { ownCommand } from "../own-command.ts";
import { addPoolOptions, type PoolFlags, parseWorkLimits } from "../pool-flags.ts";
import { Progress } from "../progress.ts";
import { collect, parsePositiveDuration, parseSettings, parseWholeNumber, type RunFlags } from "../run-flags.ts";
import {
	addRunLimitOptions,
	type BatchContext,
	parsePartFlags,
	parseRunLimits,
	type RunLimitFlags,
	requireWritableOut,
	withBatchControls,
} from "./batch-flags.ts";
import { SearchPace } from "./search-pace.ts";
import {
	firstReportLine,
	type SearchReport,
	searchReportJson,
	searchReportLines,
	searchTitle,
} from "./search-report.ts";

type SharedRunFlags = Pick<
	RunFlags,
	"variant" | "seed" | "until" | "set" | "at" | "scenario" | "exploreRaces" | "save" | "force" | "json"
>;

interface SearchFlags extends AttachFlag, PoolFlags, LibraryFlag, RunLimitFlags, SharedRunFlags {
	readonly seeds?: string;
	readonly check: readonly string[];
	readonly faults: readonly string[];
	readonly nodes: readonly string[];
	readonly maxFaults?: string;
	readonly maxDuration?: string;
	readonly out?: string;
}

export function addSearchCommand({ program, finish, ...context }: CommandContext): void {
	const command = program
		.command("search")
		.argument("<lab>", "name of a lab, or a lab file")
		.description("try random faults until a check fails, and find the fewest that do it")
		.option(
			"--check <id>",
			"a check of the lab, or an invariant of its services; repeatable (default: all)",
			collect,
			[],
		)
		.option("--seeds <n>", `number of seeds (default: that of the lab, or ${searchDefaults.seeds})`)
		.option("--seed <n>", "first seed (default: 1)")
		.option(
			"--faults <kinds>",
			`all, or some of ${faultKindWords(faultKinds)} (default: usual ones that the services should survive)`,
			collect,
			[],
		)
		.option(
			"--nodes <targets>",
			"nodes that faults hit, such as server-* or role:web; repeatable (default: all except clients)",
			collect,
			[],
		)
		.option("--max-faults <n>", `faults in each run (default: that of the lab, or ${searchDefaults.faultsMax})`)
		.option("--max-duration <duration>", "longest fault or delay (default: an eighth of the run)")
		.option("--no-scenario", "leave out the commands of the lab's scenario")
		.option("--variant <name>", "variant of the lab")
		.option("--set <name=value>", "set a parameter of the lab; repeatable", collect, [])
		.option("--at <line>", 'add a command with its time, such as "6s crash web-3"; repeatable', collect, [])
		.option(...attachOption)
		.option("--until <duration>", "simulation time at which a run ends, such as 30s")
		.option("--explore-races", "let the seed order simultaneous events, to find races")
		.option("--save <file>", "save the failing run as a session")
		.option("--out <file>", "write the result as JSON; a stopped search can then continue")
		.option("--force", "replace an existing file")
		.option("--json", "print the result as JSON")
		.option(...libraryOption);
	addRunLimitOptions(addPoolOptions(command, "seed")).action(async (lab: string, flags: SearchFlags) =>
		finish(await searchCommand(lab, flags, context)),
	);
}

/** @param defaults from the lab's `search` section */
function parseSpec(flags: SearchFlags, defaults: SearchSpec): SearchSpec {
	if (flags.seed === "random" && flags.out !== undefined)
		throw new QuorateError("usage", "A search with --out needs fixed seeds; give --seed a number");
	return {
		...defaults,
		variant: flags.variant ?? "",
		settings: Object.entries(parseSettings(flags.set)).map(([name, value]) => ({ name, value })),
		story: flags.at,
		withoutScenario: flags.scenario === false,
		untilUs: flags.until === undefined ? null : parsePositiveDuration("--until", flags.until),
		exploreRaces: flags.exploreRaces === true,
		firstSeed: parseSeed(flags.seed),
		seeds:
			flags.seeds === undefined
				? defaults.seeds
				: parseWholeNumber("--seeds", flags.seeds, { min: 1, max: searchLimits.seeds }),
		checks: flags.check.length === 0 ? defaults.checks : flags.check,
		kinds: flags.faults.length === 0 ? defaults.kinds : parseFaultKinds(flags.faults.join(",")),
		nodes: flags.nodes.length === 0 ? defaults.nodes : flags.nodes.flatMap((targets) => targets.split(",")),
		faultsMax:
			flags.maxFaults === undefined
				? defaults.faultsMax
				: parseWholeNumber("--max-faults", flags.maxFaults, { min: 1, max: searchLimits.faults }),
		faultDurationUsMax:
			flags.maxDuration === undefined
				? defaults.faultDurationUsMax
				: parsePositiveDuration("--max-duration", flags.maxDuration),
	};
}

interface Search {
	readonly setup: SearchSetup;
	readonly workLimits: WorkLimits;
	readonly identity: BatchIdentity;
	readonly part: Part | null;
	readonly flags: SearchFlags;
}

async function searchCommand(labName: string, flags: SearchFlags, context: BatchContext): Promise<ExitCode> {
	const { terminal } = context;
	const { out, save, force = false } = flags;
	const part = parsePartFlags(flags);
	requireFileType(out, "json");
	requireFileType(save, "quorate");
	if (out !== undefined) requireWritableOut(out, { ...flags, example: "result.json" });
	if (save !== undefined && part === null) {
		if (checkedPath(save) === resolve(out ?? ""))
			throw new QuorateError("usage", "--save and --out need different files");
		if (!force) requireNewSessionPath(save);
	}
	const workLimits = parseWorkLimits(flags);
	const lab = withAttachedFiles(readLab(resolveLabName(labName, libraryOf(flags))), readAttachFlag(flags));
	const setup = prepareSearch(
		engineContext,
		lab,
		parseSpec(flags, labSearchSpec(describeLab(lab.text, lab.fileName).search)),
		parseRunLimits(flags),
	);
	const { spec, limits, space } = setup;
	const identity = identifyBatch("search", {
		labText: lab.text,
		options: { spec, limits, workLimits: { ...workLimits, threads: undefined } },
	});
	for (const warning of [...takenLabNameWarnings(labName, libraryOf(flags)), ...setup.warnings])
		terminal.note(`Note: ${warning}`);
	if (flags.json !== true && flags.merge !== true) terminal.line(searchTitle({ ...space, seeds: spec.seeds }));

	const result = await execute({ setup, workLimits, identity, part, flags }, context);
	if (result.status === "cancelled") {
		const advice =
			out === undefined
				? "With --out FILE, a stopped search can continue."
				: "To continue, give the same command again.";
		terminal.note(`Stopped after ${pluralise(result.tried.seeds, "seed")}. ${advice}`);
		return exitCodes.interrupted;
	}
	const { failure } = result;
	const repeat =
		failure &&
		runArguments({
			lab: labName,
			seed: failure.seed,
			library: flags.library,
			attach: flags.attach,
			overrides: failureOverrides(spec, failure),
		});
	const report: SearchReport = {
		...result,
		command: repeat && ownCommand(repeat),
		saved: null,
	};
	let saved: string | null = null;
	try {
		if (failure !== null && save !== undefined && part === null) {
			await saveFailure(setup, failure, { path: save, replaces: force });
			saved = save;
		}
	} finally {
		// A full disk must not cost the result of a long search.
		for (const line of flags.json === true
			? [searchReportJson({ ...report, saved })]
			: searchReportLines({ ...report, saved }))
			terminal.line(line);
	}
	if (out !== undefined && part === null) {
		requireNoOverwrite(out, force);
		writeFileSync(out, `${searchReportJson({ ...report, saved })}\n`);
		removeSync(journalPath(out, null));
	}
	if (part !== null && flags.json !== true)
		terminal.line("When all parts are done, give the same command with --merge instead of --part.");
	if (result.status !== "notFound") return exitCodes.checkFailed;
	return result.tried.errors > 0
		? exitCodes.internal
		: result.tried.runs === 0 && result.tried.seeds > 0
			? exitCodes.checkUndecided
			: exitCodes.ok;
}

function mergedSeeds({ identity }: Search, out: string): Iterable<SeedResult> {
	const found = findParts(out, "search");
	const difference = identityDifference(found.header.identity, identity);
	if (difference === null) return mergeParts(found, { schema: seedResult, isLast: hasFailure });
	throw new QuorateError("usage", `The parts of ${out} were made with ${difference}`, {
		kept: "Nothing was merged.",
		advice: "Give the command of the parts, with --merge instead of --part.",
	});
}

function execute(search: Search, { terminal, standbyPool }: BatchContext): Promise<SearchResult> {
	const { setup, identity, part, flags } = search;
	const { out } = flags;
	let journal: JournalWriter<SeedResult> | undefined;
	const openStore = (): SeedStore => {
		if (out === undefined) return { saved: [] };
		if (flags.merge === true) return { saved: mergedSeeds(search, out) };
		const path = journalPath(out, part);
		const header = { format: 1, identity, ...(part ?? wholeBatch), total: setup.spec.seeds, details: null } as const;
		journal = new JournalWriter(path, header, { schema: seedResult, canReplace: flags.force === true });
		if (journal.resumed.saved > 0) terminal.note(`Continuing after ${pluralise(journal.resumed.saved, "saved seed")}.`);
		return { saved: readJournal(path, seedResult), append: (result) => journal?.append(result) };
	};
	const pool = standbyPool.take(search.workLimits);
	const shrinking = new Progress(terminal, "faults removed");
	return withBatchControls({ terminal, label: "seeds", pool }, ({ signal, progress }) => {
		signal.addEventListener("abort", () => void pool.close());
		let isReported = false;
		const seeds = partSize(setup.spec.seeds, part ?? wholeBatch);
		const pace = new SearchPace({ threads: pool.threads, total: seeds }, (note) => {
			progress.end();
			terminal.note(note);
		});
		const onProgress = ({ phase, done, total, found }: SearchProgress): void => {
			if (phase === "searching") pace.update(done);
			else pace.end();
			if (flags.json === true) return;
			if (found !== undefined && !isReported) {
				progress.end();
				terminal.line(firstReportLine(found));
				isReported = true;
			}
			if (phase !== "explaining") (phase === "searching" ? progress : shrinking).show(done, total);
		};
		return findFailure(setup, {
			pool,
			signal,
			part,
			openStore,
			onProgress,
		}).finally(() => {
			pace.end();
			shrinking.end();
			journal?.close();
		});
	});
}
