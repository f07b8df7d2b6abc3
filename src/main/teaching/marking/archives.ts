/** Lists and extracts ZIP entries. Entry names are only displayed; they never become paths on disk. */
import { isUtf8 } from "node:buffer";
import { createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import yauzl, { type Entry } from "yauzl";

export interface ArchiveEntry {
	readonly name: string;
	/** Uncompressed size as declared by the archive. Extraction fails as soon as the entry exceeds it. */
	readonly bytes: number;
	readonly modifiedMs: number;
	extract(target: string): Promise<void>;
}

const utf8Flag = 0x800;

/** macOS and Canvas write UTF-8 names without setting the flag. */
function decodeEntryName({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
	return yauzl.getFileNameLowLevel(
		generalPurposeBitFlag | (isUtf8(fileNameRaw) ? utf8Flag : 0),
		fileNameRaw,
		extraFields,
		false,
	);
}

/** Replaces the words of the ZIP library. The errors of the system, such as a full disk, stay. */
function rethrowAsDamage(cause: NodeJS.ErrnoException): never {
	if (cause.syscall !== undefined) throw cause;
	throw new Error("it is incomplete, damaged, or packed in a way that Quorate cannot read", { cause });
}

/**
 * Passes the archive's files, without folders, to `use`.
 * @throws Error if the archive is damaged or has too many entries
 */
export async function withArchive<Result>(
	path: string,
	entriesMax: number,
	use: (entries: readonly ArchiveEntry[]) => Promise<Result>,
): Promise<Result> {
	const zip = await yauzl
		.openPromise(path, {
			lazyEntries: true,
			autoClose: false,
			decodeStrings: false,
			validateEntrySizes: true,
		})
		.catch(rethrowAsDamage);
	try {
		if (zip.entryCount > entriesMax)
			throw new Error(`it has ${zip.entryCount} entries, and the limit is ${entriesMax}`);
		const entries: ArchiveEntry[] = [];
		for (const entry of await Array.fromAsync(zip.eachEntry()).catch(rethrowAsDamage)) {
			const name = decodeEntryName(entry);
			const extract = async (target: string): Promise<void> => {
				if (entry.isEncrypted()) throw new Error("it needs a password");
				const stream = await zip.openReadStreamPromise(entry).catch(rethrowAsDamage);
				await pipeline(stream, createWriteStream(target)).catch(rethrowAsDamage);
			};
			if (!name.endsWith("/"))
				entries.push({
					name,
					bytes: entry.uncompressedSize,
					modifiedMs: entry.getLastModDate({ timezone: "UTC" }).getTime(),
					extract,
				});
		}
		return await use(entries);
	} finally {
		zip.close();
	}
}
