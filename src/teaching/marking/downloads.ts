/**
 * Decides which of the window's files a newer download from Moodle or Canvas replaces. A platform's download has only
 * the current files of each account, but it may cover only a part of the class, such as a section or a few selected
 * students. Pure.
 */
import { accountKey, type ReceivedFile } from "./records.ts";

/** One stored file or archive, and the id of a download that had it. Unchanged files are in several downloads. */
export interface DownloadEntry {
	readonly download: string;
	readonly path: string;
}

/** A download's place among the others. A part that is unknown is 0. */
export interface DownloadOrder {
	/** Counts the downloads as the window has opened them. */
	readonly ordinal: number;
	/** The time stamp of the platform's archive. It orders the archives that were opened together. */
	readonly archiveSeconds: number;
}

export function downloadOrderOf({ downloadOrdinal = 0, download = 0 }: ReceivedFile): DownloadOrder {
	return { ordinal: downloadOrdinal, archiveSeconds: download };
}

/** Oldest first. */
export function compareDownloads(a: DownloadOrder, b: DownloadOrder): number {
	return a.ordinal - b.ordinal || a.archiveSeconds - b.archiveSeconds;
}

/** The downloads whose class a newer one repeats, because it has most of their accounts. */
function findRepeatedDownloads(accountsByDownload: ReadonlyMap<number, ReadonlySet<string>>): ReadonlySet<number> {
	const repeated = new Set<number>();
	for (const [download, accounts] of accountsByDownload)
		for (const [newer, newerAccounts] of accountsByDownload) {
			if (newer <= download || newerAccounts.size * 2 <= accounts.size) continue;
			const sharedCount = [...accounts].filter((account) => newerAccounts.has(account)).length;
			if (sharedCount * 2 > accounts.size) repeated.add(download);
		}
	return repeated;
}

/**
 * Orders the files by the download that they were opened with, and marks those that are replaced. A file is replaced
 * if a newer download has other files of its account, or repeats its class without it. Files without an account are
 * never replaced. Archives that were opened together count as one download, and keep the order of their time stamps.
 * @param entries oldest first; empty on the command line, which marks exactly the files that it is given
 */
export function withDownloads(
	files: readonly ReceivedFile[],
	entries: readonly DownloadEntry[],
): readonly ReceivedFile[] {
	if (entries.length === 0) return files;
	const ids = [...new Set(entries.map(({ download }) => download))];
	const numbers = new Map(ids.map((id, index) => [id, index + 1]));
	// macOS can list a name in another Unicode form than it was written in.
	const entriesByPath = Map.groupBy(entries, ({ path }) => path.normalize("NFC"));
	// Format 2 recorded no downloads, so its files share the number 0.
	const downloadsOf = ({ source }: ReceivedFile): readonly number[] =>
		entriesByPath.get(source.stored.normalize("NFC"))?.flatMap(({ download }) => numbers.get(download) ?? []) ?? [0];
	const accountsByDownload = new Map<number, Set<string>>();
	const newestByAccount = new Map<string, number>();
	for (const file of files) {
		if (file.uploader === null) continue;
		const account = accountKey(file.uploader);
		for (const download of downloadsOf(file)) {
			accountsByDownload.set(download, (accountsByDownload.get(download) ?? new Set<string>()).add(account));
			newestByAccount.set(account, Math.max(download, newestByAccount.get(account) ?? 0));
		}
	}
	const repeatedDownloads = findRepeatedDownloads(accountsByDownload);
	return files.map((file) => {
		if (file.uploader === null) return file;
		const newest = Math.max(...downloadsOf(file));
		const isReplaced = repeatedDownloads.has(newest) || newestByAccount.get(accountKey(file.uploader)) !== newest;
		return { ...file, downloadOrdinal: newest, isReplaced };
	});
}
