/** Marks the hand-ins of one class and loads its records. Shared by the window and the command line. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import type { AssignmentKey } from "../../shared/assignment/assignment.ts";
import { type MarkedHandIn, markedHandIn } from "../../shared/assignment/marked-hand-in.ts";
import { canonicalJson } from "../../shared/canonical-json.ts";
import { z } from "../../shared/contract/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type ClassResults, deriveClassResults, studentLabel } from "../../shared/marking/class-results.ts";
import { parseUploader } from "../../shared/marking/platform-names.ts";
import { type MarkingRecords, type ReceivedFile, type Roster, receivedFile, type TotalChange } from "../../shared/marking/records.ts";
import { inParallel, type WorkPool } from "../assignment/work-pool.ts";
import { hashOf, readCached, replaceFile } from "./durable-file.ts";
import { isOfOtherAssignment } from "./manifest.ts";
import { ResultCache } from "./result-cache.ts";
import { scanHandIns } from "./scan.ts";
import { TeacherStore } from "./teacher-store.ts";
import { emptySheet, readTexts, type TextsSheet, unreadSpreadsheetWarnings } from "./texts-file.ts";
import { createTargetFinder, importTexts } from "./texts-import.ts";

/** One shard of a class's hand-ins, as in `--part 3/16`. */
export interface Part {
	/** 1-based. */
	readonly part: number;
	readonly parts: number;
}

export interface MarkOptions {
	readonly pool: Pick<WorkPool, "threads" | "run">;
	readonly part?: Part | null;
	/** The teacher's own files, excluded from the scan. */
	readonly ownPaths?: readonly string[];
	/** Stops after the hand-ins in progress. Finished results stay cached. */
	readonly signal?: AbortSignal | undefined;
	onProgress(done: number, total: number): void;
	/** Reports an internal error; marking continues with the other hand-ins. */
	onBug(error: unknown): void;
}

/** Quorate's own outputs. The details folder can also hold hand-ins, so the scan excludes only these names. */
const outputNamePattern = /^(\.unpacked-.*|feedback|backups|results.*\.jsonl|(files|outputs)\.json|(texts|reconciliation)\.csv)$/;
const abandonedAfterMs = 86_400_000;

function failedResult(hash: string, cause: string): MarkedHandIn {
	const flags = [{ kind: "failed" as const, reason: `Not marked: ${cause.slice(0, 1_000)}. It is tried again the next time.` }];
	return { file: "", hash, platformId: null, student: { name: "?", number: "" }, assignment: null, work: "", isMarked: false, flags, questions: [] };
}

export class ClassMarking {
	readonly key: AssignmentKey;
	/** The details folder, which holds all output except the marks table. Everything in it is derived data, except texts.csv. */
	readonly folder: string;
	readonly store: TeacherStore;
	/** Identifies `folder` in the database, which is shared by classes with the same key. */
	readonly scope: string;
	readonly #cache: ResultCache;

	constructor(key: AssignmentKey, { folder, database }: { readonly folder: string; readonly database: string }) {
		this.key = key;
		this.folder = folder;
		this.store = new TeacherStore(database);
		this.scope = relative(dirname(database), folder).replaceAll("\\", "/");
		this.#cache = new ResultCache(folder, key);
	}

	/** Passes an empty temporary folder to `use`. Also removes stale ones left by killed processes. */
	async withScratch<Result>(use: (scratch: string) => Promise<Result>): Promise<Result> {
		mkdirSync(this.folder, { recursive: true });
		for (const name of readdirSync(this.folder).filter((entry) => entry.startsWith(".unpacked-"))) {
			const changedMs = statSync(join(this.folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
			if (changedMs < Date.now() - abandonedAfterMs) rmSync(join(this.folder, name), { recursive: true, force: true });
		}
		const scratch = mkdtempSync(join(this.folder, ".unpacked-"));
		try {
			return await use(scratch);
		} finally {
			rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
		}
	}

	/** Marks each distinct hand-in that has no final cached result. @throws QuorateError `session-not-found`, `usage` */
	mark(input: string, options: MarkOptions): Promise<{ readonly done: number; readonly total: number }> {
		const { pool, part = null, ownPaths = [], signal, onProgress } = options;
		return this.withScratch(async (scratch) => {
			const outputs = readdirSync(this.folder).flatMap((name) => (outputNamePattern.test(name) ? join(this.folder, name) : []));
			const { files, paths } = await scanHandIns(input, { scratch, signal, ownPaths: [...outputs, this.store.path, ...ownPaths] });
			if (signal?.aborted === true) return { done: 0, total: paths.size };
			replaceFile(join(this.folder, "files.json"), JSON.stringify(files));
			const shard = [...paths].filter((_, index) => part === null || index % part.parts === part.part - 1);
			const cached = this.#cache.read();
			const pending = shard.filter(([hash]) => cached.get(hash)?.isFinal !== true);
			let done = shard.length - pending.length;
			onProgress(done, shard.length);
			await inParallel(pending, { threads: pool.threads, signal }, async ([hash, path]) => {
				const result = await this.#markOne({ hash, path }, options);
				if (result === null) return;
				if (JSON.stringify(result) !== JSON.stringify(cached.get(hash)?.result)) this.#cache.add(result);
				onProgress(++done, shard.length);
			});
			return { done, total: shard.length };
		});
	}

	async #markOne({ hash, path }: { readonly hash: string; readonly path: string }, { pool, signal, onBug }: MarkOptions): Promise<MarkedHandIn | null> {
		const withoutPath = (message: string): string => message.replaceAll(path, "The file").replaceAll(/\b\d+\.quorate\b/g, "FILE");
		try {
			const result = await pool.run("markHandIn", { file: { path, hash, file: "", platformId: null, name: "" }, key: this.key });
			return markedHandIn.parse({ ...result, flags: result.flags.map(({ kind, reason }) => ({ kind, reason: withoutPath(reason).slice(0, 2_000) })) });
		} catch (error) {
			if (signal?.aborted === true) return null;
			if (error instanceof QuorateError && error.code !== "internal") return failedResult(hash, withoutPath(error.message));
			onBug(error);
			return failedResult(hash, "Quorate failed while it marked this file");
		}
	}

	/** Undefined before the first scan, and in a details folder of the legacy format 1. */
	scannedFiles(): readonly ReceivedFile[] | undefined {
		return readCached(join(this.folder, "files.json"), z.array(receivedFile));
	}

	#format1Files(): readonly ReceivedFile[] {
		const hashes = new Map(this.#cache.format1Results().map(({ file, hash }) => [file, hash]));
		return [...hashes].map(([file, hash]) => ({ file, source: { stored: "", entries: [] }, uploader: parseUploader(file), content: { kind: "handIn", hash } }));
	}

	records(): MarkingRecords {
		const files = this.scannedFiles() ?? this.#format1Files();
		const cached = this.#cache.read();
		const results = [...new Set(files.flatMap(({ content }) => (content.kind === "handIn" ? (cached.get(content.hash)?.result ?? []) : [])))];
		const stored = this.store.read((tables) => ({ marks: tables.marks(), decisions: tables.decisions(), rosters: tables.entries("roster") }));
		const records = { files, results, marks: stored?.marks ?? [], decisions: stored?.decisions ?? [] };
		// A new details folder inherits the latest roster that matches at least half of its graded students.
		const matchesClass = (roster: Roster): boolean => {
			const graded = deriveClassResults({ ...records, roster }).students.filter(({ points }) => points !== null);
			return graded.filter(({ status }) => status === "marked").length * 2 >= graded.length;
		};
		return { ...records, roster: stored?.rosters.get(this.scope) ?? [...(stored?.rosters.values() ?? [])].findLast(matchesClass) ?? null };
	}

	results(): ClassResults {
		return deriveClassResults(this.records());
	}

	setRoster(roster: Roster): void {
		this.store.write((tables) => tables.put("roster", this.scope, roster));
	}

	/** Stores the edits in the texts.csv of every details folder of this database. @returns this folder's sheet */
	importSheets(): ReturnType<typeof importTexts> & { readonly sheet: TextsSheet } {
		let results: ClassResults | undefined;
		const importFrom = (scope: string, folder: string): ReturnType<ClassMarking["importSheets"]> => {
			const path = join(folder, "texts.csv");
			const sheet = isOfOtherAssignment(folder, this.store.path) ? emptySheet : readTexts(path);
			if (sheet.rows.length === 0) return { sheet, rows: [], warnings: [] };
			results ??= this.results();
			const findTarget = createTargetFinder(results, new ResultCache(folder, this.key).format1Results());
			return { sheet, ...this.store.write((tables) => importTexts(tables, sheet, { path, scope, findTarget })) };
		};
		const otherScopes = [...(this.store.read((tables) => tables.entries("sheet"))?.keys() ?? [])].filter((scope) => scope !== this.scope);
		const warnings = otherScopes.flatMap((scope) => {
			const folder = resolve(dirname(this.store.path), scope);
			try {
				return existsSync(folder) ? importFrom(scope, folder).warnings : [];
			} catch (error) {
				if (!(error instanceof QuorateError)) throw error;
				return [`${error.message}. Changes in that file do not count yet.`];
			}
		});
		const ownImport = importFrom(this.scope, this.folder);
		return { ...ownImport, warnings: [...warnings, ...ownImport.warnings, ...unreadSpreadsheetWarnings(join(this.folder, "texts.csv"))] };
	}

	/** Stores each total with the key's digest. @returns the totals that changed when the current key was first used */
	trackTotals({ students }: ClassResults): readonly TotalChange[] {
		const keyDigest = hashOf(canonicalJson(this.key));
		return this.store.write((tables) => {
			const totals = tables.entries("total");
			return students.flatMap((result) => {
				const { student, points, attempts } = result;
				if (points === null || attempts.length === 0) return [];
				// Also store under the attempt id, which is stable when a roster changes the student id.
				const entryKeys = [student.id, ...(result.isOverridden ? [] : attempts.slice(0, 1).map(({ id }) => id))];
				const previous = entryKeys.map((name) => totals.get(name)).find((entry) => entry !== undefined);
				const change =
					previous?.key === keyDigest
						? previous.change
						: previous === undefined || previous.points === points
							? null
							: { before: previous.points, after: points };
				for (const name of entryKeys)
					if (totals.get(name)?.key !== keyDigest || previous?.points !== points) tables.put("total", name, { key: keyDigest, points, change });
				return change === null ? [] : { student: studentLabel(result), ...change };
			});
		});
	}
}
