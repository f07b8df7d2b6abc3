/** Writes lessons into the library. Callers hold its write lock. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { freeName } from "../../../lab-editor/edits/free-name.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { withoutMetadata } from "../../../teaching/lesson/pictures/picture-metadata.ts";
import { isPicturePath } from "../../../teaching/lesson/pictures/picture-paths.ts";
import { sourceLimits } from "../../../teaching/lesson/pictures/pictures.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder, renameDurably } from "../../files/durable-folder.ts";
import { sha256Hex } from "../../files/hash.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { lstatIfExists } from "../../files/stat.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import { lessonIds, libraryLessonsFolder } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import type { LabFilesDependencies } from "./lab-files.ts";

type Library = LabFilesDependencies["library"];
type Files = { readonly [name: string]: Uint8Array };
type SaveReply = CallReply<"lessonEditor.save">;

export const versionsOf = (files: Files): SaveReply["base"]["versions"] =>
	Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, sha256Hex(bytes)]));

async function writeWithFolder(path: string, content: string | Uint8Array): Promise<void> {
	await makeFolder(dirname(path));
	await replaceFile(path, content);
}

/** The lesson appears with all its files or not at all. @returns its id */
export async function addLesson(
	library: Library,
	{ id, mayReplace }: { readonly id: string; readonly mayReplace: boolean },
	files: { readonly [name: string]: string | Uint8Array },
): Promise<string> {
	const pathOf = (name: string): string => join(libraryLessonsFolder(library.folder), name);
	const staged = pathOf(`.new-${randomSuffix()}`);
	try {
		for (const [name, content] of Object.entries(files)) await writeWithFolder(join(staged, name), content);
		if (mayReplace && existsSync(pathOf(id))) {
			const trash = join(library.trashFolder, "lessons");
			await makeFolder(trash);
			await renameDurably(pathOf(id), join(trash, `${id}.${randomSuffix()}`));
		}
		const freeId = freeName(id, (name) => lessonIds().includes(name) || existsSync(pathOf(name)));
		await renameDurably(staged, pathOf(freeId));
		return freeId;
	} finally {
		await remove(staged, { recursive: true });
	}
}

/** A link would lead a picture out of the lesson's folder. @throws QuorateError `usage` */
function refuseLinkedFolder(lessonFolder: string, name: string): void {
	for (let folder = dirname(name); folder !== "."; folder = dirname(folder))
		if (lstatIfExists(join(lessonFolder, folder))?.isSymbolicLink())
			throw new QuorateError("usage", `${name} cannot be saved, because ${folder} is a link to another folder`, {
				advice: "Replace the link with an ordinary folder.",
			});
}

/** Writes the edited and the missing files, in order, and leaves all others. See `lessonEditor.save` in the contract. */
export async function updateLesson(
	library: Library,
	{ lesson, versions }: SaveReply["base"],
	files: Files,
): Promise<SaveReply> {
	const pathOf = (name: string): string => join(libraryLessonsFolder(library.folder), lesson, name);
	const writes = new Map<string, Uint8Array>();
	const theirs: { [name: string]: string } = {};
	for (const [name, bytes] of Object.entries(files)) {
		if (isPicturePath(name)) refuseLinkedFolder(pathOf("."), name);
		const onDisk = await readBytesIfPresent(pathOf(name), { fileName: name, bytesMax: sourceLimits.fileBytes });
		const current = onDisk && sha256Hex(isPicturePath(name) ? withoutMetadata(onDisk) : onDisk);
		if (current !== null && [current, versions[name]].includes(sha256Hex(bytes))) continue;
		if (current === null || current === versions[name]) writes.set(name, bytes);
		else theirs[name] = current;
	}
	const conflicts = Object.keys(theirs);
	if (conflicts.length > 0) return { base: { lesson, versions: { ...versions, ...theirs } }, conflicts };
	for (const [name, bytes] of writes) await writeWithFolder(pathOf(name), bytes);
	return { base: { lesson, versions: { ...versions, ...versionsOf(files) } }, conflicts };
}
