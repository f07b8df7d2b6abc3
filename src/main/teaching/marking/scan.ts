/**
 * Lists every file of a folder or archive, including nested archives, and recognises hand-ins (students' session files)
 * by content. The "uploader" is the Moodle or Canvas account named in a file's path. A bad file does not abort the
 * scan.
 */
import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { describeLackOfSpace, QuorateError } from "../../../shared/errors.ts";
import { recogniseFile } from "../../../shared/text/file-kind.ts";
import { sanitiseText } from "../../../shared/text/sanitise-text.ts";
import { parseUploader } from "../../../teaching/marking/platform-names.ts";
import { markingLimits, type ReceivedFile } from "../../../teaching/marking/records.ts";
import { hashFile } from "../../files/hash.ts";
import { removeSync } from "../../files/held-file.ts";
import { statIfExists } from "../../files/stat.ts";
import { readHead } from "../../files/text-file.ts";
import { type ArchiveEntry, withArchive } from "./archives.ts";
import { describeOtherFile, notAHandIn } from "./other-files.ts";

const gibibyte = 2 ** 30;
const depthMax = 4;
/** Progress format 1 kept its files in this hidden folder of the library. */
const learnersFolder = ".learners";

/**
 * Entries and bytes that may still be extracted. Each student's archive has its own small budget, so that it cannot
 * exhaust the budget of the class.
 */
interface ExtractionBudget {
	entries: number;
	bytes: number;
}

type FileLocation = Omit<ReceivedFile, "content">;

export interface Scan {
	readonly files: readonly ReceivedFile[];
	/** A readable path for each distinct hand-in, by hash. */
	readonly paths: ReadonlyMap<string, string>;
}

interface ScanOptions {
	/** The id of the assignment that is being marked. */
	readonly assignment: string;
	/** An empty folder for unpacked hand-ins. */
	readonly scratch: string;
	/** Paths to exclude from the scan, such as Quorate's output files. */
	readonly ownPaths: readonly string[];
	readonly signal?: AbortSignal | undefined;
}

const isSystemFile = (file: string): boolean =>
	/(^|\/)(__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/.test(file);
const isOfficeDocument = (entries: readonly ArchiveEntry[]): boolean =>
	entries.some(({ name }) => name === "[Content_Types].xml" || name === "mimetype");

/** @returns undefined if no platform has named the entries */
function downloadTimeSeconds(entries: readonly ArchiveEntry[]): number | undefined {
	const timesMs = entries.flatMap(({ name, modifiedMs }) => (parseUploader(name) === null ? [] : modifiedMs));
	return timesMs.length === 0 ? undefined : Math.floor(Math.max(0, ...timesMs) / 1_000);
}

/**
 * Classifies a file by its magic bytes. The extension is only a fallback, so that a damaged hand-in or archive is
 * reported instead of skipped.
 */
function detectFileKind(head: Buffer, name: string): "handIn" | "archive" | "other" {
	const kind = recogniseFile(head);
	if (kind === "session") return "handIn";
	if (kind === "progress" || kind === "progressDatabase") return "other";
	if (head.toString("latin1", 0, 4) === "PK\u0003\u0004" || /\.zip$/i.test(name)) return "archive";
	if (/\.(7z|rar|tar|t?gz)$/i.test(name)) throw new Error("Quorate unpacks only ZIP archives");
	return /\.quorate$/i.test(name) ? "handIn" : "other";
}

class Scanner implements Scan {
	readonly files: ReceivedFile[] = [];
	readonly paths = new Map<string, string>();
	readonly #nameCounts = new Map<string, number>();
	readonly #options: ScanOptions;
	readonly #classBudget: ExtractionBudget = { entries: markingLimits.files, bytes: 32 * gibibyte };
	#extractedCount = 0;

	constructor(options: ScanOptions) {
		this.#options = options;
	}

	async scanFolder(root: string, prefix: string): Promise<void> {
		for (const entry of readdirSync(join(root, prefix), { withFileTypes: true }).sort((a, b) =>
			a.name < b.name ? -1 : 1,
		)) {
			const stored = `${prefix}${entry.name}`;
			const path = join(root, stored);
			if (this.#options.ownPaths.includes(path)) continue;
			if (this.files.length >= 2 * markingLimits.files)
				throw new QuorateError("usage", `${root} has more than ${2 * markingLimits.files} files`);
			const location = {
				file: stored,
				source: { stored, entries: [] },
				uploader: parseUploader(`${basename(root)}/${stored}`),
			};
			await this.#tryRead(location, async () => {
				const isHidden = entry.name.startsWith(".") && entry.name !== learnersFolder;
				if (entry.isDirectory() && (!isHidden || location.uploader !== null)) await this.scanFolder(root, `${stored}/`);
				else if (statSync(path).isFile()) await this.scanFile(path, location, null);
				else
					this.#add(location, {
						kind: "skipped",
						reason: "Hidden folders, linked folders and special files are not opened.",
						otherWork: null,
					});
			});
		}
	}

	/** @returns whether `path` is the first copy of a hand-in, and must therefore stay on disk for marking */
	async scanFile(path: string, location: FileLocation, budget: ExtractionBudget | null): Promise<boolean> {
		const head = readHead(path);
		const kind = detectFileKind(head, location.file);
		if (kind === "other")
			this.#add(location, describeOtherFile({ path, name: location.file, head }, this.#options.assignment));
		if (kind === "archive") await this.scanArchive(path, location, budget);
		if (kind !== "handIn") return false;
		const hash = await hashFile(path);
		this.#add(location, { kind, hash });
		if (this.paths.has(hash)) return false;
		this.paths.set(hash, path);
		return true;
	}

	async scanArchive(path: string, location: FileLocation, parentBudget: ExtractionBudget | null): Promise<void> {
		const { file, source } = location;
		if (source.entries.length >= depthMax) throw new Error(`archives are nested more than ${depthMax} deep`);
		await withArchive(path, Math.min(parentBudget?.entries ?? Infinity, this.#classBudget.entries), async (entries) => {
			if (entries.length === 0 || isOfficeDocument(entries)) return this.#add(location, notAHandIn);
			// An archive with files of several uploaders is that of the whole class, even if its own name looks like a Canvas
			// upload.
			const isClassArchive =
				location.uploader?.platform !== "moodle" &&
				new Set(entries.flatMap(({ name }) => parseUploader(name)?.id ?? [])).size > 1;
			const uploader = isClassArchive && parentBudget === null ? null : location.uploader;
			const budget = parentBudget ?? (uploader === null ? null : { entries: 1_000, bytes: gibibyte });
			this.#chargeBudget(entries, budget);
			// The platform stamps its entries with the time of the download. The times in a student's archive are ignored.
			const download = uploader === null ? downloadTimeSeconds(entries) : location.download;
			for (const [index, entry] of entries.entries()) {
				const name = file === "" ? entry.name : `${file}/${entry.name}`;
				const entryLocation = {
					file: name,
					source: { ...source, entries: [...source.entries, index] },
					uploader: uploader ?? parseUploader(entry.name),
					...(download !== undefined && { download }),
				};
				await this.#tryRead(entryLocation, () => this.#scanEntry(entry, entryLocation, budget));
			}
		});
	}

	#chargeBudget(entries: readonly ArchiveEntry[], studentBudget: ExtractionBudget | null): void {
		const bytes = entries.reduce((sum, entry) => sum + (entry.bytes > gibibyte ? 0 : entry.bytes), 0);
		for (const budget of studentBudget === null ? [this.#classBudget] : [studentBudget, this.#classBudget]) {
			if (entries.length > budget.entries)
				throw new Error(`it has ${entries.length} entries, and the limit is ${budget.entries}`);
			if (bytes > budget.bytes) throw new Error(`it unpacks to ${bytes} bytes, and the limit is ${budget.bytes}`);
			budget.entries -= entries.length;
			budget.bytes -= bytes;
		}
	}

	async #scanEntry(entry: ArchiveEntry, location: FileLocation, budget: ExtractionBudget | null): Promise<void> {
		if (entry.bytes > gibibyte) throw new Error(`it has ${entry.bytes} bytes, and the limit is ${gibibyte}`);
		const path = join(this.#options.scratch, `${this.#extractedCount++}.quorate`);
		let isNeeded = false;
		try {
			await entry.extract(path);
			isNeeded = await this.scanFile(path, location, budget);
		} finally {
			if (!isNeeded) removeSync(path);
		}
	}

	async #tryRead(location: FileLocation, read: () => Promise<void>): Promise<void> {
		if (this.#options.signal?.aborted === true) return;
		if (isSystemFile(location.file))
			return this.#add(
				{ ...location, uploader: null },
				{ kind: "skipped", reason: "This is a system file.", otherWork: null },
			);
		try {
			await read();
		} catch (error) {
			if (isFatal(error)) throw error;
			this.#add(location, {
				kind: "unreadable",
				reason: `This file cannot be opened: ${sanitiseText((error as Error).message)}.`,
			});
		}
	}

	#add(location: FileLocation, content: ReceivedFile["content"]): void {
		const name = (location.file || location.source.stored).normalize("NFC").slice(16 - markingLimits.pathChars);
		const count = (this.#nameCounts.get(name) ?? 0) + 1;
		this.#nameCounts.set(name, count);
		this.files.push({ ...location, file: count === 1 ? name : `${name} (${count})`, content });
	}
}

/** A full disk is not the fault of a student's file. */
const isFatal = (error: unknown): boolean => error instanceof QuorateError || describeLackOfSpace(error) !== undefined;

/** The result is incomplete if `signal` aborts. @throws QuorateError `session-not-found`, `usage` */
export async function scanHandIns(input: string, options: ScanOptions): Promise<Scan> {
	const path = resolve(input);
	const stat = statIfExists(path);
	if (stat === undefined) throw new QuorateError("session-not-found", `File or folder not found: ${input}`);
	const scanner = new Scanner({ ...options, ownPaths: options.ownPaths.map((ownPath) => resolve(ownPath)) });
	const file = basename(path);
	const source = { stored: file, entries: [] };
	try {
		if (stat.isDirectory()) await scanner.scanFolder(path, "");
		else if (detectFileKind(readHead(path), file) === "archive")
			await scanner.scanArchive(path, { file: "", source, uploader: parseUploader(file) }, null);
		else
			await scanner.scanFile(
				path,
				{ file, source, uploader: parseUploader(`${basename(dirname(path))}/${file}`) },
				null,
			);
	} catch (error) {
		if (isFatal(error)) throw error;
		throw new QuorateError("usage", `${input} cannot be opened: ${sanitiseText((error as Error).message)}`, {
			advice: "Download it again, or unpack it yourself.",
		});
	}
	return scanner;
}

/** @returns the path of a scanned file, which is in `scratch` if it had to be unpacked */
export async function extractScannedFile(
	{ stored, entries }: ReceivedFile["source"],
	{ root, scratch }: { readonly root: string; readonly scratch: string },
): Promise<string> {
	let path = join(root, stored);
	for (const [depth, index] of entries.entries()) {
		const target = join(scratch, `${depth}.quorate`);
		await withArchive(path, markingLimits.files, async (archiveEntries) => archiveEntries[index]?.extract(target));
		path = target;
	}
	return path;
}
