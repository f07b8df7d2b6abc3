/** Stores which file a session of the library is the working copy of. */
import { existsSync, statSync } from "node:fs";
import { filePath } from "../../../contract/desktop-calls.ts";
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";

const originVersion = 1;

/** The file as it was when it was opened or last saved. */
const originFile = z.object({
	name: text(255),
	/** Null for an upload. */
	path: filePath.nullable(),
	/** Tells apart two files that had the same path, as on two USB sticks. Absent for an upload, and up to 0.7.0. */
	createdMs: z.number().optional(),
	/** Its seal, or the hash of its bytes if it is damaged. */
	content: text(64),
	/** See `SessionRevision`. */
	work: text(64),
});
export type OriginFile = Infer<typeof originFile>;
export type FileIdentity = Omit<OriginFile, "work">;

const storedOrigin = z.object({
	version: z.literal(originVersion),
	/** Identifies the session, which another program may replace by one with the same name. */
	fingerprint: text(1_024),
	/** Null if the user opened or chose the library's own file, which is always up to date. */
	file: originFile.nullable(),
	/** The user has said that the changes in other working copies do not belong to this file. */
	isSeparate: z.literal(true).optional(),
});
export type Origin = Omit<Infer<typeof storedOrigin>, "version">;

export function readOrigin(library: Library, session: string): Origin | undefined {
	try {
		return storedOrigin.safeParse(JSON.parse(library.readViewFile("origin", session) ?? "null")).data;
	} catch {
		return undefined; // unreadable, or not JSON
	}
}

export function writeOrigin(library: Library, session: string, origin: Origin): void {
	library.writeViewFile("origin", session, JSON.stringify({ version: originVersion, ...origin }));
}

/** Remembers the name that the user gave to an exported copy, for the search. The export has succeeded in any case. */
export function recordExport(library: Library, session: string, fileName: string): void {
	try {
		library.writeViewFile("export", session, JSON.stringify(fileName));
	} catch (error) {
		if (!(error instanceof Error && "code" in error)) throw error;
	}
}

function readExportName(library: Library, session: string): string | undefined {
	try {
		return text(255).safeParse(JSON.parse(library.readViewFile("export", session) ?? "null")).data;
	} catch {
		return undefined; // unreadable, or not JSON
	}
}

/** @returns a function that gives the names under which a session was opened, saved or exported */
export async function loadFileNames(library: Library): Promise<(session: string) => readonly string[]> {
	// Most sessions have neither.
	const saved = new Set(await library.listViewFiles("origin"));
	const exported = new Set(await library.listViewFiles("export"));
	return (session) =>
		[
			saved.has(session) ? readOrigin(library, session)?.file?.name : undefined,
			exported.has(session) ? readExportName(library, session) : undefined,
		].filter((name) => name !== undefined);
}

export const readCreatedMs = (path: string): number => statSync(path).birthtimeMs;

/** False for an upload, because a browser gives no path. */
export function isSameFile(known: FileIdentity, opened: FileIdentity): boolean {
	if (known.path === null || known.path !== opened.path) return false;
	return known.createdMs === undefined || known.createdMs === opened.createdMs;
}

export function isStillInPlace(file: FileIdentity): boolean {
	const { path } = file;
	return path !== null && existsSync(path) && isSameFile(file, { ...file, createdMs: readCreatedMs(path) });
}

export interface WorkingCopy {
	readonly session: string;
	readonly file: OriginFile;
}

/**
 * The sessions that may be the working copy of a file, the likeliest first. Those of another file that is still in its
 * place are left out, and so are those of other learners. A file that is gone may have been moved here, or may be on somebody else's USB stick.
 */
export async function listWorkingCopies(
	library: Library,
	opened: FileIdentity,
	viewer: Owner,
): Promise<readonly WorkingCopy[]> {
	const copies: WorkingCopy[] = [];
	for (const session of await library.listViewFiles("origin")) {
		const file = readOrigin(library, session)?.file;
		if (file?.content !== opened.content || !library.isVisible(session, viewer)) continue;
		const isOtherFile = opened.path !== null && file.path !== opened.path && isStillInPlace(file);
		if (!isOtherFile) copies.push({ session, file });
	}
	const rank = ({ file }: WorkingCopy): number => {
		if (isSameFile(file, opened)) return 0;
		return file.name === opened.name ? 1 : 2;
	};
	return copies.toSorted((a, b) => rank(a) - rank(b));
}
