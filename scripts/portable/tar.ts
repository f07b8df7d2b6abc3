/** Reads a gzipped tar archive. */
import { gunzipSync } from "node:zlib";

const blockBytes = 512;
/** Byte ranges in a ustar header. Longer names use extensions, which no file that we read needs. */
const headerFields = { name: { from: 0, to: 100 }, size: { from: 124, to: 136 } };

function readField(header: Buffer, field: keyof typeof headerFields): string {
	const { from, to } = headerFields[field];
	const [text = ""] = header.toString("utf8", from, to).split("\0");
	return text;
}

/**
 * @returns the contents of each entry, by its path
 * @throws Error if the archive is damaged
 */
export function readTarball(archive: Uint8Array): ReadonlyMap<string, Buffer> {
	const tar = gunzipSync(archive);
	const entries = new Map<string, Buffer>();
	let offset = 0;
	// A block of zeros ends the archive.
	while (offset < tar.length && tar[offset] !== 0) {
		const header = tar.subarray(offset, offset + blockBytes);
		const sizeBytes = Number.parseInt(readField(header, "size"), 8);
		const start = offset + blockBytes;
		const isValid = sizeBytes >= 0 && start + sizeBytes <= tar.length;
		if (!isValid) throw new Error("the tar archive is damaged");
		entries.set(readField(header, "name"), tar.subarray(start, start + sizeBytes));
		offset = start + Math.ceil(sizeBytes / blockBytes) * blockBytes;
	}
	return entries;
}
