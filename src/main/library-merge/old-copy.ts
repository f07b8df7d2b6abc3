/**
 * Takes the learners out of a library that was copied to the assigned place, because "Finish on this computer" would not
 * reach them there. Nothing is deleted before its copy is compared and on disk, so this can be killed and repeated.
 * Shared items stay, and remain usable while the drive is missing.
 */
import { existsSync, realpathSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { syncFolder } from "../files/durable-folder.ts";
import { remove } from "../files/held-file.ts";
import { Library } from "../lab-service/library/library.ts";
import { sessionOfFileName } from "../lab-service/library/session-names.ts";
import { ErrorLog } from "../run/error-log.ts";
import { findLearner, readRecord } from "../teaching/progress/learner-tables.ts";
import { includesEntries } from "../teaching/progress/merge-record.ts";
import { ProgressDatabase, progressFileName } from "../teaching/progress/progress-database.ts";
import { ProgressStore } from "../teaching/progress/progress-store.ts";
import { haveSameContent, listFiles } from "./file-tree.ts";
import { ownerOf, writeOwnerRecord } from "./item-owners.ts";
import { listItems } from "./library-items.ts";

type Places = Record<"old" | "library", string>;

/** A link in the old library is copied as a link, so both paths can lead to the only file. */
function hasOwnCopy({ old, library }: Places, path: string): boolean {
	const copy = join(library, path);
	return existsSync(copy) && realpathSync.native(copy) !== realpathSync.native(join(old, path));
}

const filesOf = (folder: string, item: string): readonly string[] =>
	listFiles(join(folder, item)).map((path) => join(item, path));

const isSame = async (places: Places, path: string): Promise<boolean> =>
	hasOwnCopy(places, path) && haveSameContent(join(places.old, path), join(places.library, path));

/** The library may have been in use since the copy, which kept the times of the files. */
async function hasProgress(places: Places, learner: string): Promise<boolean> {
	const [old, current] = [places.old, places.library].map((folder) =>
		new ProgressDatabase(folder).read((database) => findLearner(database, learner) && readRecord(database, learner)),
	);
	if (old === undefined || current === undefined || !hasOwnCopy(places, progressFileName)) return false;
	if (current.savedMs < old.savedMs || !includesEntries(current, old)) return false;
	for (const path of filesOf(places.old, join("code", learner))) {
		const changedMsIn = (folder: string): number => statSync(join(folder, path)).mtimeMs;
		const isReplaced = hasOwnCopy(places, path) && changedMsIn(places.library) > changedMsIn(places.old);
		if (!isReplaced && !(await isSame(places, path))) return false;
	}
	return true;
}

async function flush(library: string, item: string): Promise<void> {
	for (const path of filesOf(library, item)) {
		// Windows syncs only a file that is open for writing.
		const file = await open(join(library, path), "r+");
		await file.sync().finally(() => file.close());
		for (let folder = path; folder !== "."; folder = dirname(folder)) await syncFolder(join(library, dirname(folder)));
	}
}

/** @returns false if the item stays, because the library's differs */
async function removeItem(places: Places, item: string): Promise<boolean> {
	const old = new Library(places.old);
	const session = sessionOfFileName(item);
	const removeIfCopied = async (): Promise<boolean> => {
		const paths = session === null ? filesOf(places.old, item) : old.filesOf(session).map((path) => basename(path));
		for (const path of paths) if (!(await isSame(places, path))) return false;
		for (const path of paths) await flush(places.library, path);
		if (session === null) await remove(join(places.old, item), { recursive: true });
		else old.erase(session);
		writeOwnerRecord(places.old, item, null);
		return true;
	};
	return session === null ? removeIfCopied() : old.whileLocked(session, removeIfCopied);
}

/** The progress goes last, and stays with any item that stays, so that its owner can still select their name. */
async function removeLearner(places: Places, learner: string, items: readonly string[]): Promise<void> {
	await flush(places.library, join("code", learner));
	const removed: boolean[] = [];
	for (const item of items) removed.push(await removeItem(places, item));
	// A window that was open before the copy may still work in the old library.
	if (removed.includes(false) || !(await hasProgress(places, learner))) return;
	for (const folder of ["code", ".batches"]) await remove(join(places.old, folder, learner), { recursive: true });
	ErrorLog.erase(places.old);
	new ProgressStore(places.old).remove({ learner });
}

/** Never throws: whatever fails is safe where it is, and is tried again. */
export async function removeCopiedLearners(places: Places): Promise<void> {
	const { logUnexpected } = new ErrorLog(places.library);
	try {
		const learners: string[] = [];
		for (const { id } of new ProgressStore(places.old).list()) if (await hasProgress(places, id)) learners.push(id);
		if (learners.length === 0) return;
		for (const item of [".owners", progressFileName]) await flush(places.library, item);
		const itemsByOwner = Map.groupBy(listItems(places.old), (item) => ownerOf(places.old, item));
		for (const id of learners) await removeLearner(places, id, itemsByOwner.get(id) ?? []).catch(logUnexpected);
	} catch (error) {
		logUnexpected(error);
	}
}
