/**
 * Creates and marks assignments for the window, and offers hand-ins for download. Marking data persists in the library
 * folder, in one subfolder per assignment.
 */

import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { handInFileName } from "../../../teaching/assignment/hand-in.ts";
import {
	type AssignedLesson,
	createSeedTester,
	listLessonWarnings,
	makeAssignment,
	type SeedTester,
} from "../../teaching/assignment/new-assignment.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import { Drafts } from "../../teaching/course/drafts.ts";
import { lessonIds, readListedLessonText, withLibraryLabs } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { attachPickedPrograms, placePickedPictures } from "../../teaching/lesson-catalog/lesson-lab-files.ts";
import type { MarkOptions } from "../../teaching/marking/class-marking.ts";
import { MarkingFolder } from "../../teaching/marking/marking-folder.ts";
import { WorkingCopies } from "../../teaching/marking/working-copies.ts";
import type { ProgressListener } from "../../threads/worker-protocol.ts";
import type { Connection } from "../connection/connection.ts";
import type { Download, FileTransfers } from "../transfers/file-transfers.ts";

type FileView = CallReply<"marking.download">["file"];

const toFileView = ({ ticket, name, bytes }: Download): FileView => ({ ticket, name, bytes });

/** @throws QuorateError `lab-not-found` */
export function loadAssignedLessons(
	lessons: CallRequest<"assignments.make">["lessons"],
	library: string,
): readonly AssignedLesson[] {
	return lessons.map(({ lesson, text, labFiles = {}, pictureFiles = {}, ...selection }) => {
		if (text === null)
			return {
				text: readListedLessonText(lesson, "en", { library }),
				isOpen: lessonIds().includes(lesson),
				...selection,
			};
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
			...selection,
		};
	});
}

export interface AssignmentsDependencies {
	readonly files: FileTransfers;
	readonly libraryFolder: string;
	onBug(error: unknown): void;
}

interface Job {
	readonly pool: WorkPool;
	readonly signal: AbortSignal | undefined;
	readonly ended: Promise<void>;
}

export class Assignments {
	readonly #files: FileTransfers;
	readonly #libraryFolder: string;
	readonly #onBug: (error: unknown) => void;
	/** One at a time, because each uses all cores. */
	#job: Job | null = null;

	constructor({ files, libraryFolder, onBug }: AssignmentsDependencies) {
		this.#files = files;
		this.#libraryFolder = libraryFolder;
		this.#onBug = onBug;
	}

	async close(): Promise<void> {
		await this.#job?.pool.close();
	}

	/** A cancelled job, such as the preview of a correction that has just been applied, takes a moment to stop. */
	async #withPool<Result>(task: (pool: WorkPool) => Promise<Result>, signal?: AbortSignal): Promise<Result> {
		while (this.#job?.signal?.aborted === true) await this.#job.ended;
		if (signal?.aborted === true) throw new QuorateError("cancelled", "Marking was cancelled");
		if (this.#job !== null)
			throw new QuorateError("too-busy", "Quorate is making or marking an assignment", {
				advice: "Wait until that is done.",
			});
		const pool = new WorkPool();
		const { promise: ended, resolve } = Promise.withResolvers<void>();
		this.#job = { pool, signal, ended };
		try {
			return await task(pool);
		} finally {
			this.#job = null;
			resolve();
			await pool.close();
		}
	}

	/** Reports its progress to the window. @throws QuorateError `too-busy` */
	withSeedTester<Result>(
		connection: Pick<Connection, "push">,
		task: (tester: SeedTester) => Promise<Result>,
	): Promise<Result> {
		const onProgress: ProgressListener = (done, total) => connection.push("assignmentProgress", { done, total });
		return this.#withPool((pool) => task(createSeedTester(pool, onProgress)));
	}

	/** @throws QuorateError `usage`, `lab-invalid`, `too-busy` */
	async make(
		request: CallRequest<"assignments.make">,
		connection: Pick<Connection, "push">,
	): Promise<CallReply<"assignments.make">> {
		const lessons = loadAssignedLessons(request.lessons, this.#libraryFolder);
		const key = await this.withSeedTester(connection, (tester) => makeAssignment({ ...request, lessons }, tester));
		this.folderOf(key.assignment.id).open(key);
		new Drafts(this.#libraryFolder).begin(key.assignment.id);
		const copies = new WorkingCopies(this.#libraryFolder, key);
		for (const [part, { lesson, text }] of request.lessons.entries()) if (text === null) copies.link(part, lesson);
		return { assignment: key.assignment.id, warnings: listLessonWarnings(lessons) };
	}

	/** Offers the hand-in file at `path` as a download. */
	offerHandIn(path: string, handIn: Parameters<typeof handInFileName>[0]): FileView {
		return toFileView(
			this.#files.addDownload({ path, name: handInFileName(handIn), mediaType: "application/vnd.quorate.session" }),
		);
	}

	// --- marking

	folderOf(assignment: string): MarkingFolder {
		return MarkingFolder.in(this.#libraryFolder, assignment);
	}

	/** @param signal aborts when the window closes; marking resumes when the assignment is opened again */
	withMarkOptions<Result>(
		{ onProgress, signal }: { readonly onProgress: ProgressListener; readonly signal: AbortSignal },
		task: (options: MarkOptions) => Promise<Result>,
	): Promise<Result> {
		return this.#withPool((pool) => {
			const stop = (): void => void pool.close();
			signal.addEventListener("abort", stop);
			return task({ pool, signal, onProgress, onBug: this.#onBug }).finally(() =>
				signal.removeEventListener("abort", stop),
			);
		}, signal);
	}
}
