/**
 * Measures the library's disk usage, and lists and empties its trash. The library may be a folder with other files; those are
 * ignored.
 */
import { existsSync } from "node:fs";
import { lstat, readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { remove } from "../../files/held-file.ts";
import { sidecarSuffixes } from "../../session-store/sidecar-files.ts";
import type { Owner } from "../connection/connection.ts";
import { readFreeBytes } from "./free-space.ts";
import type { Library, LibraryEntry } from "./library.ts";
import { isVisibleTo } from "./owner-records.ts";
import { extension, isSessionName, sessionOfFileName } from "./session-names.ts";

const listedTrashMax = 10_000;
const sessionFilePattern = new RegExp(`\\.quorate(${sidecarSuffixes.join("|")})?$`);

async function listFiles(folder: string, { recursive = false } = {}): Promise<string[]> {
	const entries = await readdir(folder, { withFileTypes: true, recursive }).catch(() => []); // created on first use
	return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}

async function listSessionFiles(folder: string): Promise<string[]> {
	return (await listFiles(folder)).filter((path) => sessionFilePattern.test(path));
}

async function totalBytes(paths: readonly string[]): Promise<number> {
	let bytes = 0;
	for (const path of paths) bytes += (await lstat(path).catch(() => null))?.size ?? 0; // may be deleted meanwhile
	return bytes;
}

/** The trash counts only as far as the viewer can empty it. */
export async function measureLibraryUsage(library: Library, viewer: Owner): Promise<CallReply<"sessions.usage">> {
	const { folder } = library;
	const trash = await listTrash(library, viewer);
	return {
		sessionBytes: await totalBytes(await listSessionFiles(folder)),
		markingBytes: await totalBytes(await listFiles(join(folder, ".marking"), { recursive: true })),
		trashBytes: trash.reduce((sum, { bytes }) => sum + bytes, 0),
		trashedSessions: trash.length,
		freeBytes: await readFreeBytes(folder),
	};
}

const withSidecars = (path: string): readonly string[] => [...sidecarSuffixes, ""].map((suffix) => path + suffix);

/** The viewer's own and the shared sessions, newest first. */
export async function listTrash(
	{ trashFolder, trashOwners }: Library,
	viewer: Owner,
): Promise<readonly LibraryEntry[]> {
	const records = await trashOwners.readAll();
	const entries: LibraryEntry[] = [];
	for (const path of (await listFiles(trashFolder)).slice(0, listedTrashMax)) {
		const session = sessionOfFileName(basename(path));
		const stats = await lstat(path).catch(() => null); // may be deleted meanwhile
		if (session !== null && stats !== null && isVisibleTo(records.get(session), viewer))
			entries.push({ session, bytes: await totalBytes(withSidecars(path)), changedMs: stats.mtimeMs });
	}
	return entries.sort((a, b) => b.changedMs - a.changedMs);
}

/**
 * Deletes as many of these sessions as possible. Others stay, because the user has not seen them.
 * @throws QuorateError `session-locked` or `not-here` if any is left
 */
export async function emptyTrash({ trashFolder, trashOwners }: Library, sessions: readonly string[]): Promise<void> {
	const doomed = new Set(sessions.flatMap((session) => withSidecars(session + extension)));
	const paths = (await listFiles(trashFolder)).filter((path) => doomed.has(basename(path)));
	const results = await Promise.allSettled(paths.map((path) => remove(path)));
	for (const session of sessions.filter(isSessionName))
		if (!existsSync(join(trashFolder, session + extension))) trashOwners.write(session, null);
	const failure = results.find((result) => result.status === "rejected");
	if (failure === undefined) return;
	if (failure.reason instanceof QuorateError) throw failure.reason;
	throw new QuorateError(
		"not-here",
		`Some files in the trash could not be deleted (${(failure.reason as NodeJS.ErrnoException).code})`,
		{
			advice: "Close programs that use them, and check your permissions for the session folder.",
		},
	);
}
