/** Merges labs, lessons, drafts and the trash. Where both libraries have changed one, both versions are kept. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { z } from "../../shared/encoding/schema.ts";
import { unlessInvalid } from "../../shared/errors.ts";
import { decodeText } from "../../shared/text/text-decoding.ts";
import { replaceFile } from "../files/atomic-file.ts";
import { statIfExists } from "../files/stat.ts";
import { labReferencePattern } from "../teaching/lesson-catalog/lesson-needs.ts";
import { readCached } from "../teaching/marking/cached-json.ts";
import { draftOwnerOf } from "./item-owners.ts";
import { itemsIn, listDraftItems, listTrashItems } from "./library-items.ts";
import type { LibraryMerge, PlaceOptions } from "./library-merge.ts";

const draft = z.looseObject({
	format: z.string(),
	text: z.string(),
	base: z.looseObject({ lab: z.string().optional(), lesson: z.string().optional() }).nullable(),
});

/** Under its old name, a lesson would silently use the library's other lab. */
function followLabs(merge: LibraryMerge, lessonText: string): string {
	return lessonText.replaceAll(
		labReferencePattern,
		(reference, lab: string) => reference.slice(0, -lab.length) + merge.nameOf("labs", lab),
	);
}

async function editLesson(merge: LibraryMerge, folder: string): Promise<void> {
	if (statIfExists(folder)?.isDirectory() !== true) return;
	for (const name of readdirSync(folder).filter((file) => /^lesson.*\.md$/.test(file))) {
		const text = unlessInvalid(() => decodeText(readFileSync(join(folder, name)), name));
		if (text !== null && followLabs(merge, text) !== text)
			await replaceFile(join(folder, name), followLabs(merge, text));
	}
}

/** Saving a draft must change the version that it was made from. */
async function editDraft(merge: LibraryMerge, path: string): Promise<void> {
	const stored = readCached(path, draft);
	if (stored === undefined) return;
	const { base, format, text } = stored;
	const edited = {
		...stored,
		text: format === "quorate-lesson-draft" ? followLabs(merge, text) : text,
		base: base && {
			...base,
			...(base.lab !== undefined && { lab: merge.nameOf("labs", base.lab) }),
			...(base.lesson !== undefined && { lesson: merge.nameOf("lessons", base.lesson) }),
		},
	};
	if (JSON.stringify(edited) !== JSON.stringify(stored)) await replaceFile(path, `${JSON.stringify(edited)}\n`);
}

function mergeFolders(merge: LibraryMerge, kind: "lab" | "lesson", options: PlaceOptions = {}): Promise<void> {
	return merge.moveEach(itemsIn(merge.home, `${kind}s`), async (item) => {
		const name = await merge.place(item, options);
		merge.recordName(item, name);
		const ownName = posix.basename(item);
		if (name !== ownName)
			merge.remarks.push(`Your library has another ${kind} called ${ownName}, so this one is now ${name}.`);
	});
}

/** Each kind comes after those to which it refers. */
export async function mergeMaterial(merge: LibraryMerge): Promise<void> {
	await mergeFolders(merge, "lab");
	await mergeFolders(merge, "lesson", { edit: (copy) => editLesson(merge, copy) });
	await merge.moveEach(listDraftItems(merge.home), (item) => {
		const owner = draftOwnerOf(item);
		const folder = owner && `.drafts/${merge.nameOf("learners", owner)}`;
		return merge.place(item, { folder, edit: (copy) => editDraft(merge, copy) });
	});
}

export const mergeTrash = (merge: LibraryMerge): Promise<void> =>
	merge.moveEach(listTrashItems(merge.home), (item) => merge.place(item));
