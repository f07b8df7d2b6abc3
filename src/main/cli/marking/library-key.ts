/** Keeps a key file in step with the library's key of the same assignment, which is its master. */
import { compareKeys } from "../../../application/assignment/lineage.ts";
import { hasKey, readKeyFile, readKeyIfValid, saveKey } from "../../marking/key-file.ts";
import { MarkingFolder } from "../../marking/marking-folder.ts";
import type { Terminal } from "../terminal.ts";

interface KeyInLibrary {
	readonly path: string;
	readonly library: string;
	readonly terminal: Terminal;
}

/** The file first gets the library's later corrections, and the library then gets those that `correct` makes. */
export async function withLibraryKey<Result>(
	{ path, library, terminal }: KeyInLibrary,
	correct: () => Result | Promise<Result>,
): Promise<Result> {
	const opened = readKeyFile(path);
	const folder = MarkingFolder.in(library, opened.assignment.id);
	const stored = readKeyIfValid(folder.keyPath);
	if (stored === undefined) return correct();
	if (compareKeys(stored, { to: opened }) === "newer")
		terminal.line(`${path} now has the later corrections from your library; the old key is ${saveKey(path, stored)}.`);
	const before = readKeyFile(path);
	const result = await correct();
	if (hasKey(path, before)) return result;
	if (folder.open(readKeyFile(path)).relation === "diverged")
		terminal.note(`Your library's key was corrected separately. Open ${path} under “For teachers” to join the two.`);
	else folder.recordBackup(readKeyFile(path));
	return result;
}
