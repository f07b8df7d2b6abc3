/** Reads a user's text file from disk, within a size limit. */

import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { QuorateError } from "../../shared/errors.ts";
import { type FileKind, headBytes, recogniseFile, refuseOtherKind } from "../../shared/text/file-kind.ts";
import { checkFileSize, decodeText, type TextFileOptions } from "../../shared/text/text-decoding.ts";
import { nullIfMissing } from "./file-errors.ts";
import { statIfExists } from "./stat.ts";

/** @throws QuorateError `lab-invalid` if the file is too large or not text, `lab-not-found` if it is unreadable */
export function readTextFile(path: string, options: TextFileOptions): string {
	return decodeText(readBytes(path, options), options.fileName);
}

/** Null also if there is no file at the path. */
export const recognisePath = (path: string): FileKind | null =>
	statIfExists(path)?.isFile() ? recogniseFile(readHead(path)) : null;

/** The first bytes, or all of a shorter file. */
export function readHead(path: string): Buffer {
	const head = Buffer.alloc(headBytes);
	const descriptor = openSync(path, "r");
	try {
		return head.subarray(0, readSync(descriptor, head, 0, head.length, 0));
	} finally {
		closeSync(descriptor);
	}
}

/** @throws QuorateError `lab-invalid` if the file is too large or of another kind, `lab-not-found` if it is unreadable */
export function readBytes(path: string, { fileName, bytesMax, expected }: TextFileOptions): Uint8Array {
	try {
		const stats = statSync(path);
		if (stats.isDirectory()) throw new QuorateError("lab-not-found", `${fileName} cannot be read: it is a folder`);
		const bytes = stats.size > bytesMax ? readHead(path) : readFileSync(path);
		if (expected !== undefined) refuseOtherKind(recogniseFile(bytes), { fileName, expected });
		checkFileSize(stats.size, { fileName, bytesMax });
		return bytes;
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
