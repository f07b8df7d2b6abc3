/**
 * The folder in which the window stores one assignment: its answer key ("key" below), which is its master copy, the
 * uploaded hand-ins (students' files), and the teacher's marks. Caches nothing, so processes can share it.
 */

import { existsSync, readdirSync, statSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { type AssignmentKey, assignmentId } from "../../../teaching/assignment/assignment.ts";
import { compareKeys, type Relation } from "../../../teaching/assignment/lineage.ts";
import { isFinalResult, isTemporaryFlag } from "../../../teaching/assignment/marked-hand-in.ts";
import { picturesByLesson } from "../../../teaching/assignment/part-pictures.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { deriveClassResults, studentLabel } from "../../../teaching/marking/class-results.ts";
import { listCorrectableQuestions } from "../../../teaching/marking/correctable-questions.ts";
import { inheritClass, inheritsNothing } from "../../../teaching/marking/course-class.ts";
import type { Correction } from "../../../teaching/marking/key-correction.ts";
import {
	type InheritedClass,
	inheritedClass,
	type MarkingRecords,
	type TotalChange,
} from "../../../teaching/marking/records.ts";
import { listEntries } from "../../catalog/catalog-folders.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { makeFolderSync, renameDurablySync } from "../../files/durable-folder.ts";
import { hashFile } from "../../files/hash.ts";
import { moveSync, removeSync } from "../../files/held-file.ts";
import { readStoredJson } from "../../files/stored-json.ts";
import { BackupExchange } from "./backup-exchange.ts";
import { readCached } from "./cached-json.ts";
import { ClassMarking, isEveryFileMarked, type MarkOptions } from "./class-marking.ts";
import { readClassesWith } from "./course-class-file.ts";
import {
	correctKeyFile,
	listKeyBackups,
	readCorrectedKey,
	readKeyFile,
	readKeyIfValid,
	readKeyToCorrect,
	restorePreviousKey,
	saveKey,
	undoableBackup,
} from "./key-file.ts";
import { extractScannedFile } from "./scan.ts";
import { TeacherStore, type TeacherTables } from "./teacher-store.ts";

const folderName = ".marking";
const neutralFileName = "hand-in.quorate";

/** Errors about the copy cannot reveal the name of the original. @returns the path of the copy */
async function copyWithNeutralName(path: string, folder: string): Promise<string> {
	const copy = join(folder, neutralFileName);
	await copyFile(path, copy);
	if (existsSync(`${path}-wal`)) await copyFile(`${path}-wal`, `${copy}-wal`);
	return copy;
}

export class MarkingFolder {
	readonly #folder: string;
	readonly #keyPath: string;
	readonly #handInsFolder: string;
	readonly #store: TeacherStore;
	readonly #keptClassPath: string;
	readonly #library: string | undefined;

	/** @param library has the courses from which the assignment inherits a class list and a late rule */
	constructor(folder: string, library?: string) {
		this.#library = library;
		this.#keptClassPath = join(folder, "course-class.json");
		this.#folder = folder;
		this.#keyPath = join(folder, "key.json");
		this.#handInsFolder = join(folder, "hand-ins");
		this.#store = new TeacherStore(join(folder, "marking.db"));
	}

	/** The folders of all assignments whose keys the library has, most recently changed first. */
	static listIn(library: string): readonly MarkingFolder[] {
		const ids = listEntries(join(library, folderName)).map(({ name }) => name);
		const folders = ids.filter((id) => assignmentId.safeParse(id).success).map((id) => MarkingFolder.in(library, id));
		return folders.filter((folder) => folder.hasKey).toSorted((a, b) => b.changedMs - a.changedMs);
	}

	static in(library: string, assignment: string): MarkingFolder {
		return new MarkingFolder(join(library, folderName, assignment), library);
	}

	get keyPath(): string {
		return this.#keyPath;
	}

	#requireKey(): void {
		if (!this.hasKey) throw new QuorateError("usage", "The key of this assignment is not on this computer");
	}

	/** @throws QuorateError `usage` if no key was opened, or another window removed the folder */
	get store(): TeacherStore {
		this.#requireKey();
		return this.#store;
	}

	markingFor(key: AssignmentKey): ClassMarking {
		return new ClassMarking(key, {
			folder: join(this.#folder, "marks"),
			database: this.store.path,
			readInherited: () => this.inherited(),
		});
	}

	/** The class list and the late rule of the assignment's courses in this library, or else those in `kept`. */
	inherited(kept = this.keptInherited()): InheritedClass {
		const classes = this.#library === undefined ? [] : readClassesWith(this.#library, basename(this.#folder));
		return inheritClass(classes, kept);
	}

	keptInherited(): InheritedClass {
		const advice = "Delete it, and set the class list and the late rule again.";
		return readStoredJson(this.#keptClassPath, inheritedClass, advice) ?? inheritsNothing;
	}

	/** Stores the list and the rule of a course that the assignment has left, or that is on a colleague's computer. */
	keepInherited(inherited: InheritedClass): void {
		if (inherited.list === null && inherited.lateRule === null) removeSync(this.#keptClassPath);
		else replaceFileSync(this.#keptClassPath, JSON.stringify(inherited));
	}

	/** Creates a `ClassMarking` for the current answer key. @throws QuorateError */
	load(): ClassMarking {
		this.#requireKey();
		return this.markingFor(readKeyFile(this.#keyPath));
	}

	get hasKey(): boolean {
		return existsSync(this.#keyPath);
	}

	/** Wall time at which the key last changed. */
	get changedMs(): number {
		return statSync(this.#keyPath).mtimeMs;
	}

	/** @throws QuorateError */
	readKey(): AssignmentKey {
		this.#requireKey();
		return readKeyToCorrect(this.#keyPath);
	}

	/** A small file beside the key, which goes when the assignment is deleted. */
	pathOf(name: "lessons.json" | "backup.json"): string {
		return join(this.#folder, name);
	}

	/** False if the key has changed since `recordBackup`. Unknown for a key of an earlier release, which came from a file. */
	get hasBackup(): boolean {
		const key = readKeyFile(this.#keyPath);
		return key.version < 11 || readCached(this.pathOf("backup.json"), z.string()) === contentIdOf(key);
	}

	recordBackup(key = readKeyFile(this.#keyPath)): void {
		replaceFileSync(this.pathOf("backup.json"), JSON.stringify(contentIdOf(key)));
	}

	/**
	 * Stores a key that the teacher has made or corrected on this computer, if it is the first or was made from the stored
	 * one. A key from a file is merged instead. A damaged stored key counts as none, so that a backup can repair it.
	 */
	open(key: AssignmentKey): { readonly relation: Relation | "first" } {
		makeFolderSync(this.#handInsFolder);
		const stored = readKeyIfValid(this.#keyPath);
		const relation = stored === undefined ? "first" : compareKeys(key, { to: stored });
		if (relation !== "first" && relation !== "newer") return { relation };
		if (this.hasKey) this.#trackTotals();
		this.#store.write(() => saveKey(this.#keyPath, key));
		return { relation };
	}

	get exchange(): BackupExchange {
		return new BackupExchange(this);
	}

	/** False for a damaged database, which is reported when the assignment is marked. */
	get canUndoMerge(): boolean {
		try {
			return this.#store.read((tables) => tables.has("merge")) === true;
		} catch (error) {
			if (error instanceof QuorateError) return false;
			throw error;
		}
	}

	/** Returns to the previous key, also across editions, if the present one still has this content id. */
	takeBack(keyId: string): void {
		this.store.write(() => {
			const backup = listKeyBackups(this.#keyPath).at(-1);
			if (backup !== undefined && contentIdOf(readKeyFile(this.#keyPath)) === keyId)
				renameDurablySync(backup, this.#keyPath);
		});
	}

	/** Marks the class with a corrected key, whose results are saved for when the correction is made. */
	async preview(correction: Correction, options: MarkOptions): Promise<readonly TotalChange[]> {
		const corrected = this.markingFor(readCorrectedKey(this.#keyPath, correction));
		await corrected.mark(this.#handInsFolder, options);
		const totals = new Map(corrected.results().students.map(({ student, points }) => [student.id, points]));
		return this.load()
			.results()
			.students.flatMap((result) => {
				const [before, after] = [result.points, totals.get(result.student.id) ?? null];
				return before === null || after === null || before === after
					? []
					: { student: studentLabel(result), before, after };
			});
	}

	/**
	 * Corrects a question or the deadline in the answer key.
	 * @param correction null undoes the last correction
	 * @throws QuorateError `usage`
	 */
	correct(correction: Correction | null): void {
		this.#trackTotals();
		this.store.write(() =>
			correction === null ? restorePreviousKey(this.#keyPath) : correctKeyFile(this.#keyPath, correction),
		);
	}

	/**
	 * Stores each student's current total. Call before the key changes, so that points entered since the last marking are
	 * not attributed to the correction.
	 */
	#trackTotals(): void {
		try {
			const marking = this.load();
			marking.rememberBases();
			marking.trackTotals(marking.results());
		} catch (error) {
			// A damaged key has no totals, and must stay replaceable.
			if (!(error instanceof QuorateError) || (error.code !== "usage" && error.code !== "lab-invalid")) throw error;
		}
	}

	/**
	 * Moves the file at `uploadPath` into the folder without overwriting any file.
	 * @param name a relative path with `/` separators
	 * @param download identifies the files that the teacher opened together; they replace those of earlier downloads
	 */
	async add(
		uploadPath: string,
		{ name, download }: { readonly name: string; readonly download: string },
	): Promise<void> {
		const segments = name.split("/").map((part) => part.replaceAll(/[<>:"|?*]/g, ""));
		for (let copyNumber = 1; ; copyNumber++) {
			const target = join(
				this.#handInsFolder,
				copyNumber === 1 ? "" : `upload ${copyNumber}`,
				...segments.map((part) => (/^[. ]*$/.test(part) ? "file" : part)),
			);
			const stored = relative(this.#handInsFolder, target).replaceAll("\\", "/");
			const recordDownload = (tables: TeacherTables): void =>
				tables.put("download", `${download} ${stored}`, { download, path: stored });
			const isMoved = this.store.write((tables) => {
				if (existsSync(target)) return false;
				recordDownload(tables);
				makeFolderSync(dirname(target), { isDurable: false });
				moveSync(uploadPath, target);
				return true;
			});
			if (isMoved) return;
			if (statSync(target).isFile() && (await hashFile(target)) === (await hashFile(uploadPath))) {
				this.store.write(recordDownload);
				return removeSync(uploadPath);
			}
		}
	}

	async mark(options: MarkOptions, marking = this.load()): Promise<void> {
		await marking.mark(this.#handInsFolder, options);
	}

	/** Builds the view model of the marking page. */
	view(): CallReply<"marking.run"> {
		const marking = this.load();
		// The legacy format 1 stored the teacher's marks only in the spreadsheet texts.csv.
		const { warnings } = marking.importSheets();
		marking.rememberBases();
		const records = marking.records();
		const { id: assignment, title, deadline } = marking.key.assignment;
		const isMarked = isEveryFileMarked(records);
		const changes = isMarked ? marking.trackTotals(deriveClassResults(records)) : [];
		const hasResultsToRetry = records.results.some(
			(result) => result.flags.some(isTemporaryFlag) && !isFinalResult(result),
		);
		const isScanned = isMarked && this.#isScanned(records);
		const isComplete = isScanned && !hasResultsToRetry;
		return {
			assignment,
			title,
			...(deadline !== undefined && { deadline }),
			records,
			questions: listCorrectableQuestions(marking.key),
			pictures: picturesByLesson(marking.key),
			isCorrected: undoableBackup(this.#keyPath) !== undefined,
			changes,
			warnings: isScanned ? warnings : [],
			isComplete,
		};
	}

	/** Whether every uploaded file has a result under the present key. */
	isCurrent(records: MarkingRecords): boolean {
		return isEveryFileMarked(records) && this.#isScanned(records);
	}

	/** Whether the last scan covered every uploaded file, and looked for students' work in those that it skipped. */
	#isScanned({ files }: MarkingRecords): boolean {
		if (files.some(({ content }) => content.kind === "skipped" && content.otherWork === undefined)) return false;
		const scanned = new Set(files.map(({ source }) => source.stored));
		return readdirSync(this.#handInsFolder, { recursive: true, withFileTypes: true })
			.filter((entry) => entry.isFile())
			.map((entry) => relative(this.#handInsFolder, join(entry.parentPath, entry.name)).split(/[\\/]/))
			.every((segments) => segments.some((_, depth) => scanned.has(segments.slice(0, depth + 1).join("/"))));
	}

	/** Passes the path of a hand-in to `read`, extracting it temporarily if it is in an archive. @throws QuorateError */
	async withHandIn<Result>(hash: string, read: (path: string, name: string) => Promise<Result>): Promise<Result> {
		const marking = this.load();
		const received = marking.scannedFiles()?.find(({ content }) => content.kind === "handIn" && content.hash === hash);
		const errorDetails = { kept: "Its marks are kept.", advice: "Add the file again, then open it." };
		if (received === undefined) throw new QuorateError("session-not-found", "Hand-in not found", errorDetails);
		// Under anonymous marking, only the results have a file name that may be shown.
		const { files, isAnonymous } = marking.results();
		const shownFile = files.find(({ attempt }) => attempt.result?.hash === hash)?.file;
		const name = basename(shownFile ?? (isAnonymous ? neutralFileName : received.file));
		return marking.withScratch(async (scratch) => {
			let path: string;
			try {
				path = await extractScannedFile(received.source, { root: this.#handInsFolder, scratch });
				if (isAnonymous) path = await copyWithNeutralName(path, scratch);
			} catch (cause) {
				const detail = isAnonymous ? "" : `: ${(cause as Error).message}`;
				throw new QuorateError("session-damaged", `${name} could not be unpacked${detail}`, { ...errorDetails, cause });
			}
			return read(path, name).catch((error: unknown) => {
				if (!(error instanceof QuorateError) || error.code === "internal") throw error;
				const { code, message, kept, advice } = error;
				throw new QuorateError(code, message.replaceAll(path, name), {
					kept,
					advice: advice.replaceAll(basename(path), name),
					cause: error,
				});
			});
		});
	}

	/** Keeps the key, with its backups and its working copies. */
	removeClass(): void {
		this.keepInherited(inheritsNothing);
		for (const { name } of listEntries(this.#folder))
			if (!name.endsWith(".json")) removeSync(join(this.#folder, name), { recursive: true });
		makeFolderSync(this.#handInsFolder);
	}

	remove(): void {
		removeSync(this.#folder, { recursive: true });
	}
}
