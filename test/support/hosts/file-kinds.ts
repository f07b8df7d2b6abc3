/** One real file of each kind, under names that tell nothing about it. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate/browser";
import { renderPage } from "../../../src/main/files/page-html.ts";
import { scormPackage } from "../../../src/main/teaching/course/scorm-package.ts";
import { ProgressStore } from "../../../src/main/teaching/progress/progress-store.ts";
import type { FileKind } from "../../../src/shared/text/file-kind.ts";

export const readFixture = (path: string): Buffer => readFileSync(join(import.meta.dirname, "../../fixtures", path));

export const samples: { readonly [Kind in Exclude<FileKind, "progressDatabase">]: Buffer } = {
	session: readFixture("assignments/format-4/right.quorate"),
	progress: readFixture("progress/format-5/languages.progress.json"),
	archive: readFixture("progress/format-1.qarchive"),
	assignment: readFixture("assignments/format-4/a-dead-end.assignment.json"),
	key: readFixture("assignments/format-4/a-dead-end.key.json"),
	course: readFixture("courses/format-1.course.json"),
	lab: readFixture("../../resources/labs/ping/lab.yaml"),
	lesson: readFixture("assignments/format-4/stuck/lesson.md"),
	page: Buffer.from(renderPage({ policy: "", style: "", check: "", loader: "", archive: "" })),
	scormPackage: Buffer.from(scormPackage({ id: "0123456789abcdef", title: "Networks" }, Buffer.from("<p>"))),
	table: readFixture("assignments/format-1/marks.csv"),
	marksDatabase: Buffer.from(unzipSync(readFixture("marking/format-5.zip"))["marking-fc72502870365d4d.db"] ?? []),
};

/** @returns the path of each kind's file */
export function writeSamples(folder: string): ReadonlyMap<FileKind, string> {
	const paths = new Map<FileKind, string>();
	for (const [kind, content] of Object.entries(samples)) {
		const path = join(folder, `download-${paths.size}`);
		writeFileSync(path, content);
		paths.set(kind as FileKind, path);
	}
	new ProgressStore(folder).create({ learner: "ada", people: ["Ada"] });
	copyFileSync(join(folder, ".progress.db"), join(folder, "download"));
	return paths.set("progressDatabase", join(folder, "download"));
}
