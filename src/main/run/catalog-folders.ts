/** Lists the folders that hold labs or lessons: the installation's, and the user's in the library. */
import { type Dirent, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

export interface CatalogFolders {
	/** Defaults to the installation's folder. */
	readonly folder?: string | undefined;
	/** The library folder. Without it, only the installation's files are found. */
	readonly library?: string | undefined;
}

/** A file that cannot be used. */
export interface InvalidFile {
	/** Relative to the installation folder, or absolute in the library. */
	readonly file: string;
	/** One line per error. */
	readonly problem: string;
}

/** Leaves out hidden entries. Empty if the folder is missing or unreadable, so that it hides no other folder. */
export function listEntries(folder: string): readonly Dirent[] {
	try {
		return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));
	} catch {
		return [];
	}
}

/**
 * False for a pipe or a device, whose reader could wait forever. An unreadable file counts, so that its reader reports
 * the error.
 */
export function mayBeFile(path: string): boolean {
	try {
		return statSync(path).isFile();
	} catch (error) {
		return (error as NodeJS.ErrnoException).code === "EACCES";
	}
}

/** Sorted names of the subfolders that contain the file. */
export function foldersWith(folder: string, fileName: string): readonly string[] {
	return listEntries(folder)
		.map(({ name }) => name)
		.filter((name) => mayBeFile(join(folder, name, fileName)))
		.sort();
}

export const folderNameProblem = (name: string): string =>
	`expected a folder of lower-case letters, digits and hyphens, such as front-door; found "${name}"`;

/** A shipped name always means the shipped file, so that commands, lessons and instructions work in every library. */
export const takenNameProblem = (kind: "lab" | "lesson", name: string): string =>
	`Quorate has a ${kind} with the name ${name}, which is used instead; give this folder another name`;
