/**
 * Marks one class's hand-ins (the files that students submit) against the answer key, and combines the automatic
 * results with the teacher's input. The teacher marks free-text answers in the window or in `texts.csv`, a spreadsheet
 * in the output folder. Shared by the window and the command line.
 */
import { existsSync, mkdtempSync, readdirSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { isInPart, type Part } from "../../../shared/batch/part.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { languageOf } from "../../../shared/program/language.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { originalCriteriaOf } from "../../../teaching/assignment/key-criteria.ts";
import { isFinalResult, type MarkedHandIn, markedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import type { QuestionMark } from "../../../teaching/assignment/points.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { type ClassResults, deriveClassResults, studentLabel } from "../../../teaching/marking/class-results.ts";
import { withInherited } from "../../../teaching/marking/course-class.ts";
import { withDownloads } from "../../../teaching/marking/downloads.ts";
import { changeClassList, findSuccessors } from "../../../teaching/marking/list-change.ts";
import { parseUploader } from "../../../teaching/marking/platform-names.ts";
import {
	type Decision,
	givesPoints,
	type InheritedClass,
	type MarkingRecords,
	type MarkValue,
	type ReceivedFile,
	type Roster,
	receivedFile,
	type TotalChange,
} from "../../../teaching/marking/records.ts";
import { runBatch } from "../../batch/runner.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { sha256Hex } from "../../files/hash.ts";
import { removeSync } from "../../files/held-file.ts";
import { statIfExists } from "../../files/stat.ts";
import { timeFactorFor, type WorkPool } from "../assignment/work-pool.ts";
import { readCached } from "./cached-json.ts";
import { belongsToOtherAssignment } from "./manifest.ts";
import { planMarking } from "./marking-plan.ts";
import { ProgramMarker } from "./program-marks.ts";
import { type SavedResult, SavedResults } from "./saved-results.ts";
import { scanHandIns } from "./scan.ts";
import { TeacherStore } from "./teacher-store.ts";
import { emptySheet, readTextsSheet, type TextsSheet, unreadSpreadsheetWarnings } from "./texts-file.ts";
import { createTargetFinder, importTextsSheet } from "./texts-import.ts";

export interface MarkOptions {
	readonly pool: Pick<WorkPool, "threads" | "run">;
	/** Marks only this part; by default, all hand-ins. */
	readonly part?: Part | null;
	/** Paths to exclude from the scan for hand-ins, such as the answer key and the roster. */
	readonly ownPaths?: readonly string[];
	/** Stops after the hand-ins in progress. Finished results are saved. */
	readonly signal?: AbortSignal | undefined;
	onProgress(done: number, total: number): void;
	/** Reports an internal error; marking continues with the other hand-ins. */
	onBug(error: unknown): void;
}

interface MarkingPlace {
	readonly folder: string;
	readonly database: string;
	/** Reads the class list and the late rule of the assignment's courses. */
	readonly readInherited?: () => InheritedClass;
}

interface PendingHandIn {
	readonly hash: string;
	readonly path: string;
	/** Its marked results under all versions of the key, newest first. */
	readonly saved: readonly SavedResult[];
}

/**
 * Names of the files that Quorate writes. The output folder can also contain hand-ins, so the scan excludes only these.
 */
const outputNamePattern =
	/^(\.unpacked-.*|feedback|backups|similar-answers\.html|results.*\.jsonl|(files|input|outputs)\.json|(texts|reconciliation)\.csv)$/;
const scratchAgeMsMax = 86_400_000;

function failedResult(hash: string, cause: string, { mayNameFile }: { readonly mayNameFile: boolean }): MarkedHandIn {
	const reason = `Not marked: ${cause.slice(0, 1_000)}. It is tried again the next time.`;
	const flags = [{ kind: "failed" as const, reason, ...(!mayNameFile && { anonymousReason: reason }) }];
	return {
		file: "",
		hash,
		platformId: null,
		student: { name: "?", number: "" },
		assignment: null,
		work: "",
		isMarked: false,
		flags,
		questions: [],
	};
}

export function isEveryFileMarked({ files, results }: MarkingRecords): boolean {
	const markedHashes = new Set(results.map(({ hash }) => hash));
	return files.every(({ content }) => content.kind !== "handIn" || markedHashes.has(content.hash));
}

function lacksBasis(input: MarkValue | Decision): boolean {
	if ("kind" in input) return (input.kind === "total" || input.kind === "authors") && input.basis === undefined;
	return givesPoints(input) && input.basis === undefined;
}

export class ClassMarking {
	/** The answer key. */
	readonly key: AssignmentKey;
	/** The output folder: the saved results, texts.csv, and the feedback pages, which can be regenerated. */
	readonly folder: string;
	/** The database of the teacher's marks, decisions and rosters (class lists). */
	readonly store: TeacherStore;
	/**
	 * The output folder's path relative to the database. Namespaces this class's rows, because classes with one answer
	 * key share a database.
	 */
	readonly scope: string;
	readonly #savedResults: SavedResults;
	readonly #readInherited: MarkingPlace["readInherited"];

	constructor(answerKey: AssignmentKey, { folder, database, readInherited }: MarkingPlace) {
		this.#readInherited = readInherited;
		this.key = answerKey;
		this.folder = folder;
		this.store = new TeacherStore(database);
		this.scope = relative(dirname(database), folder).replaceAll("\\", "/");
		this.#savedResults = new SavedResults(folder, answerKey);
	}

	/** Passes an empty temporary folder to `use`. Also removes stale temporary folders left by killed processes. */
	async withScratch<Result>(use: (scratch: string) => Promise<Result>): Promise<Result> {
		makeFolderSync(this.folder);
		for (const name of readdirSync(this.folder).filter((entry) => entry.startsWith(".unpacked-"))) {
			const modifiedMs = statIfExists(join(this.folder, name))?.mtimeMs ?? 0;
			if (modifiedMs < Date.now() - scratchAgeMsMax) removeSync(join(this.folder, name), { recursive: true });
		}
		const scratch = mkdtempSync(join(this.folder, ".unpacked-"));
		try {
			return await use(scratch);
		} finally {
			removeSync(scratch, { recursive: true });
		}
	}

	/**
	 * Marks each distinct hand-in in `inputPath` (a folder or archive), unless it has a final result.
	 * @throws QuorateError `session-not-found`, `usage`
	 */
	mark(inputPath: string, options: MarkOptions): Promise<{ readonly done: number; readonly total: number }> {
		const { pool, part = null, ownPaths = [], signal, onProgress } = options;
		return this.withScratch(async (scratch) => {
			const outputPaths = readdirSync(this.folder).flatMap((name) =>
				outputNamePattern.test(name) ? join(this.folder, name) : [],
			);
			const { files, paths } = await scanHandIns(inputPath, {
				assignment: this.key.assignment.id,
				scratch,
				signal,
				ownPaths: [...outputPaths, this.store.path, ...ownPaths],
			});
			if (signal?.aborted === true) return { done: 0, total: paths.size };
			replaceFileSync(join(this.folder, "files.json"), JSON.stringify(files));
			const handInsOfPart = [...paths].filter((_, index) => part === null || isInPart(index, part));
			const current = this.#savedResults.read();
			const finalHashes = new Set([...current.values()].filter(isFinalResult).map(({ hash }) => hash));
			const pending = handInsOfPart.filter(([hash]) => !finalHashes.has(hash));
			let done = handInsOfPart.length - pending.length;
			onProgress(done, handInsOfPart.length);
			const saved = pending.length === 0 ? undefined : this.#savedResults.readAll();
			const programs = new ProgramMarker(this.key, (toTest) =>
				pool.run("testCode", toTest, timeFactorFor([languageOf(toTest.block.file)])),
			);
			// Results have no order, so each is saved at once, without waiting for a slow hand-in before it.
			const markAndSave = async (index: number): Promise<void> => {
				const [hash, path] = pending[index] as (typeof pending)[number];
				const result = await this.#markOne({ hash, path, saved: saved?.get(hash) ?? [] }, programs, options);
				if (result === null) return;
				if (JSON.stringify(result) !== JSON.stringify(current.get(hash))) this.#savedResults.add(result);
				onProgress(++done, handInsOfPart.length);
			};
			await runBatch({
				count: pending.length,
				threads: pool.threads,
				chunkSizeMax: 1,
				signal,
				runChunk: (indices) => Promise.all(indices.map(markAndSave)),
			});
			return { done, total: handInsOfPart.length };
		});
	}

	async #markOne(
		handIn: PendingHandIn,
		programs: ProgramMarker,
		{ pool, signal, onBug }: MarkOptions,
	): Promise<MarkedHandIn | null> {
		const { hash, path } = handIn;
		const withoutPath = (message: string): string =>
			message.replaceAll(path, "The file").replaceAll(/\b\d+\.quorate\b/g, "FILE");
		try {
			const result = await programs.mark(await this.#replay(handIn, pool));
			return markedHandIn.parse({
				...result,
				flags: result.flags.map(({ kind, reason, anonymousReason }) => ({
					kind,
					reason: withoutPath(reason).slice(0, 2_000),
					...(anonymousReason !== undefined && { anonymousReason: anonymousReason.slice(0, 2_000) }),
				})),
			});
		} catch (error) {
			if (signal?.aborted === true) return null;
			// `too-busy` comes from the limits of the pool, which knows no files.
			if (error instanceof QuorateError && error.code !== "internal")
				return failedResult(hash, withoutPath(error.message), { mayNameFile: error.code !== "too-busy" });
			onBug(error);
			return failedResult(hash, "Quorate failed while it marked this file", { mayNameFile: false });
		}
	}

	/** Keeps the saved marks that still hold, and replays only the lessons that have other questions. */
	async #replay({ hash, path, saved }: PendingHandIn, pool: MarkOptions["pool"]): Promise<MarkedHandIn> {
		const input = { file: { path, hash, file: "", platformId: null, name: "" }, key: this.key };
		if (saved.length === 0) return pool.run("markHandIn", input);
		const { parts, complete } = planMarking(this.key, this.#savedResults.digests, saved);
		if (parts.length === 0) return complete({ questions: [], flags: [] });
		const replayed = await pool.run("markHandIn", { ...input, parts });
		return replayed.isMarked ? complete(replayed) : replayed;
	}

	/**
	 * The files found by the last scan. Undefined before the first scan, and in an output folder of the legacy format 1.
	 */
	scannedFiles(): readonly ReceivedFile[] | undefined {
		return readCached(join(this.folder, "files.json"), z.array(receivedFile));
	}

	/** Format 1 stored no file list, so the list is rebuilt from its results. */
	#format1Files(): readonly ReceivedFile[] {
		const hashes = new Map(this.#savedResults.format1Results().map(({ file, hash }) => [file, hash]));
		return [...hashes].map(([file, hash]) => ({
			file,
			source: { stored: "", entries: [] },
			uploader: parseUploader(file),
			content: { kind: "handIn", hash },
		}));
	}

	/** Loads everything that the class's results are derived from. */
	records(): MarkingRecords {
		const files = this.scannedFiles() ?? this.#format1Files();
		const saved = this.#savedResults.read();
		const results = [
			...new Set(files.flatMap(({ content }) => (content.kind === "handIn" ? (saved.get(content.hash) ?? []) : []))),
		];
		const stored = this.store.read((tables) => ({
			marks: tables.marks(),
			decisions: tables.decisions(),
			criteria: tables.criteria(),
			rosters: tables.entries("roster"),
			downloads: tables.entries("download"),
			inherited: tables.entries("inherited").get(""),
		}));
		const { groupSize } = this.key.assignment;
		const records = {
			files: withDownloads(files, [...(stored?.downloads.values() ?? [])]),
			results,
			marks: stored?.marks ?? [],
			decisions: stored?.decisions ?? [],
			criteria: stored?.criteria ?? {},
			...(groupSize !== undefined && { groupSize }),
		};
		// A new output folder inherits the latest roster that identifies at least half of the students who have points.
		const matchesClass = (roster: Roster): boolean => {
			const studentsWithPoints = deriveClassResults({ ...records, roster }).students.filter(
				({ points, status }) => points !== null && status !== "no submission",
			);
			return studentsWithPoints.filter(({ status }) => status === "marked").length * 2 >= studentsWithPoints.length;
		};
		const roster =
			stored?.rosters.get(this.scope) ?? [...(stored?.rosters.values() ?? [])].findLast(matchesClass) ?? null;
		const inherited = this.#readInherited?.() ?? stored?.inherited;
		if (inherited === undefined) return { ...records, roster };
		return withInherited({ ...records, roster, hasOwnRoster: roster !== null }, inherited);
	}

	results(): ClassResults {
		return deriveClassResults(this.records());
	}

	/** Gives a permanent letter to each criterion that has none yet. Call before the teacher sees or ticks them. */
	#indexCriteria(): void {
		const marks = [...this.#savedResults.read().values()].flatMap(({ questions }) => questions);
		const written = Map.groupBy(
			marks.filter(({ kind }) => kind === "write"),
			({ lesson, question }) => qualifiedQuestionId(lesson, question),
		);
		const idsOf = ({ criteriaDetails = [] }: QuestionMark): readonly string[] => criteriaDetails.map(({ id }) => id);
		this.store.write((tables) => {
			for (const [name, ids] of Object.entries(originalCriteriaOf(this.key))) tables.indexCriteria(name, ids);
			for (const [name, versions] of written) tables.indexCriteria(name, versions.flatMap(idsOf));
		});
	}

	/**
	 * Gives overrides without a basis the current automatic results as their basis, so that later changes return them
	 * for review. Waits until every hand-in is marked.
	 */
	rememberBases(): void {
		const stored = this.store.read((tables) => [...tables.marks().map(({ value }) => value), ...tables.decisions()]);
		if (stored?.some(lacksBasis) !== true) return;
		const records = this.records();
		if (!isEveryFileMarked(records)) return;
		const overrides = deriveClassResults(records).students.flatMap((result) => result.overrides);
		const changes = overrides.flatMap(({ hasBasis, review, keep }) => (hasBasis || review !== null ? [] : keep));
		this.store.write((tables) => {
			// Another process may have decided meanwhile, and a repeated decision would undo its newer one.
			if (tables.decisions().length === records.decisions.length) for (const change of changes) tables.apply(change);
		});
	}

	/** Changes the class list; the teacher's decisions follow their students. @returns notes for the teacher */
	setRoster(opened: Roster): readonly string[] {
		const { roster, successors, notes } = changeClassList(this.records(), opened);
		this.store.write((tables) => {
			tables.put("roster", this.scope, roster);
			for (const successor of successors) tables.apply(successor);
		});
		return notes;
	}

	/** Returns to the class list of the assignment's courses. Does nothing if they have none. */
	removeOwnRoster(): void {
		const records = this.records();
		if (records.inherited?.list == null) return;
		const { roster } = withInherited({ ...records, hasOwnRoster: false }, records.inherited);
		const successors = findSuccessors(records, roster ?? []);
		this.store.write((tables) => {
			tables.remove("roster", this.scope);
			for (const successor of successors) tables.apply(successor);
		});
	}

	/**
	 * Imports the teacher's edits from the texts.csv of every output folder that shares this database.
	 * @returns this folder's parsed texts.csv as `sheet`, its rows with teacher input, and the warnings of all folders
	 */
	importSheets(): ReturnType<typeof importTextsSheet> & { readonly sheet: TextsSheet } {
		this.#indexCriteria();
		let results: ClassResults | undefined;
		const importFrom = (scope: string, folder: string): ReturnType<ClassMarking["importSheets"]> => {
			const path = join(folder, "texts.csv");
			const sheet = belongsToOtherAssignment(folder, this.store.path) ? emptySheet : readTextsSheet(path);
			if (sheet.rows.length === 0) return { sheet, rows: [], warnings: [] };
			results ??= this.results();
			const findTarget = createTargetFinder(results, new SavedResults(folder, this.key).format1Results());
			return { sheet, ...this.store.write((tables) => importTextsSheet(tables, sheet, { path, scope, findTarget })) };
		};
		const otherScopes = [...(this.store.read((tables) => tables.entries("sheet"))?.keys() ?? [])].filter(
			(scope) => scope !== this.scope,
		);
		const warnings = otherScopes.flatMap((scope) => {
			const folder = resolve(dirname(this.store.path), scope);
			try {
				return existsSync(folder) ? importFrom(scope, folder).warnings : [];
			} catch (error) {
				if (!(error instanceof QuorateError)) throw error;
				return [`${error.message}. Changes in that file do not count yet.`];
			}
		});
		const thisFolderImport = importFrom(this.scope, this.folder);
		return {
			...thisFolderImport,
			warnings: [
				...warnings,
				...thisFolderImport.warnings,
				...unreadSpreadsheetWarnings(join(this.folder, "texts.csv")),
			],
		};
	}

	/**
	 * Detects the student totals that a correction of the answer key changed. Each total is stored with the digest of the
	 * answer key, and is compared with the stored total when that digest differs. A change is reported on every call
	 * until the answer key changes again.
	 */
	trackTotals({ students }: ClassResults): readonly TotalChange[] {
		const answerKeyDigest = sha256Hex(canonicalJson(this.key));
		return this.store.write((tables) => {
			const storedTotals = tables.entries("total");
			return students.flatMap((result) => {
				const { student, points, attempts } = result;
				if (points === null || attempts.length === 0) return [];
				// Also store the total under the best attempt's id, which is stable when a roster changes the student id.
				const recordIds = [student.id, ...(result.isOverridden ? [] : attempts.slice(0, 1).map(({ id }) => id))];
				const previous = recordIds.map((recordId) => storedTotals.get(recordId)).find((entry) => entry !== undefined);
				const change =
					previous?.key === answerKeyDigest
						? previous.change
						: previous === undefined || previous.points === points
							? null
							: { before: previous.points, after: points };
				for (const recordId of recordIds)
					if (storedTotals.get(recordId)?.key !== answerKeyDigest || previous?.points !== points)
						tables.put("total", recordId, { key: answerKeyDigest, points, change });
				return change === null ? [] : { student: studentLabel(result), ...change };
			});
		});
	}
}
