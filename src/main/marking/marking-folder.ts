/**
 * The folder in which the window stores one assignment's marking: the answer key ("key" below), the uploaded hand-ins
 * (students' files), and the teacher's marks. Caches nothing, so processes can share it.
 */

import { existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { type AssignmentKey, editionOf } from "../../application/assignment/assignment.ts";
import { picturesByLesson } from "../../application/assignment/part-pictures.ts";
import type { CallReply } from "../../application/contract/calls.ts";
import { deriveClassResults } from "../../application/marking/class-results.ts";
import { listCorrectableQuestions } from "../../application/marking/correctable-questions.ts";
import type { Correction } from "../../application/marking/key-correction.ts";
import type { MarkingRecords } from "../../application/marking/records.ts";
import { QuorateError } from "../../shared/errors.ts";
import { makeFolderSync } from "../files/durable-folder.ts";
import { hashFile } from "../files/hash.ts";
import { moveSync, removeSync } from "../files/held-file.ts";
import { ClassMarking, isEveryFileMarked, type MarkOptions } from "./class-marking.ts";
import {
	correctKeyFile,
	hasKey,
	listKeyBackups,
	readKeyFile,
	readKeyIfValid,
	restorePreviousKey,
	saveKey,
	undoableBackup,
} from "./key-file.ts";
import { extractScannedFile } from "./scan.ts";
import { TeacherStore, type TeacherTables } from "./teacher-store.ts";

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

	constructor(folder: string) {
		this.#folder = folder;
		this.#keyPath = join(folder, "key.json");
		this.#handInsFolder = join(folder, "hand-ins");
		this.#store = new TeacherStore(join(folder, "marking.db"));
	}

	/** @throws QuorateError `usage` if no key was opened, or another window removed the folder */
	get store(): TeacherStore {
		if (!existsSync(this.#keyPath)) throw new QuorateError("usage", "The key of this assignment is not open");
		return this.#store;
	}

	/** Creates a `ClassMarking` for the current answer key. @throws QuorateError */
	load(): ClassMarking {
		const database = this.store.path;
		return new ClassMarking(readKeyFile(this.#keyPath), { folder: join(this.#folder, "marks"), database });
	}

	/** Wall time at which the key was last opened. */
	get openedMs(): number {
		return statSync(this.#keyPath).mtimeMs;
	}

	/** The stored key, if it is a corrected version of `key`. */
	correctedVersionOf(key: AssignmentKey): AssignmentKey | undefined {
		const stored = readKeyIfValid(this.#keyPath);
		if (stored === undefined || hasKey(this.#keyPath, key)) return undefined;
		const isNewer = editionOf(stored.assignment) > editionOf(key.assignment);
		return isNewer || listKeyBackups(this.#keyPath).some((backup) => hasKey(backup, key)) ? stored : undefined;
	}

	/** Stores `key`, unless a corrected version of it is already stored. @returns warnings */
	open(key: AssignmentKey): readonly string[] {
		makeFolderSync(this.#handInsFolder);
		if (this.correctedVersionOf(key) !== undefined)
			return ["You corrected this key before. Quorate continues with the corrected key."];
		const isDifferentKey = existsSync(this.#keyPath) && !hasKey(this.#keyPath, key);
		if (isDifferentKey) this.#trackTotals();
		this.#store.write(() => saveKey(this.#keyPath, key));
		return [];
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
				mkdirSync(dirname(target), { recursive: true });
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

	async mark(options: MarkOptions): Promise<void> {
		await this.load().mark(this.#handInsFolder, options);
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
		const hasResultsToRetry = records.results.some(({ flags }) =>
			flags.some(({ kind }) => kind === "failed" || kind === "version"),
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

	remove(): void {
		removeSync(this.#folder, { recursive: true });
	}
}
