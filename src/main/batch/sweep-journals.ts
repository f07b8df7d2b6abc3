/**
 * The journals of a sweep beside its table. A journal that is no longer appended to, because the sweep has finished or
 * has got more seeds, is archived: it is renamed to `runs.csv.seeds-100.jsonl`. Runs are reused only from archives,
 * which no process replaces while another part reads them.
 */

import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Part, wholeBatch } from "../../shared/batch/part.ts";
import { type SweepRow, sweepLayout, sweepRow } from "../../shared/batch/sweep-row.ts";
import { combinationCount, runCount, sweepLimits, sweepSpec } from "../../shared/batch/sweep-spec.ts";
import { SweepSummary } from "../../shared/batch/sweep-summary.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { moveSync, removeSync } from "../files/held-file.ts";
import { statIfExists } from "../files/stat.ts";
import { type BatchIdentity, identityDifference } from "./identity.ts";
import { type JournalHeader, JournalWriter, journalProgress, readJournal, readJournalHeader } from "./journal.ts";
import { journalPath } from "./merge.ts";
import { type RowSource, SavedRuns } from "./saved-runs.ts";
import { isSweepCsvOf } from "./sweep-table.ts";

/** Saved with each journal, so that a merge or a summary needs no other input. */
const sweepDetails = z.strictObject({
	labName: z.string(),
	library: z.string().nullable(),
	/** The values of `--attach`. */
	attach: z.array(z.string()).readonly().optional(),
	spec: sweepSpec,
	layout: sweepLayout,
});
export type SweepDetails = Infer<typeof sweepDetails>;

export interface SweepHeader extends JournalHeader {
	readonly details: SweepDetails;
}

interface SweepJournal extends SweepHeader {
	readonly path: string;
}

export interface JournaledSweep {
	readonly header: SweepHeader;
	/** The identity that the sweep would have with this number of seeds. */
	identityWith(seeds: number): BatchIdentity;
}

const archiveSuffix = /^\.seeds-\d+(\.part-\d+-of-\d+)?\.jsonl$/;
const journalSuffix = /^\.(progress|part-\d+-of-\d+|seeds-\d+(\.part-\d+-of-\d+)?)\.jsonl$/;

const seedsOf = ({ details }: SweepHeader): number => details.layout.grid.seeds;

function archivePath(out: string, header: SweepHeader): string {
	const name = `${out}.seeds-${seedsOf(header)}`;
	return header.parts === 1 ? `${name}.jsonl` : journalPath(name, header);
}

/** @returns undefined if the header is not that of a valid sweep */
export function toSweepHeader(header: JournalHeader | undefined): SweepHeader | undefined {
	const details = sweepDetails.safeParse(header?.details).data;
	if (header?.identity.kind !== "sweep" || details === undefined) return undefined;
	const { grid } = details.layout;
	const isWithinLimits = header.total <= sweepLimits.runs && combinationCount(grid) <= sweepLimits.combinations;
	return runCount(grid) === header.total && isWithinLimits ? { ...header, details } : undefined;
}

function readSweepJournal(path: string): SweepJournal | undefined {
	const isFile = statIfExists(path)?.isFile() === true;
	const header = isFile ? toSweepHeader(readJournalHeader(path)) : undefined;
	return header && { ...header, path };
}

function findJournals(out: string, suffix: RegExp): readonly SweepJournal[] {
	const folder = dirname(out);
	const prefix = basename(out);
	return (existsSync(folder) ? readdirSync(folder) : [])
		.filter((name) => name.startsWith(prefix) && suffix.test(name.slice(prefix.length)))
		.sort()
		.flatMap((name) => readSweepJournal(join(folder, name)) ?? []);
}

function toRowSource(journal: SweepJournal): RowSource {
	const { path, part, parts } = journal;
	const rowCount = journalProgress(path, sweepRow).saved;
	return { seeds: seedsOf(journal), part, parts, rowCount, rows: readJournal(path, sweepRow) };
}

/** Whether two sweeps have the same simulator, lab and specification, apart from the number of seeds. */
function isRelated(first: SweepHeader, second: SweepHeader): boolean {
	const keyOf = ({ identity, details: { spec, layout } }: SweepHeader): string =>
		canonicalJson([identity.simulator, identity.lab, { ...spec, seeds: 0, settings: layout.grid.axes }]);
	return keyOf(first) === keyOf(second);
}

/** Whether the journal is of the same sweep with fewer seeds. */
function isEarlierStage(journal: SweepJournal, { header, identityWith }: JournaledSweep): boolean {
	const seeds = seedsOf(journal);
	return seeds < seedsOf(header) && identityDifference(journal.identity, identityWith(seeds)) === null;
}

/**
 * Archives the part's journal if it is from an earlier stage of this sweep, which makes room for the new journal.
 * @returns the runs of all earlier stages
 */
export function adoptEarlierRuns(out: string, part: Part | null, sweep: JournaledSweep): SavedRuns {
	const own = readSweepJournal(journalPath(out, part));
	if (own !== undefined && isEarlierStage(own, sweep)) moveSync(own.path, archivePath(out, own));
	const archives = findJournals(out, archiveSuffix).filter((archive) => isEarlierStage(archive, sweep));
	return new SavedRuns(seedsOf(sweep.header), archives.map(toRowSource));
}

/** Whether the file is the unedited table of this sweep with fewer seeds, so that replacing it loses nothing. */
export async function isEarlierTable(out: string, header: SweepHeader): Promise<boolean> {
	if (!existsSync(out)) return false;
	for (const archive of findJournals(out, archiveSuffix)) {
		const isEarlier = archive.parts === 1 && seedsOf(archive) < seedsOf(header) && isRelated(archive, header);
		if (isEarlier && (await isSweepCsvOf(out, archive.details.layout, readJournal(archive.path, sweepRow))))
			return true;
	}
	return false;
}

/**
 * Makes the runs of a finished sweep the only archive.
 * @param mergedRows null if the runs are in the journal of the unsplit sweep
 */
export function archiveFinishedSweep(out: string, header: SweepHeader, mergedRows: Iterable<SweepRow> | null): void {
	const whole = { ...header, ...wholeBatch };
	for (const { path } of findJournals(out, archiveSuffix)) removeSync(path);
	if (mergedRows === null) {
		moveSync(journalPath(out, null), archivePath(out, whole));
		return;
	}
	const writer = new JournalWriter<SweepRow>(archivePath(out, whole), whole, { schema: sweepRow, canReplace: true });
	try {
		for (const row of mergedRows) writer.append(row);
	} finally {
		writer.close();
	}
}

/** The sweep whose journal was written last. @throws QuorateError `usage` if there is none */
export function findLatestSweep(out: string): SweepHeader {
	const changedMs = ({ path }: SweepJournal): number => statSync(path).mtimeMs;
	const [latest] = findJournals(out, journalSuffix).toSorted((a, b) => changedMs(b) - changedMs(a));
	if (latest !== undefined) return latest;
	throw new QuorateError("usage", `No saved runs of ${out} found`, {
		advice: "Give the --out that the sweep was started with.",
	});
}

/** Counts each run once that any journal of the sweep has, in any part or earlier stage. */
export function summariseSavedRuns(out: string, header: SweepHeader): SweepSummary {
	const journals = findJournals(out, journalSuffix).filter((journal) => isRelated(journal, header));
	const saved = new SavedRuns(seedsOf(header), journals.map(toRowSource));
	const summary = new SweepSummary(header.details.layout);
	for (let index = 0; index < header.total; index++) {
		const row = saved.take(index);
		if (row !== undefined) summary.add(row, index);
	}
	return summary;
}
