/**
 * Reads and writes a learner's archive: a SQLite database with their progress file and their other files. See
 * docs/reference/progress-format.md. Blocks its thread, and holds one chunk in memory at a time.
 */
import { createHash } from "node:crypto";
import { closeSync, openSync, readSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { progressLimits } from "../../../contract/progress-calls.ts";
import { type Infer, labId, list, sessionId, text, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../../shared/newer-format.ts";
import { applicationIds } from "../../../shared/text/file-kind.ts";
import { sessionLinkId } from "../../../teaching/lesson/progress/action-log.ts";
import { Database, isSqliteError } from "../../database/database.ts";
import { openReadable } from "../../database/readable-file.ts";

const archiveVersion = 1;
const chunkBytes = 1_048_576;
export const archiveFilesMax = 50_000;
export const revisionsMax = 100;

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
export const revisionList = list(sha256, revisionsMax);

/** A relative path with slashes, which stays inside its folder on every system. */
export const innerPath = text(1_024).refine((path) =>
	path.split("/").every((segment) => !/^[. ]*$|[\\:\0]|^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/i.test(segment)),
);

export const draftFileName = z.string().regex(/^(draft|lesson)-[a-z0-9-]{8,64}\.json$/);

const archiveEntry = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.enum(["progress", "assignment", "course"]) }),
	/** `revisions` are the SHA-256 of the states that were archived before this one. */
	z.strictObject({ kind: z.literal("session"), name: sessionId, id: sessionLinkId, revisions: revisionList }),
	z.strictObject({ kind: z.enum(["layout", "position"]), session: sessionId }),
	z.strictObject({ kind: z.literal("draft"), name: draftFileName }),
	z.strictObject({ kind: z.literal("lab"), lab: labId, path: innerPath }),
]);
export type ArchiveEntry = Infer<typeof archiveEntry>;

export interface ArchiveSource {
	readonly entry: ArchiveEntry;
	readonly path: string;
}

export interface ArchivedFile extends ArchiveSource {
	readonly sha256: string;
}

const tables = [
	"CREATE TABLE files (id INTEGER PRIMARY KEY, entry TEXT NOT NULL, sha256 TEXT NOT NULL) STRICT",
	"CREATE TABLE chunks (id INTEGER PRIMARY KEY, file INTEGER NOT NULL, data BLOB NOT NULL) STRICT",
];

/** @returns the SHA-256 of the file */
function addChunks(database: Database, file: number, path: string): string {
	const hash = createHash("sha256");
	const buffer = Buffer.alloc(chunkBytes);
	const descriptor = openSync(path, "r");
	try {
		for (let length = readSync(descriptor, buffer); length > 0; length = readSync(descriptor, buffer)) {
			hash.update(buffer.subarray(0, length));
			database.prepare("INSERT INTO chunks VALUES (NULL, ?, ?)").run(file, buffer.subarray(0, length));
		}
	} finally {
		closeSync(descriptor);
	}
	return hash.digest("hex");
}

/**
 * @param target a temporary path, which the caller deletes after an error
 * @param sources ending with the progress file
 */
export function writeArchive(target: string, sources: readonly ArchiveSource[]): readonly ArchivedFile[] {
	const database = Database.open(target, "create");
	try {
		database.execute(`BEGIN; ${tables.join(";")};
			PRAGMA application_id = ${applicationIds.archive}; PRAGMA user_version = ${archiveVersion}`);
		const files = sources.map(({ entry, path }, id) => {
			const sha256 = addChunks(database, id, path);
			database.prepare("INSERT INTO files VALUES (?, ?, ?)").run(id, JSON.stringify(archiveEntry.parse(entry)), sha256);
			return { entry, path, sha256 };
		});
		database.execute("COMMIT");
		return files;
	} finally {
		database.close();
	}
}

class DamagedArchive extends Error {}

function requireIntact(isIntact: boolean): asserts isIntact {
	if (!isIntact) throw new DamagedArchive();
}

/** Views and generated columns could make a small file expand without bounds. */
function listFiles(database: Database, folder: string): readonly ArchivedFile[] {
	const schema = database.prepare("SELECT sql FROM sqlite_schema ORDER BY rowid LIMIT 4").all();
	requireIntact(schema.length === tables.length && schema.every(({ sql }, index) => sql === tables[index]));
	const rows = database.prepare("SELECT * FROM files ORDER BY id LIMIT ?").all(archiveFilesMax + 1);
	requireIntact(rows.length <= archiveFilesMax && rows.every(({ id }, index) => id === index));
	const files = rows.map((row, index) => ({
		entry: archiveEntry.parse(JSON.parse(String(row.entry))),
		path: join(folder, String(index)),
		sha256: sha256.parse(row.sha256),
	}));
	// The progress file comes last, so that a truncated list is noticed.
	requireIntact(files.at(-1)?.entry.kind === "progress");
	return files;
}

function extractChunks(database: Database, files: readonly ArchivedFile[], bytesMax: number): void {
	const hashes = files.map(() => createHash("sha256"));
	for (const { path } of files) writeFileSync(path, "", { mode: 0o600 });
	const next = database.prepare("SELECT * FROM chunks WHERE id > ? ORDER BY id LIMIT 1");
	let [bytes, lastId] = [0, 0];
	for (let row = next.get(lastId); row !== undefined; row = next.get(lastId)) {
		const { id, data } = row;
		const [file, hash] = [files[Number(row.file)], hashes[Number(row.file)]];
		requireIntact(file !== undefined && hash !== undefined && data instanceof Uint8Array && id === lastId + 1);
		bytes += data.length;
		requireIntact(bytes <= bytesMax);
		hash.update(data);
		writeFileSync(file.path, data, { flag: "a" });
		lastId++;
	}
	for (const [index, file] of files.entries()) {
		requireIntact(hashes[index]?.digest("hex") === file.sha256);
		// The library adopts the file by a rename, which must not outlast its content.
		writeFileSync(file.path, "", { flag: "a", flush: true });
	}
}

interface NamedFile {
	readonly path: string;
	readonly name: string;
}

/** @throws QuorateError `session-damaged`, `session-unsupported` */
function withArchive<Result>({ path, name }: NamedFile, read: (database: Database) => Result): Result {
	try {
		const file = openReadable(path);
		try {
			const version = Number(file.database.pragma("user_version"));
			if (version > archiveVersion) {
				const problem = describeNewerFormat(version, { name: "archive format", versionMax: archiveVersion });
				throw new QuorateError("session-unsupported", `“${name}” ${problem}.`, { advice: updateAdvice });
			}
			return read(file.database);
		} finally {
			file.close();
		}
	} catch (cause) {
		const isDamage =
			[DamagedArchive, SyntaxError, z.core.$ZodError].some((kind) => cause instanceof kind) ||
			(cause instanceof QuorateError && cause.code === "session-damaged") ||
			isSqliteError(cause);
		if (!isDamage) throw cause;
		throw new QuorateError("session-damaged", `“${name}” is incomplete or damaged.`, {
			kept: "Nothing was changed.",
			advice: "Copy or download the file again.",
			cause,
		});
	}
}

/**
 * Extracts and verifies all files.
 * @param folder empty, and deleted by the caller
 * @throws QuorateError `session-damaged`, `session-unsupported`
 */
export function extractArchive(archive: NamedFile, folder: string): readonly ArchivedFile[] {
	return withArchive(archive, (database) => {
		const files = listFiles(database, folder);
		extractChunks(database, files, statSync(archive.path).size);
		return files;
	});
}

/** The text of the progress file, without verifying the rest. @throws QuorateError as `extractArchive` does */
export function readArchivedProgress(archive: NamedFile): string {
	return withArchive(archive, (database) => {
		const chunks = database
			.prepare("SELECT data FROM chunks WHERE file = ? AND length(data) <= ? ORDER BY id LIMIT ?")
			.all(listFiles(database, "").length - 1, chunkBytes, Math.ceil(progressLimits.fileBytes / chunkBytes));
		return Buffer.concat(chunks.map(({ data }) => z.instanceof(Uint8Array).parse(data))).toString();
	});
}
