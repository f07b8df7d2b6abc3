/** Takes the assignments and courses that a learner works on into their archive, and stores them on another computer. */
import type { LearnerView } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import { installedCoursePath } from "../../catalog/course-catalog.ts";
import { statIfExists } from "../../files/stat.ts";
import type { ArchiveSource } from "../../teaching/progress/archive-file.ts";
import type { InstalledCourses } from "../course/installed-courses.ts";
import type { Library } from "../library/library.ts";
import { storeAssignment, storedAssignmentPath } from "../progress/stored-assignments.ts";

export interface MaterialDependencies {
	readonly library: Library;
	readonly courses: InstalledCourses;
}

/** Only what the learner has begun, because a shared computer also has the material of other classes. */
export async function listMaterial(
	{ library, courses }: MaterialDependencies,
	{ works, lessons }: LearnerView,
): Promise<readonly ArchiveSource[]> {
	const assignments = new Set(works.map(({ assignment }) => assignment));
	const begun = new Set([...assignments, ...lessons.map(({ lesson }) => lesson)]);
	const begunCourses = (await courses.list("en")).courses.filter(({ items }) => items.some(({ id }) => begun.has(id)));
	const sources = [
		...begunCourses.map(({ id }) => ({ kind: "course", path: installedCoursePath(library.folder, id) }) as const),
		...[...assignments].map((id) => ({ kind: "assignment", path: storedAssignmentPath(library.folder, id) }) as const),
	];
	return sources.flatMap(({ kind, path }) => (statIfExists(path)?.isFile() === true ? { entry: { kind }, path } : []));
}

/** As if the learner opened each file, except that nothing replaces a newer or a different edition of a course. */
export async function restoreMaterial(
	{ library, courses }: MaterialDependencies,
	files: readonly ArchiveSource[],
): Promise<void> {
	for (const { entry, path } of files) {
		const file = { path, name: entry.kind };
		try {
			if (entry.kind === "course") await courses.install(file, { isConfirmed: false });
			if (entry.kind === "assignment") storeAssignment(library.folder, readAssignmentFile(file));
		} catch (error) {
			// A file that this release cannot read must not keep the learner from their work. The start page asks for it.
			if (!(error instanceof QuorateError) || error.code === "internal" || error.code === "disk-full") throw error;
		}
	}
}
