/** The files that exist next to a session while it is written, or after its writer was killed. */
import { existsSync } from "node:fs";
import { sidecarTakenError } from "../database/file-lock.ts";
import { statIfExists } from "../files/stat.ts";
import { readHead } from "../files/text-file.ts";

export const sidecarSuffixes = ["-wal", "-shm", "-journal", "-lock"] as const;

/** Whether the session is still being written or was not closed cleanly. */
export function isUnclosed(path: string): boolean {
	return sidecarSuffixes.some((suffix) => existsSync(path + suffix));
}

/**
 * The first four bytes of a journal, of a write-ahead log, and of its index in both byte orders. A header that is not
 * synced yet has zeros.
 */
const sqliteSignatures = ["d9d505f9", "377f0682", "377f0683", "18e22d00", "002de218", "00000000"];
const signatureBytes = 4;

/**
 * SQLite overwrites or deletes any file with the name of a journal. The caller must hold the session lock.
 * @throws QuorateError `usage` if such a file was not written by SQLite
 */
export function requireOwnSidecars(path: string): void {
	for (const sidecar of ["-wal", "-shm", "-journal"].map((suffix) => path + suffix)) {
		const stats = statIfExists(sidecar);
		if (stats === undefined) continue;
		if (!stats.isFile()) throw sidecarTakenError(sidecar);
		const head = readHead(sidecar).toString("hex", 0, signatureBytes);
		if (!sqliteSignatures.some((signature) => signature.startsWith(head))) throw sidecarTakenError(sidecar);
	}
}
