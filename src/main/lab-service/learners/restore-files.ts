/**
 * Moves the extracted files of an archive into the library. It adds what the library lacks, and replaces only a session
 * that the archived one descends from. So opening an archive again, or an older one, does no harm.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { libraryLabsFolder } from "../../catalog/lab-catalog.ts";
import { makeFolder, renameDurably } from "../../files/durable-folder.ts";
import { hashFile } from "../../files/hash.ts";
import { type ArchivedFile, type ArchiveEntry, revisionsMax } from "../../teaching/progress/archive-file.ts";
import { draftFolderOf } from "../editor/draft-files.ts";
import type { Library } from "../library/library.ts";
import { newRecord, type OwnerRecord } from "../library/owner-records.ts";
import type { SessionFileAccess } from "../library/session-file-access.ts";
import type { Runs } from "../runs/runs.ts";
import { adoptDraft, labOwnersOf, listFiles, listOwnedLabs } from "./owned-work.ts";

export interface RestoreDependencies {
	readonly library: Library;
	readonly runs: Runs;
	readonly access: SessionFileAccess;
	/** Moves a folder into the library's labs. @returns the lab's id */
	adoptLab(source: string, preferredId: string): Promise<string>;
}

type FileOf<Kind extends ArchiveEntry["kind"]> = ArchivedFile & {
	readonly entry: Extract<ArchiveEntry, { readonly kind: Kind }>;
};

export function filesOfKind<Kind extends "session" | "draft" | "lab">(
	files: readonly ArchivedFile[],
	kind: Kind,
): readonly FileOf<Kind>[] {
	return files.filter((file): file is FileOf<Kind> => file.entry.kind === kind);
}

/** The record of a session whose present state is in an archive. */
export function archivedRecord(owner: string, { entry, sha256 }: FileOf<"session">): OwnerRecord {
	return { owner, id: entry.id, revisions: [...new Set([...entry.revisions, sha256])].slice(-revisionsMax) };
}

/**
 * @param copies the learner's sessions in the library with the same id
 * @returns the session's name in the library; null if the library has this state or a later one
 */
async function restoreSession(
	{ library, runs, access }: RestoreDependencies,
	owner: string,
	{ file, copies }: { readonly file: FileOf<"session">; readonly copies: readonly (readonly [string, OwnerRecord])[] },
): Promise<string | null> {
	if (copies.some(([, { revisions = [] }]) => revisions.includes(file.sha256))) return null;
	const record = archivedRecord(owner, file);
	for (const [session] of copies) {
		if (runs.isRecording(session) || library.isUnclosed(session)) continue;
		const path = library.pathOf(session);
		if (!record.revisions?.includes(await hashFile(path))) continue;
		await access.withExclusiveAccess(path, () => library.whileLocked(session, () => renameDurably(file.path, path)));
		library.owners.write(session, record);
		runs.forgetSession(session);
		return session;
	}
	const session = library.adopt(file.path, `${file.entry.name}.quorate`, record);
	runs.forgetSession(session);
	return session;
}

async function restoreSessions(
	dependencies: RestoreDependencies,
	owner: string,
	files: readonly ArchivedFile[],
): Promise<void> {
	const { library } = dependencies;
	const owned = [...(await library.owners.ownedBy(owner))].filter(([session]) => library.has(session));
	const copiesById = Map.groupBy(owned, ([, { id }]) => id);
	const restoredNames = new Map<string, string | null>();
	for (const file of filesOfKind(files, "session")) {
		const copies = copiesById.get(file.entry.id) ?? [];
		restoredNames.set(file.entry.name, await restoreSession(dependencies, owner, { file, copies }));
	}
	for (const { entry, path } of files) {
		if (entry.kind !== "layout" && entry.kind !== "position") continue;
		const session = restoredNames.get(entry.session);
		if (session != null) library.writeViewFile(entry.kind, session, await readFile(path, "utf8"));
	}
}

async function restoreDrafts(library: Library, owner: string, drafts: readonly FileOf<"draft">[]): Promise<void> {
	const folder = draftFolderOf(library.folder, owner);
	const known = new Set<string>();
	for (const name of await listFiles(folder)) known.add(await hashFile(join(folder, name)));
	for (const { entry, path, sha256 } of drafts)
		if (!known.has(sha256)) await adoptDraft(library, owner, { name: entry.name, path });
}

async function hasFiles(folder: string, files: readonly FileOf<"lab">[]): Promise<boolean> {
	for (const { entry, sha256 } of files) {
		const path = join(folder, entry.path);
		if (!existsSync(path) || (await hashFile(path)) !== sha256) return false;
	}
	return true;
}

/** A lab that differs from all of the learner's labs is added beside them. */
async function restoreLabs(
	{ library, adoptLab }: RestoreDependencies,
	owner: string,
	files: readonly FileOf<"lab">[],
): Promise<void> {
	const folders = (await listOwnedLabs(library, owner)).map((lab) => join(libraryLabsFolder(library.folder), lab));
	for (const [lab, labFiles] of Map.groupBy(files, ({ entry }) => entry.lab)) {
		if ((await Promise.all(folders.map((folder) => hasFiles(folder, labFiles)))).includes(true)) continue;
		const staged = `${labFiles[0]?.path}-lab`;
		for (const { entry, path } of labFiles) {
			await makeFolder(dirname(join(staged, entry.path)));
			await renameDurably(path, join(staged, entry.path));
		}
		labOwnersOf(library.folder).write(await adoptLab(staged, lab), newRecord(owner));
	}
}

/** @param files in a folder on the library's disk, which the caller deletes */
export async function restoreFiles(
	dependencies: RestoreDependencies,
	owner: string,
	files: readonly ArchivedFile[],
): Promise<void> {
	await restoreSessions(dependencies, owner, files);
	await restoreDrafts(dependencies.library, owner, filesOfKind(files, "draft"));
	await restoreLabs(dependencies, owner, filesOfKind(files, "lab"));
}
