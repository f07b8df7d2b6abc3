/** Installs and removes a library's courses, one change at a time, and keeps its stored assignments in step. */

import { join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import type { SuppliedEdition } from "../../../contract/course-calls.ts";
import type { LearnerView } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { SerialQueue } from "../../../shared/serial-queue.ts";
import { newerAssignment } from "../../../teaching/assignment/lineage.ts";
import { courseJson, type EditionRelation } from "../../../teaching/course/course.ts";
import { teacherFolders } from "../../catalog/answer-policy.ts";
import { type InvalidFile, listEntries, mayBeFile } from "../../catalog/catalog-folders.ts";
import { installedCoursePath } from "../../catalog/course-catalog.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { removeSync } from "../../files/held-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { readStoredAssignment, removeStoredAssignment, storeAssignment } from "../progress/stored-assignments.ts";

export interface InstalledCoursesDependencies {
	readonly libraryFolder: string;
	readonly fileReader: ReaderClient;
	listLearners(): Promise<readonly LearnerView[]>;
	describeError(error: unknown): string;
	onChange(): void;
}

export interface NamedFile {
	readonly path: string;
	readonly name: string;
}

/** Also matches a browser's second download, `X.course (1).json`, and an extension that Windows hides. */
const courseFilePattern = /\.course\b[^.]*\.json(\.txt)?$/i;

function findSuppliedFiles(folders: readonly string[]): readonly NamedFile[] {
	return folders
		.flatMap((folder) => listEntries(folder).map(({ name }) => ({ name, path: join(folder, name) })))
		.filter(({ name, path }) => courseFilePattern.test(name) && mayBeFile(path));
}

interface SuppliedFile extends NamedFile {
	readonly course: string;
	readonly edition: number;
	/** To the installed edition. */
	readonly relation: EditionRelation;
}

export class InstalledCourses {
	readonly #dependencies: InstalledCoursesDependencies;
	readonly #library: string;
	readonly #unusableFiles: InvalidFile[] = [];
	/** By path. */
	readonly #suppliedFiles = new Map<string, SuppliedFile>();
	readonly #changes = new SerialQueue();

	/** Starts to install the course files that lie beside the program. */
	constructor(dependencies: InstalledCoursesDependencies) {
		this.#dependencies = dependencies;
		this.#library = dependencies.libraryFolder;
		for (const file of findSuppliedFiles(teacherFolders()))
			this.#change(() => this.#install(file, { isConfirmed: false, isSupplied: true })).catch((error) =>
				this.#unusableFiles.push({ file: file.path, problem: dependencies.describeError(error) }),
			);
	}

	async list(language: string): Promise<CallReply<"courses.list">> {
		await this.#changes.settled;
		const { courses, invalid } = await this.#read(language);
		return {
			courses: courses.map((course) => {
				const supplied = this.#otherEditions(course.id);
				return supplied.length === 0 ? course : { ...course, supplied };
			}),
			invalid: [...invalid, ...this.#unusableFiles],
		};
	}

	#suppliedFilesOf(id: string): readonly SuppliedFile[] {
		return [...this.#suppliedFiles.values()].filter(({ course }) => course === id);
	}

	/** An older file beside the installed one is only a leftover. */
	#otherEditions(id: string): SuppliedEdition[] {
		const files = this.#suppliedFilesOf(id);
		const isSupplied = files.some(({ relation }) => relation === "same");
		return files.flatMap(({ path: file, edition, relation }) =>
			relation === "diverged" || (relation === "older" && !isSupplied) ? { file, edition, relation } : [],
		);
	}

	install(file: NamedFile, { isConfirmed }: { readonly isConfirmed: boolean }): Promise<CallReply<"courses.install">> {
		return this.#change(() => this.#install(file, { isConfirmed, isSupplied: false }));
	}

	async installSupplied(path: string): Promise<void> {
		const file = this.#suppliedFiles.get(path);
		if (file === undefined) throw new QuorateError("usage", "This course file did not come with Quorate");
		await this.#change(() => this.#install(file, { isConfirmed: true, isSupplied: true }));
	}

	async #install(
		file: NamedFile,
		{ isConfirmed, isSupplied }: { readonly isConfirmed: boolean; readonly isSupplied: boolean },
	): Promise<CallReply<"courses.install">> {
		const library = this.#library;
		const { course, relation, formerEdition } = await this.#compare(file);
		const { id, title, edition } = course;
		const replaces = isConfirmed || relation === "first" || relation === "newer";
		const isInstalled = replaces || relation === "same";
		for (const assignment of isInstalled ? course.assignments : []) {
			const stored = readStoredAssignment(library, assignment.id);
			if (replaces || stored === null || newerAssignment(stored, assignment) !== stored)
				storeAssignment(library, assignment);
		}
		if (replaces) {
			// The course comes last, so that it never lists an assignment that a crash has left out.
			replaceFileSync(installedCoursePath(library, id), courseJson(course));
			for (const other of this.#suppliedFilesOf(id)) if (other.path !== file.path) await this.#compareAgain(other);
		}
		if (isSupplied)
			this.#suppliedFiles.set(file.path, { ...file, course: id, edition, relation: replaces ? "same" : relation });
		return { relation, isInstalled, title, edition, formerEdition };
	}

	#compare({ path, name }: NamedFile) {
		return this.#dependencies.fileReader.query("incomingCourse", { library: this.#library, path, name });
	}

	async #compareAgain(file: SuppliedFile): Promise<void> {
		try {
			const { course, relation } = await this.#compare(file);
			this.#suppliedFiles.set(file.path, { ...file, course: course.id, edition: course.edition, relation });
		} catch (error) {
			this.#suppliedFiles.delete(file.path);
			this.#unusableFiles.push({ file: file.path, problem: this.#dependencies.describeError(error) });
		}
	}

	remove(id: string): Promise<void> {
		return this.#change(async () => removeSync(installedCoursePath(this.#library, id)));
	}

	#read(language: string): Promise<CallReply<"courses.list">> {
		return this.#dependencies.fileReader.query("courses", { library: this.#library, language });
	}

	async #assignmentIds(): Promise<readonly string[]> {
		const { courses } = await this.#read("en");
		return courses.flatMap(({ items }) => items.filter(({ kind }) => kind === "assignment").map(({ id }) => id));
	}

	#change<Result>(change: () => Promise<Result>): Promise<Result> {
		return this.#changes.add(async () => {
			const before = await this.#assignmentIds();
			const result = await change();
			const after = await this.#assignmentIds();
			await this.#removeUnlessBegun(before.filter((id) => !after.includes(id)));
			this.#dependencies.onChange();
			return result;
		});
	}

	async #removeUnlessBegun(assignments: readonly string[]): Promise<void> {
		if (assignments.length === 0) return;
		const works = (await this.#dependencies.listLearners()).flatMap((learner) => learner.works);
		for (const id of assignments)
			if (!works.some(({ assignment }) => assignment === id)) removeStoredAssignment(this.#library, id);
	}
}
