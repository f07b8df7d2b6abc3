/** Lists the items of a library: the files and folders that are merged as a whole. Paths are relative, with `/`. */
import { join } from "node:path";
import { listEntries } from "../catalog/catalog-folders.ts";
import { sessionOfFileName } from "../lab-service/library/session-names.ts";

export const itemsIn = (library: string, folder: string): readonly string[] =>
	listEntries(join(library, folder)).map(({ name }) => `${folder}/${name}`);

const subfoldersOf = (library: string, folder: string): readonly string[] =>
	listEntries(join(library, folder)).flatMap((entry) => (entry.isDirectory() ? `${folder}/${entry.name}` : []));

const itemsInSubfolders = (library: string, folder: string): readonly string[] =>
	subfoldersOf(library, folder).flatMap((subfolder) => itemsIn(library, subfolder));

export const listSessionItems = (library: string): readonly string[] =>
	listEntries(library).flatMap(({ name }) => (sessionOfFileName(name) === null ? [] : name));

export const listPlanItems = (library: string): readonly string[] => itemsInSubfolders(library, ".course-plans");

function filesAndItemsInSubfolders(library: string, folder: string): readonly string[] {
	const subfolders = subfoldersOf(library, folder);
	const files = itemsIn(library, folder).filter((item) => !subfolders.includes(item));
	return [...files, ...itemsInSubfolders(library, folder)];
}

export const listTrashItems = (library: string): readonly string[] => filesAndItemsInSubfolders(library, ".trash");

export const listDraftItems = (library: string): readonly string[] => filesAndItemsInSubfolders(library, ".drafts");

const itemFolders = ["labs", "lessons", "code", ".assignments", ".courses", ".marking"];

export const listItems = (library: string): readonly string[] => [
	...listSessionItems(library),
	...itemFolders.flatMap((folder) => itemsIn(library, folder)),
	...listPlanItems(library),
	...listDraftItems(library),
	...listTrashItems(library),
];
