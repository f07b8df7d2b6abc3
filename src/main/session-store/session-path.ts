/** Resolves the path of a session to one that SQLite takes literally, and checks its length. */
import { existsSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { QuorateError } from "../../shared/errors.ts";

/** Limit of most file systems, in UTF-8 bytes (characters on Windows). */
const nameMax = 255;
/** SQLite's limit (`MAX_PATHNAME` in os_unix.c), or the default limit of Windows. */
const pathMax = process.platform === "win32" ? 259 : 512;
/** SQLite needs room for this suffix on every file that it opens, including the lock file. */
const journalSuffix = "-journal";
const lockSuffix = "-lock";

function lengthOf(text: string): number {
	return process.platform === "win32" ? text.length : Buffer.byteLength(text);
}

/** @throws QuorateError `usage` for a name that SQLite would misinterpret, `session-not-found` for a missing folder */
export function checkedPath(input: string): string {
	const path = resolve(input);
	if (input === "" || path !== path.trim() || path.includes("\0"))
		throw new QuorateError("usage", `"${input}" is not a valid session name`);
	requireLength(basename(path), nameMax, "name");
	if (!existsSync(dirname(path))) throw new QuorateError("session-not-found", `Folder not found: ${dirname(path)}`);
	return path;
}

/**
 * Writing, unlike reading, needs room in the name and path for the sidecar suffixes.
 * @throws QuorateError `usage`
 */
export function requireWritableName(path: string): void {
	requireLength(basename(path), nameMax - journalSuffix.length, "name");
	requireLength(path, pathMax - lockSuffix.length - journalSuffix.length, "path");
}

function requireLength(text: string, max: number, subject: "name" | "path"): void {
	const length = lengthOf(text);
	if (length <= max) return;
	const unit = process.platform === "win32" ? "characters" : "bytes";
	throw new QuorateError(
		"usage",
		`The ${subject} of the file is too long: ${length} ${unit}, at most ${max} are possible (${text.slice(0, 60)}...)`,
		{
			kept: "Nothing was changed.",
			advice: `Use a shorter name${subject === "path" ? ", or a folder with a shorter path" : ""}. Letters that English does not have need 2 to 4 bytes each.`,
		},
	);
}
