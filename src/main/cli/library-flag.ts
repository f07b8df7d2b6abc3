/** The `--library` option of the commands that find labs and lessons by name. */
import { type Computer, findLibraryFolder, findLibraryWarning } from "../catalog/library-place.ts";
import type { Terminal } from "./terminal.ts";

export interface LibraryFlag {
	readonly library?: string;
}

export const libraryOption = [
	"--library <folder>",
	"folder with your labs and lessons (default: your library)",
] as const;

/** @throws QuorateError if an administrator's setting is invalid */
export const libraryOf = ({ library }: LibraryFlag): string => library ?? findLibraryFolder();

/** Warns if the assigned place is missing, and lets the next window merge the work that is done meanwhile. */
export async function reportMissingLibrary(terminal: Pick<Terminal, "note">, computer?: Computer): Promise<void> {
	const warning = findLibraryWarning(computer);
	if (warning === undefined) return;
	terminal.note(`Warning: ${warning}`);
	// Imported lazily, because it loads the whole merge.
	const { beginOutage } = await import("../library-merge/open-library.ts");
	// A home library that cannot be written gets no work either.
	await beginOutage(findLibraryFolder(computer)).catch(() => undefined);
}
