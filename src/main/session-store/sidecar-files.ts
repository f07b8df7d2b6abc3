/** The files that exist next to a session while it is written, or after its writer was killed. */
import { existsSync } from "node:fs";

export const sidecarSuffixes = ["-wal", "-shm", "-journal", "-lock"] as const;

/** Whether the session is still being written or was not closed cleanly. */
export function isUnclosed(path: string): boolean {
	return sidecarSuffixes.some((suffix) => existsSync(path + suffix));
}
