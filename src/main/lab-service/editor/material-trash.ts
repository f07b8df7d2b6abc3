/** Deletes and restores the library's labs and lessons, and finds what depends on them. */
import { join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { listedMaterialMax, type Material, trashId } from "../../../contract/editor-calls.ts";
import { freeName } from "../../../lab-editor/edits/free-name.ts";
import { QuorateError, unlessInvalid } from "../../../shared/errors.ts";
import { lessonFileName, titleOf } from "../../../teaching/lesson-editor/lesson-document.ts";
import { foldersWith, readIdFiles } from "../../catalog/catalog-folders.ts";
import { labFile, labIds, libraryLabsFolder } from "../../catalog/lab-catalog.ts";
import { plansFolderOf, readPlanFile } from "../../catalog/plan-file.ts";
import { makeFolder, renameDurably } from "../../files/durable-folder.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { lstatIfExists } from "../../files/stat.ts";
import { readTextFile } from "../../files/text-file.ts";
import { lessonIds, libraryLessonsFolder } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { lessonFileBytesMax } from "../../teaching/lesson-catalog/lesson-lab-files.ts";
import { labNamesIn, repeatedLessonIn } from "../../teaching/lesson-catalog/lesson-needs.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import { isVisibleTo, OwnerRecords } from "../library/owner-records.ts";
import type { LabFilesDependencies } from "./lab-files.ts";

type Library = LabFilesDependencies["library"];
type Kind = Material["kind"];

const kinds = {
	lab: { folderOf: libraryLabsFolder, trashName: "labs", file: labFile, builtInIds: labIds },
	lesson: { folderOf: libraryLessonsFolder, trashName: "lessons", file: lessonFileName, builtInIds: lessonIds },
} as const;

const idOf = (trashed: string): string => trashed.slice(0, trashed.indexOf("."));
const exists = (path: string): boolean => lstatIfExists(path) !== undefined;

/** Empty if the file is unreadable. */
const readText = (path: string): string =>
	unlessInvalid(() => readTextFile(path, { fileName: path, bytesMax: lessonFileBytesMax })) ?? "";

/** A lab's text names its title as a lesson's does. */
const titleOr = (id: string, text: string): string => (titleOf(text) === lessonFileName ? id : titleOf(text));

function findUses({ folder }: Library, { kind, id }: Material): CallReply<"editor.findUses"> {
	const lessonsFolder = libraryLessonsFolder(folder);
	const lessons = lessonIds(lessonsFolder).flatMap((lesson) => {
		const text = readText(join(lessonsFolder, lesson, lessonFileName));
		const isUsed = kind === "lab" ? labNamesIn(text).has(id) : lesson !== id && repeatedLessonIn(text) === id;
		return isUsed ? titleOr(lesson, text) : [];
	});
	const courses = readIdFiles(join(plansFolderOf(folder), "plans"), readPlanFile)
		.values.filter(({ items }) => items.some((item) => item.kind === kind && item.id === id))
		.map(({ title }) => title);
	return { lessons: lessons.slice(0, listedMaterialMax), courses: courses.slice(0, listedMaterialMax) };
}

function listTrash(
	{ trashFolder }: Library,
	kind: Kind,
	isVisible: (trashed: string) => boolean,
): CallReply<"editor.listTrash"> {
	const { trashName, file } = kinds[kind];
	const folder = join(trashFolder, trashName);
	const items = foldersWith(folder, file)
		.filter((trashed) => trashId.safeParse(trashed).success && isVisible(trashed))
		// Moving a folder sets its ctime.
		.map((trashed) => ({ trashed, deletedMs: lstatIfExists(join(folder, trashed))?.ctimeMs ?? 0 }))
		.sort((a, b) => b.deletedMs - a.deletedMs)
		.slice(0, listedMaterialMax)
		.map((item) => ({ ...item, title: titleOr(idOf(item.trashed), readText(join(folder, item.trashed, file))) }));
	return { items };
}

async function moveFolder(kind: Kind, { from, into, name }: Record<"from" | "into" | "name", string>): Promise<void> {
	if (!exists(from))
		throw new QuorateError("lab-not-found", `This ${kind} is no longer there`, {
			advice: "It may have been moved in another window.",
		});
	await makeFolder(into);
	await renameDurably(from, join(into, name));
}

export function materialTrashCalls(
	{ library, lock }: Pick<LabFilesDependencies, "library" | "lock">,
	onChange: () => void,
): CallHandlers<`editor.${"findUses" | "trash" | "listTrash" | "restore"}`> {
	const folderOf = (kind: Kind): string => kinds[kind].folderOf(library.folder);
	const trashOf = (kind: Kind): string => join(library.trashFolder, kinds[kind].trashName);
	const owners = new OwnerRecords(library.folder, "labs");
	const trashOwners = new OwnerRecords(library.folder, "trashed-labs");
	return {
		"editor.findUses": (material) => findUses(library, material),
		"editor.listTrash": ({ kind }, { owner }) =>
			listTrash(library, kind, (trashed) => isVisibleTo(trashOwners.read(trashed), owner)),
		"editor.trash": ({ kind, id }) =>
			lock
				.run(async () => {
					const trashed = `${id}.${randomSuffix()}`;
					await moveFolder(kind, { from: join(folderOf(kind), id), into: trashOf(kind), name: trashed });
					if (kind === "lab") owners.move(id, { records: trashOwners, name: trashed });
					return { trashed };
				})
				.finally(onChange),
		"editor.restore": ({ kind, trashed }) =>
			lock
				.run(async () => {
					const builtIn = kinds[kind].builtInIds();
					const id = freeName(idOf(trashed), (name) => builtIn.includes(name) || exists(join(folderOf(kind), name)));
					await moveFolder(kind, { from: join(trashOf(kind), trashed), into: folderOf(kind), name: id });
					if (kind === "lab") trashOwners.move(trashed, { records: owners, name: id });
					return { id };
				})
				.finally(onChange),
	};
}
