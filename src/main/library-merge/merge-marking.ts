/** Merges a teacher's assignments: the hand-ins as if they were opened again, and key and marks as a backup. */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import type { DownloadEntry } from "../../teaching/marking/downloads.ts";
import { readBackup } from "../../teaching/marking/merge/backup.ts";
import { listEntries } from "../catalog/catalog-folders.ts";
import { replaceFileSync } from "../files/atomic-file.ts";
import { remove } from "../files/held-file.ts";
import { statIfExists } from "../files/stat.ts";
import { toPortableName } from "../lab-service/library/session-names.ts";
import { Drafts } from "../teaching/course/drafts.ts";
import { MarkingFolder } from "../teaching/marking/marking-folder.ts";
import { WorkingCopies } from "../teaching/marking/working-copies.ts";
import { listFiles } from "./file-tree.ts";
import { itemsIn } from "./library-items.ts";
import type { LibraryMerge } from "./library-merge.ts";

type Folders = Record<"own" | "known", MarkingFolder>;

/** Oldest first. */
const downloadsOf = (folder: MarkingFolder): ReadonlyMap<string, readonly DownloadEntry[]> =>
	Map.groupBy(folder.store.read((tables) => [...tables.entries("download").values()]) ?? [], (entry) => entry.download);

/** When a download was opened, as far as its new files tell. */
const openedMsOf = (handIns: string, entries: readonly DownloadEntry[]): number =>
	entries.reduce((latest, { path }) => Math.max(latest, statIfExists(join(handIns, path))?.mtimeMs ?? 0), 0);

/** The place of a file that had the name of another. `MarkingFolder.add` chooses it again. */
const withoutUploadFolder = (path: string): string => path.replace(/^upload \d+\//, "");

/** A later download replaces a student's earlier files, so those of both libraries must end up in the order of time. */
async function mergeHandIns(merge: LibraryMerge, item: string, { own, known }: Folders): Promise<void> {
	const handIns = `${item}/hand-ins`;
	const [ownDownloads, knownDownloads] = [downloadsOf(own), downloadsOf(known)];
	const files = new Set(listFiles(join(merge.home, handIns)));
	for (const [download, entries] of ownDownloads) {
		if (knownDownloads.get(download)?.length === entries.length) continue;
		for (const { path } of entries.filter((entry) => files.has(entry.path)))
			await known.add(await merge.stage(`${handIns}/${path}`), { name: withoutUploadFolder(path), download });
	}
	const merged = [...downloadsOf(known)];
	const isOwn = ([download]: (typeof merged)[number]): boolean => ownDownloads.has(download);
	const [ours, theirs] = [merged.filter(isOwn), merged.filter((each) => !isOwn(each))];
	const ordered: DownloadEntry[] = [];
	while (ours[0] !== undefined && theirs[0] !== undefined) {
		const ourMs = openedMsOf(join(merge.home, handIns), ownDownloads.get(ours[0][0]) ?? []);
		const earlier = ourMs <= openedMsOf(join(merge.library, handIns), theirs[0][1]) ? ours : theirs;
		ordered.push(...(earlier.shift()?.[1] ?? []));
	}
	ordered.push(...[...ours, ...theirs].flatMap(([, entries]) => entries));
	known.store.write((tables) => {
		for (const entry of ordered) tables.put("download", `${entry.download} ${entry.path}`, entry);
	});
}

/** @throws QuorateError if the teacher must choose; once they have, the next start finds no conflict */
async function mergeMarks(merge: LibraryMerge, { own, known }: Folders): Promise<void> {
	const text = own.exchange.createBackup();
	const backup = readBackup(text, own.keyPath);
	const { id, title } = backup.key.assignment;
	const path = merge.unmergedPath(`${toPortableName(title)} ${id}.key.json`);
	// The hand-ins are marked when the teacher next opens the assignment.
	const { review, store } = await known.exchange.plan(backup, { choices: {}, markClass: async () => false });
	if (review.differences.some(({ later }) => later === null)) {
		replaceFileSync(path, text);
		throw new QuorateError("usage", `You have marked or corrected “${title}” differently in both libraries`, {
			advice: `To choose, open ${path} under For teachers, with Open a key or course file.`,
		});
	}
	store();
	await remove(path);
}

async function mergeAssignment(merge: LibraryMerge, item: string): Promise<void> {
	const id = posix.basename(item);
	const folders = { own: MarkingFolder.in(merge.home, id), known: MarkingFolder.in(merge.library, id) };
	if (!folders.own.hasKey) return;
	if (merge.isReplaceable(item) || !folders.known.hasKey) await merge.replace(item);
	else {
		if (!new Drafts(merge.home).has(id)) new Drafts(merge.library).end(id);
		await mergeHandIns(merge, item, folders);
		await mergeMarks(merge, folders);
		// The small files beside the key. The numbers of the key's earlier versions mean something else in each library.
		for (const { name } of listEntries(join(merge.home, item)).filter((entry) =>
			/^(?!key\.).*\.json$/.test(entry.name),
		))
			if (!existsSync(join(merge.library, item, name))) await merge.replace(`${item}/${name}`);
	}
	const ownCopies = new WorkingCopies(merge.home, folders.own.readKey());
	new WorkingCopies(merge.library, folders.known.readKey()).adoptLinks(ownCopies, (id) => merge.nameOf("lessons", id));
}

export const mergeMarking = (merge: LibraryMerge): Promise<void> =>
	merge.moveEach(itemsIn(merge.home, ".marking"), (item) => mergeAssignment(merge, item));
