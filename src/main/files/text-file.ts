/** Reads a user's text file from disk, within a size limit. */
import { readFileSync, statSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { QuorateError } from "../../shared/errors.ts";
import { checkFileSize, decodeText, type TextFileOptions } from "../../shared/text/text-decoding.ts";
import { nullIfMissing } from "./file-errors.ts";

/** @throws QuorateError `lab-invalid` if the file is too large or not text, `lab-not-found` if it is unreadable */
export function readTextFile(path: string, { fileName, bytesMax }: TextFileOptions): string {
	const bytes = readBytes(path, { fileName, bytesMax });
	return decodeText(bytes, fileName);
}

/** @throws QuorateError `lab-invalid` if the file is too large, `lab-not-found` if it is unreadable */
export function readBytes(path: string, { fileName, bytesMax }: TextFileOptions): Uint8Array {
	try {
		const stats = statSync(path);
		if (stats.isDirectory()) throw new QuorateError("lab-not-found", `${fileName} cannot be read: it is a folder`);
		checkFileSize(stats.size, { fileName, bytesMax });
		return readFileSync(path);
	} catch (error) {
		if (error instanceof QuorateError) throw error;
		throw new QuorateError("lab-not-found", `${fileName} cannot be read: ${(error as Error).message}`);
	}
}

/** Null if there is no regular file at the path. @throws QuorateError `lab-invalid` if it is too large */
export async function readBytesIfPresent(path: string, options: TextFileOptions): Promise<Uint8Array | null> {
	const stats = await stat(path).catch(nullIfMissing);
	if (stats?.isFile() !== true) return null;
	checkFileSize(stats.size, options);
	return readFile(path).catch(nullIfMissing);
}
