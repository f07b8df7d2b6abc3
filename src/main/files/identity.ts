/** A file's identity, which survives renaming but not replacement, and its size. */
import { existsSync } from "node:fs";
import { bigIntStatIfExists, statIfExists } from "./stat.ts";

/** @returns "" if the file does not exist */
export function readFileIdentity(path: string): string {
	const stat = bigIntStatIfExists(path);
	return stat === undefined ? "" : `${stat.dev}:${stat.ino}:${stat.birthtimeNs}`;
}

/** @returns 0 if the file does not exist or the name is invalid */
export function fileSizeOf(path: string): number {
	// Another process can delete the file after the first call, as the holder of a lock does.
	return existsSync(path) ? (statIfExists(path)?.size ?? 0) : 0;
}
