/** Writes the files of `quorate assignment`. A file that is replaced is kept as a numbered backup. */

import { constants, copyFileSync, existsSync } from "node:fs";
import { QuorateError } from "../../../shared/errors.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { translateFileSystemError } from "../../files/file-errors.ts";
import { type FileOptions, writeOutputFile } from "../../files/output-file.ts";

/** @throws QuorateError */
export function makeOutputFolder(path: string): void {
	try {
		makeFolderSync(path, { isPrivate: false });
	} catch (error) {
		const { code } = error as NodeJS.ErrnoException;
		if (code === "EEXIST" || code === "ENOENT")
			throw new QuorateError("usage", `"${path}" is not a folder`, { advice: "Give a folder after --out." });
		throw translateFileSystemError(error, path) ?? error;
	}
}

/**
 * The backup of an answer key keeps `.json`, so that it can still be opened. The backup of a student's hand-in gets
 * another extension, so that it is not uploaded by mistake.
 */
const backupPath = (path: string, number: number): string => path.replace(/(\.json)?$/, `.backup-${number}$1`);

/** Backs up the files that exist, all with the same backup number. @returns the paths of the backups */
export function backUp(paths: readonly string[]): readonly string[] {
	let number = 1;
	while (paths.some((path) => existsSync(backupPath(path, number)))) number++;
	return paths
		.filter((path) => existsSync(path))
		.map((path) => {
			try {
				copyFileSync(path, backupPath(path, number), constants.COPYFILE_EXCL);
				return backupPath(path, number);
			} catch (error) {
				throw translateFileSystemError(error, path) ?? error;
			}
		});
}

export async function writeJson(path: string, value: unknown, options: FileOptions = {}): Promise<void> {
	await writeOutputFile(path, (sink) => sink.write(Buffer.from(`${JSON.stringify(value)}\n`)), options);
}
