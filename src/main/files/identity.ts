/** Identifies a file independently of its path, and lists the sidecar files of a session. */
import { existsSync, statSync } from "node:fs";

/** @returns "" if the file does not exist */
export function readFileIdentity(path: string): string {
	const stat = statSync(path, { throwIfNoEntry: false, bigint: true });
	return stat === undefined ? "" : `${stat.dev}:${stat.ino}:${stat.birthtimeNs}`;
}

/** @returns 0 if the file does not exist or the name is invalid */
export function fileSizeOf(path: string): number {
	return existsSync(path) ? statSync(path).size : 0;
}

/** Suffixes of the files that exist next to a session while it is written, or after its writer was killed. */
export const sidecarSuffixes = ["-wal", "-shm", "-journal", "-lock"] as const;

/** Whether the session is still being written or was not closed cleanly. */
export function isUnclosed(path: string): boolean {
	return sidecarSuffixes.some((suffix) => existsSync(path + suffix));
}
