/**
 * Keeps the library of a `MemoryDisk` in the browser's storage. Each save is a snapshot between two tasks, so a closed
 * tab leaves what a killed process would, and the lab service recovers in the same way. After a failed save, work goes
 * on in memory, and the next save includes its changes.
 */
import { SerialQueue } from "../../shared/serial-queue.ts";
import { installedCoursePath } from "../catalog/course-catalog.ts";
import type { PageCourse } from "../files/page-html.ts";
import { earlierProgressFolder, progressFileName } from "../teaching/progress/progress-database.ts";
import {
	type Changes,
	listPaths,
	loadFiles,
	openExclusive,
	openShared,
	type Placement,
	saveFiles,
} from "./file-store.ts";
import { type ChangeListener, chunkBytes, type MemoryDisk } from "./memory-disk.ts";
import { dirname } from "./node/path.ts";
import type { StorageProblem, StorageState } from "./page-protocol.ts";
import { sharedStorageName } from "./storage-name.ts";

export const libraryFolder = "/library";

/** Scratch runs, unfinished uploads and lock files are of no use after a restart. */
const transientPattern = /^\/library\/\.(scratch|incoming)(\/|$)|\.quorate-lock$/;
const recordingPattern = /\.quorate(-journal)?$/;
/** Longer than a reloaded page takes to release the storage. */
const noticeDelayMs = 3_000;
/** A failing save copies all unsaved changes, so it must not follow each write of a run. */
const delayAfterFailureMs = 2_000;

/** With its journal, if the page that wrote it was closed during a transaction. */
const placeOnlyProgress: Placement = (path) =>
	path.startsWith(`${libraryFolder}/${progressFileName}`)
		? `${libraryFolder}/${earlierProgressFolder}${path.slice(libraryFolder.length)}`
		: null;

const problemOf = (error: unknown): StorageProblem =>
	error instanceof DOMException && error.name === "QuotaExceededError" ? "full" : "unavailable";

export class StoredLibrary {
	readonly #disk: MemoryDisk;
	readonly #onState: (state: StorageState) => void;
	#state: StorageState = { problem: null, hasUnsaved: false };
	#database: IDBDatabase | null = null;
	#changes: Changes = new Map();
	readonly #saves = new SerialQueue();
	/** The last save that replies must wait for. */
	#awaitedSave: Promise<void> = Promise.resolve();
	#isSaveQueued = false;

	constructor(disk: MemoryDisk, onState: (state: StorageState) => void) {
		this.#disk = disk;
		this.#onState = onState;
		disk.makeFolders(libraryFolder);
	}

	/** Loads the files once no other tab has them, and stores changes from then on. Never rejects. */
	async open(storageName: string, course: PageCourse | undefined): Promise<void> {
		let inherited: readonly string[] = [];
		let timer: ReturnType<typeof setTimeout> | undefined;
		const scheduleNotice = (cause: StorageProblem): void => {
			clearTimeout(timer);
			timer = setTimeout(() => this.#report({ problem: cause, hasUnsaved: false }), noticeDelayMs);
		};
		scheduleNotice("slow");
		let problem: StorageProblem | null = null;
		try {
			// Taking the lock is a write. On a full disk, the user must still be able to download their work.
			const database = await openExclusive(storageName, () => scheduleNotice("otherTab")).catch((error: unknown) => {
				problem = problemOf(error);
				return openShared(storageName);
			});
			clearTimeout(timer);
			const isNew = (await loadFiles(database, this.#disk)).length === 0;
			if (isNew && course !== undefined) {
				scheduleNotice("slow");
				inherited = await this.#inherit(course);
				clearTimeout(timer);
			}
			database.onclose = () => this.#report({ problem: "unavailable", hasUnsaved: true });
			if (problem === null) this.#database = database;
		} catch (error) {
			clearTimeout(timer);
			problem = problemOf(error);
		}
		this.#report({ problem, hasUnsaved: false });
		this.#disk.onChange = this.#onChange;
		for (const path of inherited) this.#onChange(path);
	}

	/** A course's library begins as a copy of the shared one. On a platform, that may hold other students' work. */
	async #inherit({ id, platform }: PageCourse): Promise<readonly string[]> {
		const shared = await openShared(sharedStorageName);
		try {
			if (platform !== undefined) return await loadFiles(shared, this.#disk, placeOnlyProgress);
			const coursePath = installedCoursePath(libraryFolder, id);
			const courses = (await listPaths(shared)).filter((path) => dirname(path) === dirname(coursePath));
			const isOfOtherCourses = courses.length > 0 && !courses.includes(coursePath);
			return isOfOtherCourses ? [] : await loadFiles(shared, this.#disk);
		} finally {
			shared.close();
		}
	}

	/**
	 * Calls back, in order, when the changes so far are stored or their failure is reported. So the window never shows
	 * work as saved too early. Does not wait for writes into sessions, which would make runs stutter.
	 */
	afterSaving(callback: () => void): void {
		void this.#awaitedSave.then(callback);
	}

	readonly #onChange: ChangeListener = (path, range) => {
		if (!path.startsWith(`${libraryFolder}/`) || transientPattern.test(path)) return;
		const database = this.#database;
		if (database === null) {
			if (range !== undefined) this.#report({ ...this.#state, hasUnsaved: true });
			return;
		}
		const { start, end } = range ?? { start: 0, end: this.#disk.find(path)?.bytes.length ?? 0 };
		const indices = this.#changedChunks(path);
		for (let index = Math.floor(start / chunkBytes); index * chunkBytes < end; index++) indices.add(index);
		if (!this.#isSaveQueued) void this.#saves.add(() => this.#save(database));
		this.#isSaveQueued = true;
		const isRecording = range !== undefined && recordingPattern.test(path);
		if (!isRecording && this.#state.problem === null) this.#awaitedSave = this.#saves.settled;
	};

	#changedChunks(path: string): Set<number> {
		const indices = this.#changes.get(path) ?? new Set();
		this.#changes.set(path, indices);
		return indices;
	}

	async #save(database: IDBDatabase): Promise<void> {
		await new Promise((resolve) => setTimeout(resolve, this.#state.problem === null ? 0 : delayAfterFailureMs));
		const changes = this.#changes;
		this.#changes = new Map();
		this.#isSaveQueued = false;
		try {
			await saveFiles(database, this.#disk, changes);
			this.#report({ problem: null, hasUnsaved: false });
		} catch (error) {
			for (const [path, indices] of changes)
				this.#changes.set(path, new Set([...indices, ...this.#changedChunks(path)]));
			this.#report({ problem: problemOf(error), hasUnsaved: true });
		}
	}

	#report(state: StorageState): void {
		if (state.problem !== this.#state.problem || state.hasUnsaved !== this.#state.hasUnsaved) this.#onState(state);
		this.#state = state;
	}
}
