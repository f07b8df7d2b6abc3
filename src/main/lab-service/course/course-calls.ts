/** Handlers of the `courses.*` and `coursePlans.*` calls. */
import type { courseCalls } from "../../../application/contract/course-calls.ts";
import { PlanFolder } from "../../course/plan-folder.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { InstalledCourses, type InstalledCoursesDependencies, type NamedFile } from "./installed-courses.ts";

export interface CourseCallsDependencies extends InstalledCoursesDependencies {
	readonly files: FileTransfers;
	/** For work that takes seconds, and must not delay the start page. */
	readonly exporter: ReaderClient;
}

export function courseHandlers(dependencies: CourseCallsDependencies): CallHandlers<keyof typeof courseCalls> {
	const { libraryFolder: library, files, fileReader, exporter } = dependencies;
	const courses = new InstalledCourses(dependencies);
	const plans = new PlanFolder(library);
	async function withUpload<Reply>(owner: object, upload: string, use: (file: NamedFile) => Promise<Reply>) {
		const file = await files.end(owner, upload);
		return use(file).finally(() => files.discard(file.path));
	}
	const offer = ({ path, name }: NamedFile) => fileReader.query("offerAssignment", { library, path, name });
	return {
		"courses.list": ({ language }) => courses.list(language),
		"courses.install": ({ upload, isConfirmed }, connection) =>
			withUpload(connection, upload, (file) => courses.install(file, { isConfirmed })),
		"courses.installSupplied": async ({ file }) => emptyReply(await courses.installSupplied(file)),
		"courses.remove": async ({ course }) => emptyReply(await courses.remove(course)),

		"coursePlans.list": () => fileReader.query("coursePlans", { library }),
		"coursePlans.edit": ({ course, edit }) => plans.edit(course, edit),
		"coursePlans.delete": ({ course }) => emptyReply(plans.delete(course)),
		"coursePlans.reopen": ({ upload }, connection) =>
			withUpload(connection, upload, (file) => exporter.query("reopenCourse", { library, ...file })),
		"coursePlans.offerAssignment": (source, connection) =>
			"ticket" in source ? offer(files.get(source.ticket)) : withUpload(connection, source.upload, offer),
		"coursePlans.check": ({ course }, _, signal) => exporter.query("checkCourse", { library, course }, { signal }),
		"coursePlans.checkPage": ({ course }) => exporter.query("checkCoursePage", { library, course }),
		"coursePlans.publish": async (request) => {
			const { bytes, newEdition, ...file } = await exporter.query("publishCourse", { library, ...request });
			return { ticket: files.addDownloadFromBytes(bytes, file).ticket, newEdition };
		},
		"coursePlans.takeBack": ({ course, edition }) => emptyReply(plans.takeBack(course, edition)),
	};
}
