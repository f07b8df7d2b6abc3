/** Lists the folders that hold labs or lessons: the installation's, and the user's in the library. */

import { type Dirent, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { statIfExists } from "../files/stat.ts";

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

const problemCharsMax = 4_000;

/** The message of an error that a file has caused. @throws any other error */
export function describeFileProblem(error: unknown): string {
	if (!(error instanceof QuorateError) || error.code === "internal") throw error;
	return error.message.slice(0, problemCharsMax);
}

export interface FolderContents<Value> {
	readonly values: readonly Value[];
	readonly invalid: readonly InvalidFile[];
}

/** Reads the JSON files that are named after a random id, the most recently written first. */
export function readIdFiles<Value>(folder: string, read: (path: string) => Value): FolderContents<Value> {
	const writtenMs = (path: string): number => statIfExists(path)?.mtimeMs ?? 0;
	const files = listEntries(folder)
		.filter((entry) => entry.isFile() && /^[0-9a-f]{16}\.json$/.test(entry.name))
		.map(({ name }) => join(folder, name));
	const values: Value[] = [];
	const invalid: InvalidFile[] = [];
	for (const file of files.sort((a, b) => writtenMs(b) - writtenMs(a))) {
		try {
			values.push(read(file));
		} catch (error) {
			invalid.push({ file, problem: describeFileProblem(error) });
		}
	}
	return { values, invalid };
}

/** The requested language (`de-AT`), or else its base language (`de`). */
export const preferredLanguage = (requested: string, languages: readonly string[]): string | undefined =>
	[requested, requested.split("-")[0]].find((candidate) => candidate !== undefined && languages.includes(candidate));
