/** Handlers of the `teaching.*` calls. */
import { writeFile } from "node:fs/promises";
import type { teachingCalls } from "../../../contract/teaching-calls.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { copyCourse } from "../../teaching/course/copy-course.ts";
import type { LessonAdder } from "../../teaching/course/pass-on-lessons.ts";
import { PlanFolder } from "../../teaching/course/plan-folder.ts";
import { readBackupFile } from "../../teaching/marking/key-file.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Assignments } from "../marking/assignments.ts";
import { openBackup } from "../marking/open-backup.ts";
import { eraseRunCopies, type RunCopiesDependencies } from "../marking/run-copies.ts";
import { storeAssignment } from "../progress/stored-assignments.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { InstalledCourses, NamedFile } from "./installed-courses.ts";

interface TeachingDependencies extends RunCopiesDependencies {
	readonly libraryFolder: string;
	readonly files: FileTransfers;
	readonly fileReader: ReaderClient;
	readonly exporter: ReaderClient;
	readonly assignments: Assignments;
	readonly addLesson: LessonAdder;
	readonly courses: InstalledCourses;
	withUpload<Reply>(owner: object, upload: string, use: (file: NamedFile) => Promise<Reply>): Promise<Reply>;
}

export function teachingHandlers(dependencies: TeachingDependencies): CallHandlers<keyof typeof teachingCalls> {
	const {
		libraryFolder: library,
		files,
		fileReader,
		exporter,
		assignments,
		courses,
		addLesson,
		withUpload,
	} = dependencies;
	const plans = new PlanFolder(library);
	const tryCourse = async (course: string): Promise<void> => {
		const path = files.newPath();
		try {
			await writeFile(path, await exporter.query("draftCourse", { library, course }));
			await courses.install({ path, name: "The course" }, { isConfirmed: true });
		} finally {
			files.discard(path);
		}
	};
	return {
		"teaching.list": () => fileReader.query("teachingItems", { library }),
		"teaching.listChanged": (_, __, signal) => exporter.query("changedItems", { library }, { signal }),
		"teaching.openKey": ({ upload, ...request }, connection, signal) =>
			withUpload(connection, upload, ({ path, name }) =>
				openBackup(assignments, readBackupFile(path, name), { ...request, signal }),
			),
		"teaching.undoMerge": ({ id }) => emptyReply(assignments.folderOf(id).exchange.undo()),
		"teaching.try": async ({ id }) => {
			const folder = assignments.folderOf(id);
			return emptyReply(folder.hasKey ? storeAssignment(library, folder.readKey().assignment) : await tryCourse(id));
		},
		"teaching.recordPublication": ({ id, publication }) => emptyReply(plans.recordPublication(id, publication)),
		"teaching.recordBackup": ({ id }) => emptyReply(assignments.folderOf(id).recordBackup()),
		"teaching.copyCourse": async (request, connection) => ({
			id: await assignments.withSeedTester(connection, (tester) =>
				copyCourse({ ...request, library }, { tester, addLesson }),
			),
		}),
		"teaching.delete": async ({ id }) => {
			await eraseRunCopies(dependencies, id);
			// First, because leaving a course reads the marks, which may be damaged.
			assignments.folderOf(id).remove();
			for (const plan of plans.list().plans)
				for (const item of plan.items.filter((each) => each.kind === "assignment" && each.id === id))
					plans.edit(plan.id, { kind: "remove", item });
			return emptyReply(plans.delete(id));
		},
	};
}
