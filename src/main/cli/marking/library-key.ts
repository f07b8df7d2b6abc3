/** Keeps a key file in step with the library's key of the same assignment, which is its master. */
import { compareKeys } from "../../../teaching/assignment/lineage.ts";
import { hasKey, readKeyFile, readKeyIfValid, saveKey } from "../../teaching/marking/key-file.ts";
import { MarkingFolder } from "../../teaching/marking/marking-folder.ts";
import type { Terminal } from "../terminal.ts";

interface KeyInLibrary {
	readonly path: string;
	readonly library: string;
	readonly terminal: Terminal;
	/** Whether the correction comes from another file. */
	readonly isMerge?: boolean;
}

/**
 * The file first gets the library's later corrections, and the library then gets those that `correct` makes. Changes
 * from elsewhere reach the library only through the window, which shows whose points they change.
 */
export async function withLibraryKey<Result>(
	{ path, library, terminal, isMerge = false }: KeyInLibrary,
	correct: () => Result | Promise<Result>,
): Promise<Result> {
	const opened = readKeyFile(path);
	const folder = MarkingFolder.in(library, opened.assignment.id);
	const stored = readKeyIfValid(folder.keyPath);
	if (stored === undefined) return correct();
	if (!isMerge && compareKeys(stored, { to: opened }) === "newer")
		terminal.line(`${path} now has the later corrections from your library; the old key is ${saveKey(path, stored)}.`);
	const before = readKeyFile(path);
	const result = await correct();
	if (hasKey(path, before)) return result;
	const hasClass = (folder.load().scannedFiles() ?? []).length > 0;
	const isOwnCorrection = hasKey(folder.keyPath, before);
	if (!isMerge && (isOwnCorrection || !hasClass) && folder.open(readKeyFile(path)).relation === "newer")
		folder.recordBackup(readKeyFile(path));
	else terminal.note(`Your library has another key. Open ${path} under “For teachers” to merge the two.`);
	return result;
}
