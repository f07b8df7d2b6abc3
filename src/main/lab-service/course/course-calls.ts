/** Handlers of the `courses.*`, `coursePlans.*` and `teaching.*` calls. */
import type { courseCalls } from "../../../contract/course-calls.ts";
import type { teachingCalls } from "../../../contract/teaching-calls.ts";
import type { termCalls } from "../../../contract/term-calls.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { LessonAdder } from "../../teaching/course/pass-on-lessons.ts";
import { PlanFolder } from "../../teaching/course/plan-folder.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Assignments } from "../marking/assignments.ts";
import type { RunCopiesDependencies } from "../marking/run-copies.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { InstalledCourses, NamedFile } from "./installed-courses.ts";
import { teachingHandlers } from "./teaching-calls.ts";
import { termHandlers } from "./term-calls.ts";

export interface CourseCallsDependencies extends RunCopiesDependencies {
	readonly libraryFolder: string;
	readonly fileReader: ReaderClient;
	readonly courses: InstalledCourses;
	readonly files: FileTransfers;
	/** For work that takes seconds, and must not delay the start page. */
	readonly exporter: ReaderClient;
	readonly assignments: Assignments;
	readonly addLesson: LessonAdder;
}

export function courseHandlers(
	dependencies: CourseCallsDependencies,
): CallHandlers<keyof typeof courseCalls | keyof typeof teachingCalls | keyof typeof termCalls> {
	const { libraryFolder: library, files, fileReader, exporter, courses } = dependencies;
	const plans = new PlanFolder(library);
	async function withUpload<Reply>(owner: object, upload: string, use: (file: NamedFile) => Promise<Reply>) {
		const file = await files.end(owner, upload);
		return use(file).finally(() => files.discard(file.path));
	}
	const offer = ({ path, name }: NamedFile) => fileReader.query("offerAssignment", { library, path, name });
	return {
		...teachingHandlers({ ...dependencies, withUpload }),
		...termHandlers(library, files),
		"courses.list": ({ language }) => courses.list(language),
		"courses.install": ({ upload, isConfirmed }, connection) =>
			withUpload(connection, upload, (file) => courses.install(file, { isConfirmed })),
		"courses.installSupplied": async ({ file }) => emptyReply(await courses.installSupplied(file)),
		"courses.remove": async ({ course }) => emptyReply(await courses.remove(course)),

		"coursePlans.list": () => fileReader.query("coursePlans", { library }),
		"coursePlans.edit": ({ course, edit, confirmed }) => plans.edit(course, edit, confirmed),
		"coursePlans.reopen": ({ upload, confirmed }, connection) =>
			withUpload(connection, upload, (file) => exporter.query("reopenCourse", { library, confirmed, ...file })),
		"coursePlans.offerAssignment": ({ upload }, connection) => withUpload(connection, upload, offer),
		"coursePlans.check": ({ course }, _, signal) => exporter.query("checkCourse", { library, course }, { signal }),
		"coursePlans.checkPage": ({ course }) => exporter.query("checkCoursePage", { library, course }),
		"coursePlans.publish": async (request) => {
			const { bytes, newEdition, ...file } = await exporter.query("publishCourse", { library, ...request });
			return { ticket: files.addDownloadFromBytes(bytes, file).ticket, newEdition };
		},
		"coursePlans.takeBack": ({ course, edition }) => emptyReply(plans.takeBack(course, edition)),
	};
}
