/**
 * Creates and marks assignments for the window, and offers hand-ins for download. Marking data persists in the library
 * folder, in one subfolder per assignment.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { AssignmentKey } from "../../../application/assignment/assignment.ts";
import { handInFileName } from "../../../application/assignment/hand-in.ts";
import type { CallReply, CallRequest } from "../../../application/contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import {
	type AssignedLesson,
	createSeedTester,
	listLessonWarnings,
	makeAssignment,
	type SeedTester,
} from "../../assignment/new-assignment.ts";
import { WorkPool } from "../../assignment/work-pool.ts";
import { MarkingFolder } from "../../marking/marking-folder.ts";
import { lessonIds, readListedLessonText, withLibraryLabs } from "../../run/lesson-catalog.ts";
import { attachPickedPrograms, placePickedPictures } from "../../run/lesson-lab-files.ts";
import type { ProgressListener } from "../../threads/worker-protocol.ts";
import type { Download, FileTransfers } from "../transfers/file-transfers.ts";

type MarkingReply = CallReply<"marking.run">;
type FileView = CallReply<"marking.download">["file"];

const toFileView = ({ ticket, name, bytes }: Download): FileView => ({ ticket, name, bytes });

/** @throws QuorateError `lab-not-found` */
export function loadAssignedLessons(
	lessons: CallRequest<"assignments.make">["lessons"],
	library: string,
): readonly AssignedLesson[] {
	return lessons.map(({ lesson, text, labFiles = {}, pictureFiles = {}, questions }) => {
		if (text === null)
			return { text: readListedLessonText(lesson, "en", { library }), isOpen: lessonIds().includes(lesson), questions };
		return {
			text: withLibraryLabs(
				{
					text,
					fileName: `${lesson}.md`,
					id: lesson,
					language: "en",
					labFiles: attachPickedPrograms(labFiles, text),
					pictureFiles: placePickedPictures(pictureFiles, text),
				},
				library,
			),
			isOpen: false,
			questions,
		};
	});
}

export interface AssignmentsDependencies {
	readonly files: FileTransfers;
	readonly libraryFolder: string;
	onBug(error: unknown): void;
}

export class Assignments {
	readonly #files: FileTransfers;
	readonly #libraryFolder: string;
	readonly #folder: string;
	readonly #onBug: (error: unknown) => void;
	/** Pools with work in progress. */
	readonly #pools = new Set<WorkPool>();

	constructor({ files, libraryFolder, onBug }: AssignmentsDependencies) {
		this.#files = files;
		this.#libraryFolder = libraryFolder;
		this.#folder = join(libraryFolder, ".marking");
		this.#onBug = onBug;
	}

	async close(): Promise<void> {
		await Promise.all([...this.#pools].map((pool) => pool.close()));
	}

	async #withPool<Result>(task: (pool: WorkPool) => Promise<Result>): Promise<Result> {
		if (this.#pools.size > 0)
			throw new QuorateError("too-busy", "Quorate is making or marking an assignment", {
				advice: "Wait until that is done.",
			});
		const pool = new WorkPool();
		this.#pools.add(pool);
		try {
			return await task(pool);
		} finally {
			this.#pools.delete(pool);
			await pool.close();
		}
	}

	/** @throws QuorateError `usage`, `lab-invalid`, `too-busy` */
	make(request: CallRequest<"assignments.make">, onProgress: ProgressListener): Promise<CallReply<"assignments.make">> {
		const lessons = loadAssignedLessons(request.lessons, this.#libraryFolder);
		return this.offerFiles((tester) => makeAssignment({ ...request, lessons }, tester), lessons, onProgress);
	}

	/** Offers the key that `build` makes from these lessons, and its assignment, as downloads. */
	async offerFiles(
		build: (tester: SeedTester) => Promise<AssignmentKey>,
		lessons: readonly AssignedLesson[],
		onProgress: ProgressListener,
	): Promise<CallReply<"assignments.make">> {
		const key = await this.#withPool((pool) => build(createSeedTester(pool, onProgress)));
		const { title } = key.assignment;
		const offerJson = (content: object, suffix: "assignment" | "key"): FileView =>
			toFileView(
				this.#files.addDownloadFromBytes(new TextEncoder().encode(`${JSON.stringify(content)}\n`), {
					name: `${title}.${suffix}.json`,
					mediaType: "application/json",
					isPrivate: suffix === "key",
				}),
			);
		return {
			assignment: offerJson(key.assignment, "assignment"),
			key: offerJson(key, "key"),
			warnings: listLessonWarnings(lessons),
		};
	}

	/** Offers the hand-in file at `path` as a download. */
	offerHandIn(path: string, handIn: Parameters<typeof handInFileName>[0]): FileView {
		return toFileView(
			this.#files.addDownload({ path, name: handInFileName(handIn), mediaType: "application/vnd.quorate.session" }),
		);
	}

	// --- marking

	folderOf(assignment: string): MarkingFolder {
		return new MarkingFolder(join(this.#folder, assignment));
	}

	/** Lists the assignments whose marking has started, most recently opened first. */
	listStarted(): CallReply<"marking.list">["assignments"] {
		const names = existsSync(this.#folder) ? readdirSync(this.#folder) : [];
		const started = names.flatMap((assignment) => {
			try {
				const folder = this.folderOf(assignment);
				return [{ assignment, title: folder.load().key.assignment.title, openedMs: folder.openedMs }];
			} catch (error) {
				if (error instanceof QuorateError) return []; // its key is missing or from a newer version
				throw error;
			}
		});
		return started.toSorted((a, b) => b.openedMs - a.openedMs).map(({ assignment, title }) => ({ assignment, title }));
	}

	/** @param signal aborts when the window closes; marking resumes when the key is opened again */
	async mark(assignment: string, onProgress: ProgressListener, signal: AbortSignal): Promise<MarkingReply> {
		await this.#withPool(async (pool) => {
			const stop = (): void => void pool.close();
			signal.addEventListener("abort", stop);
			await this.folderOf(assignment)
				.mark({ pool, signal, onProgress, onBug: this.#onBug })
				.finally(() => signal.removeEventListener("abort", stop));
		});
		return this.folderOf(assignment).view();
	}
}
