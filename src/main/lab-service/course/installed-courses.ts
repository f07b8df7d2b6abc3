/** Installs and removes a library's courses, one change at a time, and keeps its stored assignments in step. */

import { join } from "node:path";
import { editionOf } from "../../../application/assignment/assignment.ts";
import type { CallReply } from "../../../application/contract/calls.ts";
import type { LearnerView } from "../../../application/contract/progress-calls.ts";
import { courseJson } from "../../../application/course/course.ts";
import { SerialQueue } from "../../../shared/serial-queue.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { removeSync } from "../../files/held-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { teacherFolders } from "../../run/answer-policy.ts";
import { type InvalidFile, listEntries, mayBeFile } from "../../run/catalog-folders.ts";
import { installedCoursePath } from "../../run/course-catalog.ts";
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

export class InstalledCourses {
	readonly #dependencies: InstalledCoursesDependencies;
	readonly #library: string;
	readonly #unusableFiles: InvalidFile[] = [];
	readonly #changes = new SerialQueue();

	/** Starts to install the course files that lie beside the program. */
	constructor(dependencies: InstalledCoursesDependencies) {
		this.#dependencies = dependencies;
		this.#library = dependencies.libraryFolder;
		for (const file of findSuppliedFiles(teacherFolders())) void this.#installSupplied(file);
	}

	async #installSupplied(file: NamedFile): Promise<void> {
		const report = (problem: string): void => void this.#unusableFiles.push({ file: file.path, problem });
		try {
			const { relation, edition } = await this.install(file, { isConfirmed: false });
			if (relation === "diverged") report(`You have a different edition ${edition}. Open this file to replace it.`);
		} catch (error) {
			report(this.#dependencies.describeError(error));
		}
	}

	async list(language: string): Promise<CallReply<"courses.list">> {
		await this.#changes.settled;
		const { courses, invalid } = await this.#read(language);
		return { courses, invalid: [...invalid, ...this.#unusableFiles] };
	}

	install(file: NamedFile, { isConfirmed }: { readonly isConfirmed: boolean }): Promise<CallReply<"courses.install">> {
		const library = this.#library;
		return this.#change(async () => {
			const incoming = await this.#dependencies.fileReader.query("incomingCourse", { library, ...file });
			const { course, relation, formerEdition } = incoming;
			const replaces = isConfirmed || relation === "first" || relation === "newer";
			const isInstalled = replaces || relation === "same";
			for (const assignment of isInstalled ? course.assignments : []) {
				const stored = readStoredAssignment(library, assignment.id);
				if (replaces || stored === null || editionOf(stored) < editionOf(assignment))
					storeAssignment(library, assignment);
			}
			// The course comes last, so that it never lists an assignment that a crash has left out.
			if (replaces) replaceFileSync(installedCoursePath(library, course.id), courseJson(course));
			return { relation, isInstalled, title: course.title, edition: course.edition, formerEdition };
		});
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
