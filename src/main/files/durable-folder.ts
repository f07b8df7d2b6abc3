/**
 * Changes to folders that survive a power loss. Syncing a file does not sync its name, which is data of the folder.
 * Windows and some network drives cannot sync a folder, so a failed sync is ignored.
 */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { mkdir, open } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { move, moveSync } from "./held-file.ts";
import { folderMode } from "./permissions.ts";

export async function syncFolder(path: string): Promise<void> {
	const folder = await open(path, "r").catch(() => null);
	await folder?.sync().catch(() => {});
	await folder?.close();
}

function syncFolderSync(path: string): void {
	let folder: number | undefined;
	try {
		folder = openSync(path, "r");
		fsyncSync(folder);
	} catch {
		// not supported here
	}
	if (folder !== undefined) closeSync(folder);
}

/** The folders to which a recursive `mkdir` of `path` added an entry. @param firstCreated the result of `mkdir` */
function* changedParents(path: string, firstCreated: string | undefined): Generator<string> {
	if (firstCreated === undefined) return;
	for (let created = resolve(path); created.length >= resolve(firstCreated).length; created = dirname(created))
		yield dirname(created);
}

/** On Windows, `mkdir` of a drive's top folder fails with EPERM, even with `recursive`. @source Node, fs.mkdir */
const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Creates a folder and its missing parents, unless it exists. By default, other users cannot read them. */
export async function makeFolder(path: string, { isPrivate = true } = {}): Promise<void> {
	if (isFolder(path)) return;
	const firstCreated = await mkdir(path, { recursive: true, mode: folderMode(isPrivate) });
	for (const parent of changedParents(path, firstCreated)) await syncFolder(parent);
}

/** @param isDurable false skips the syncs, for content that is temporary or can be generated again */
export function makeFolderSync(path: string, { isDurable = true, isPrivate = true } = {}): void {
	if (isFolder(path)) return;
	const firstCreated = mkdirSync(path, { recursive: true, mode: folderMode(isPrivate) });
	if (isDurable) for (const parent of changedParents(path, firstCreated)) syncFolderSync(parent);
}

/** Renames a file or folder whose content is already synced. */
export async function renameDurably(source: string, target: string): Promise<void> {
	await move(source, target);
	await syncFolder(dirname(target));
}

export function renameDurablySync(source: string, target: string): void {
	moveSync(source, target);
	syncFolderSync(dirname(target));
}
