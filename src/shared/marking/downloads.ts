/**
 * Decides which files a newer download from Moodle or Canvas replaces. A platform's download has only the current files
 * of each account, but it may cover only a part of the class, such as a section or a few selected students. Pure.
 */
import { accountKey, type ReceivedFile } from "./records.ts";

/**
 * A file is replaced if a newer download has files of the same account. It is also replaced if a newer download has
 * most of the accounts of its own download, because its student has then withdrawn the submission. Files without an
 * account are never replaced.
 */
function markReplacedFiles(files: readonly ReceivedFile[]): readonly ReceivedFile[] {
	const accountsByDownload = new Map<number, Set<string>>();
	const newestByAccount = new Map<string, number>();
	for (const { uploader, download = 0 } of files) {
		if (uploader === null) continue;
		const account = accountKey(uploader);
		accountsByDownload.set(download, (accountsByDownload.get(download) ?? new Set<string>()).add(account));
		newestByAccount.set(account, Math.max(download, newestByAccount.get(account) ?? 0));
	}
	const repeatedDownloads = new Set<number>();
	for (const [download, accounts] of accountsByDownload)
		for (const [newer, newerAccounts] of accountsByDownload) {
			if (newer <= download || newerAccounts.size * 2 <= accounts.size) continue;
			const sharedCount = [...accounts].filter((account) => newerAccounts.has(account)).length;
			if (sharedCount * 2 > accounts.size) repeatedDownloads.add(download);
		}
	return files.map((file) => {
		const { uploader, download = 0 } = file;
		if (uploader === null) return file;
		const isReplaced = repeatedDownloads.has(download) || newestByAccount.get(accountKey(uploader)) !== download;
		return isReplaced ? { ...file, isReplaced } : file;
	});
}

/** More than any time stamp of an archive, in seconds. */
const downloadStep = 1e10;

/**
 * Orders the window's files by the download that they were opened with, and marks those that are replaced. Archives that
 * were opened together replace nothing of each other, and keep the order of their time stamps.
 * @param downloads the id of each stored path's download, oldest first; empty on the command line, which marks exactly
 * the files that it is given
 */
export function withDownloads(
	files: readonly ReceivedFile[],
	downloads: ReadonlyMap<string, string>,
): readonly ReceivedFile[] {
	if (downloads.size === 0) return files;
	const numbers = new Map([...new Set(downloads.values())].map((id, index) => [id, index + 1]));
	// macOS can list a name in another Unicode form than it was written in.
	const numberByPath = new Map([...downloads].map(([path, id]) => [path.normalize("NFC"), numbers.get(id)]));
	const numbered = files.map((file) => ({
		...file,
		download: numberByPath.get(file.source.stored.normalize("NFC")) ?? 0,
	}));
	return markReplacedFiles(numbered).map((file, index) => ({
		...file,
		download: (file.download ?? 0) * downloadStep + (files[index]?.download ?? 0),
	}));
}
