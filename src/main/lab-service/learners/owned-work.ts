/** Finds, hands over and erases what a learner owns in the library besides their progress: sessions, labs and drafts. */
import { existsSync } from "node:fs";
import { lstat, readdir } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { labId } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { libraryLabsFolder } from "../../catalog/lab-catalog.ts";
import { makeFolder, renameDurably } from "../../files/durable-folder.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { type ArchiveSource, archiveFilesMax, draftFileName, innerPath } from "../../teaching/progress/archive-file.ts";
import type { Owner } from "../connection/connection.ts";
import { draftFolderOf } from "../editor/draft-files.ts";
import type { Library } from "../library/library.ts";
import { emptyTrash } from "../library/library-usage.ts";
import { isVisibleTo, OwnerRecords } from "../library/owner-records.ts";
import type { SessionFileAccess } from "../library/session-file-access.ts";
import { isSessionName } from "../library/session-names.ts";

export const labOwnersOf = (libraryFolder: string): OwnerRecords => new OwnerRecords(libraryFolder, "labs");

export async function hideOthersLabs(
	libraryFolder: string,
	{ labs, invalid }: CallReply<"labs.list">,
	viewer: Owner,
): Promise<CallReply<"labs.list">> {
	const records = await labOwnersOf(libraryFolder).readAll();
	return {
		labs: labs.filter(({ id }) => isVisibleTo(records.get(id), viewer)),
		invalid: invalid.filter(({ lab }) => isVisibleTo(records.get(lab ?? ""), viewer)),
	};
}

/** Regular files, as sorted relative paths with slashes. Links are not followed. */
export async function listFiles(folder: string): Promise<readonly string[]> {
	const entries = existsSync(folder) ? await readdir(folder, { recursive: true, withFileTypes: true }) : [];
	const paths: string[] = [];
	// The type of an entry is not enough: Windows reports the files of OneDrive as links there.
	for (const path of entries.map(({ parentPath, name }) => join(parentPath, name)))
		if ((await lstat(path)).isFile()) paths.push(relative(folder, path).replaceAll(sep, "/"));
	return paths.sort();
}

export async function listOwnedLabs(library: Library, owner: string): Promise<readonly string[]> {
	return [...(await labOwnersOf(library.folder).ownedBy(owner)).keys()].filter((lab) => labId.safeParse(lab).success);
}

function unarchivableError(problem: string): QuorateError {
	return new QuorateError("usage", `Your work cannot be saved in one file: ${problem}`, {
		kept: "It stays on this computer.",
		advice: `Move such files out of your lab's folder, then try again.`,
	});
}

/** @throws QuorateError `usage` if an archive could not hold them all */
export async function listOwnedFiles(library: Library, owner: string): Promise<readonly ArchiveSource[]> {
	const sources: ArchiveSource[] = [];
	for (const [name, { id, revisions = [] }] of await library.owners.ownedBy(owner)) {
		if (!isSessionName(name) || !library.has(name)) continue;
		sources.push({ entry: { kind: "session", name, id, revisions }, path: library.pathOf(name) });
		for (const kind of ["layout", "position"] as const) {
			const path = library.viewFilePath(kind, name);
			if (existsSync(path)) sources.push({ entry: { kind, session: name }, path });
		}
	}
	const draftFolder = draftFolderOf(library.folder, owner);
	for (const name of await listFiles(draftFolder))
		if (draftFileName.safeParse(name).success)
			sources.push({ entry: { kind: "draft", name }, path: join(draftFolder, name) });
	for (const lab of await listOwnedLabs(library, owner)) {
		const folder = join(libraryLabsFolder(library.folder), lab);
		for (const path of await listFiles(folder)) {
			if (!innerPath.safeParse(path).success)
				throw unarchivableError(`not every system allows the name ${lab}/${path}`);
			sources.push({ entry: { kind: "lab", lab, path }, path: join(folder, path) });
		}
	}
	if (sources.length >= archiveFilesMax)
		throw unarchivableError(`it has ${archiveFilesMax.toLocaleString("en")} files or more`);
	return sources;
}

/** Moves a draft's file into the learner's folder, under another name if that one is taken. */
export async function adoptDraft(
	library: Library,
	owner: string,
	{ name, path }: { readonly name: string; readonly path: string },
): Promise<void> {
	const folder = draftFolderOf(library.folder, owner);
	const isTaken = existsSync(join(folder, name));
	const freeName = isTaken ? name.replace(/-.*/, `-${randomSuffix()}${randomSuffix()}.json`) : name;
	await makeFolder(folder);
	await renameDurably(path, join(folder, freeName));
}

/** Includes the trash. */
export async function transferOwnership(
	library: Library,
	{ from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
	const { folder, owners, trashOwners } = library;
	for (const records of [owners, trashOwners, labOwnersOf(folder), new OwnerRecords(folder, "trashed-labs")])
		for (const [name, record] of await records.ownedBy(from)) records.write(name, { ...record, owner: to });
	const drafts = draftFolderOf(folder, from);
	for (const name of await listFiles(drafts))
		if (draftFileName.safeParse(name).success) await adoptDraft(library, to, { name, path: join(drafts, name) });
}

/** The learner's runs must have ended. After an error, the rest is still theirs, and the call can be repeated. */
export async function eraseOwnedFiles(library: Library, access: SessionFileAccess, owner: string): Promise<void> {
	for (const session of await library.listOwned(owner)) await access.erase(session);
	await emptyTrash(library, [...(await library.trashOwners.ownedBy(owner)).keys()]);
	const labFolders = [
		["labs", libraryLabsFolder(library.folder)],
		["trashed-labs", join(library.trashFolder, "labs")],
	] as const;
	for (const [kind, folder] of labFolders) {
		const records = new OwnerRecords(library.folder, kind);
		for (const name of (await records.ownedBy(owner)).keys()) {
			// A record named "...json" must not stand for the parent folder.
			if (innerPath.safeParse(name).success) await remove(join(folder, name), { recursive: true });
			records.write(name, null);
		}
	}
	await remove(draftFolderOf(library.folder, owner), { recursive: true });
}
