/**
 * Assignments for the window: makes them and the files that students hand in, and marks. What a teacher marks lies in the
 * library's folder, one folder for each assignment, so that it is there again tomorrow.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { handInFileName } from "../../shared/assignment/hand-in.ts";
import type { CallReply, CallRequest } from "../../shared/contract/calls.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type AssignedLesson, makeAssignment } from "../assignment/new-assignment.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { lessonIds, lessonsFolder, readLessonText } from "../run/lesson-catalog.ts";
import { WorkPool } from "../threads/work-pool/work-pool.ts";
import type { Download, FileTransfers } from "./file-transfers.ts";

type Tell = (done: number, total: number) => void;
type Marked = CallReply<"marking.run">;
type FileView = CallReply<"marking.download">["file"];

const viewOf = ({ ticket, name, bytes }: Download): FileView => ({ ticket, name, bytes });

/** @throws QuorateError `lab-not-found` */
export function assignedLessons(lessons: CallRequest<"assignments.make">["lessons"]): readonly AssignedLesson[] {
	return lessons.map(({ lesson, text, labFiles, questions }) => {
		const isOpen = text === null;
		if (isOpen && !lessonIds().includes(lesson)) throw new QuorateError("lab-not-found", `Lesson not found: "${lesson}"`);
		const own = { text: text ?? "", fileName: `${lesson}.md`, id: lesson, language: "en", labFiles };
		return { text: isOpen ? readLessonText(join(lessonsFolder(), lesson, "lesson.md")) : own, isOpen, questions };
	});
}

export interface AssignmentsDependencies {
	readonly files: FileTransfers;
	readonly libraryFolder: string;
	onBug(error: unknown): void;
}

export class Assignments {
	readonly #files: FileTransfers;
	readonly #folder: string;
	readonly #onBug: (error: unknown) => void;
	/** Threads that work for somebody at this moment. */
	readonly #pools = new Set<WorkPool>();

	constructor({ files, libraryFolder, onBug }: AssignmentsDependencies) {
		this.#files = files;
		this.#folder = join(libraryFolder, ".marking");
		this.#onBug = onBug;
	}

	async close(): Promise<void> {
		await Promise.all([...this.#pools].map((pool) => pool.close()));
	}

	async #withPool<Result>(act: (pool: WorkPool) => Promise<Result>): Promise<Result> {
		if (this.#pools.size > 0) throw new QuorateError("too-busy", "Quorate is making or marking an assignment", { advice: "Wait until that is done." });
		const pool = new WorkPool();
		this.#pools.add(pool);
		try {
			return await act(pool);
		} finally {
			this.#pools.delete(pool);
			await pool.close();
		}
	}

	/** @throws QuorateError `usage`, `lab-invalid`, `too-busy` */
	async make({ title, lessons, seeds, points }: CallRequest<"assignments.make">, tell: Tell): Promise<CallReply<"assignments.make">> {
		const assigned = assignedLessons(lessons);
		const key = await this.#withPool((pool) =>
			makeAssignment(
				{ title, lessons: assigned, seeds, points },
				{ testSeed: (lesson, seed) => pool.run("testSeed", { lesson, seed }), threads: pool.threads, onProgress: tell },
			),
		);
		const kept = (content: object, ending: string): FileView =>
			viewOf(
				this.#files.addDownloadFromBytes(new TextEncoder().encode(`${JSON.stringify(content)}\n`), {
					name: `${title}.${ending}.json`,
					mediaType: "application/json",
				}),
			);
		return { assignment: kept(key.assignment, "assignment"), key: kept(key, "key") };
	}

	/** @param path of the file that was made */
	keepHandIn(path: string, handIn: Parameters<typeof handInFileName>[0]): FileView {
		return viewOf(this.#files.addDownload({ path, name: handInFileName(handIn), mediaType: "application/vnd.quorate.session" }));
	}

	// --- marking

	folderOf(assignment: string): MarkingFolder {
		return new MarkingFolder(join(this.#folder, assignment));
	}

	/** What was marked before, the last opened first. */
	begun(): CallReply<"marking.list">["assignments"] {
		const names = existsSync(this.#folder) ? readdirSync(this.#folder) : [];
		const begun = names.flatMap((assignment) => {
			try {
				const folder = this.folderOf(assignment);
				return [{ assignment, title: folder.load().key.assignment.title, openedMs: folder.openedMs }];
			} catch (error) {
				if (error instanceof QuorateError) return []; // its key is of a newer version, or not there
				throw error;
			}
		});
		return begun.toSorted((a, b) => b.openedMs - a.openedMs).map(({ assignment, title }) => ({ assignment, title }));
	}

	/** @param signal the window has gone: what is not marked yet is marked when it opens the key again */
	async mark(assignment: string, tell: Tell, signal: AbortSignal): Promise<Marked> {
		await this.#withPool(async (pool) => {
			const stop = (): void => void pool.close();
			signal.addEventListener("abort", stop);
			await this.folderOf(assignment)
				.mark({ pool, signal, onProgress: tell, onBug: this.#onBug })
				.finally(() => signal.removeEventListener("abort", stop));
		});
		return this.folderOf(assignment).view();
	}
}
