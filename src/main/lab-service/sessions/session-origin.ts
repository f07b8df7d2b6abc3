/** Stores which file a session of the library is the working copy of. */
import { existsSync } from "node:fs";
import { filePath } from "../../../application/contract/desktop-calls.ts";
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import type { Library } from "../library/library.ts";

const originVersion = 1;

/** The file as it was when it was opened or last saved. */
const originFile = z.object({
	name: text(255),
	/** Null for an upload. */
	path: filePath.nullable(),
	/** Its seal, or the hash of its bytes if it is damaged. */
	content: text(64),
	/** See `SessionRevision`. */
	work: text(64),
});
export type OriginFile = Infer<typeof originFile>;

const storedOrigin = z.object({
	version: z.literal(originVersion),
	/** Identifies the session, which another program may replace by one with the same name. */
	fingerprint: text(1_024),
	/** Null if the user opened or chose the library's own file, which is always up to date. */
	file: originFile.nullable(),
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

export interface WorkingCopy {
	readonly session: string;
	readonly file: OriginFile;
}

/**
 * The sessions that may be the working copy of a file, the likeliest first. A file keeps its session when it is moved,
 * but a copy of it is another document. A browser gives no path, so there the content decides.
 */
export async function listWorkingCopies(
	library: Library,
	{ name, path, content }: Omit<OriginFile, "work">,
): Promise<readonly WorkingCopy[]> {
	const copies: WorkingCopy[] = [];
	for (const session of await library.listViewFiles("origin")) {
		const file = readOrigin(library, session)?.file;
		if (file?.content !== content) continue;
		const isOtherFile = path !== null && file.path !== null && file.path !== path && existsSync(file.path);
		if (!isOtherFile) copies.push({ session, file });
	}
	const rank = ({ file }: WorkingCopy): number => {
		if (path !== null && file.path === path) return 0;
		return file.name === name ? 1 : 2;
	};
	return copies.toSorted((a, b) => rank(a) - rank(b));
}
