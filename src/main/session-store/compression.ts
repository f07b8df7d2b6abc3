/**
 * Converts between log words and stored blobs: splits records into parts of bounded size, and compresses and
 * decompresses them. Independent of SQLite.
 *
 * At detail `full`, records are stored back to back. At other details, each is prefixed with one word, its offset in
 * the block. Words are little-endian.
 */
import { constants as zlib, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import { assert, QuorateError } from "../../shared/errors.ts";
import { recordLengthWord } from "../../shared/events/event-record.ts";
import { sessionLimits } from "../../shared/session/session.ts";
import { sha256 } from "../files/hash.ts";
import type { SelectedRecords } from "./recording.ts";
import type { SealedBlock, SealedPart } from "./seal.ts";

assert(new Uint8Array(new Int32Array([1]).buffer)[0] === 1, "Sessions need a little-endian computer");

export interface PackedPart extends SealedPart {
	/** Compressed with zstd. */
	readonly records: Uint8Array;
}

/** One block of the digest chain, ready to be stored. */
export interface PackedBlock extends SealedBlock {
	readonly parts: readonly PackedPart[];
	/** False if the block will be rewritten with more events. */
	readonly complete: boolean;
}

/** Level 1, because the recorder must keep up with the kernel. */
const compressionOptions = { params: { [zlib.ZSTD_c_compressionLevel]: 1 } };

function packPart(
	selection: SelectedRecords,
	fromWord: number,
	toWord: number,
	firstOffset: number,
	storedCount: number,
): PackedPart {
	const raw = new Uint8Array(
		selection.words.buffer,
		selection.words.byteOffset + fromWord * 4,
		(toWord - fromWord) * 4,
	);
	const records = new Uint8Array(zstdCompressSync(raw, compressionOptions));
	return { firstOffset, storedCount, rawBytes: raw.length, checksum: sha256(records), records };
}

/** Most blocks have one part. A block of huge messages is split to bound the reader's memory. */
export function packRecords(selection: SelectedRecords): PackedPart[] {
	const { words, wordCount, prefixed } = selection;
	if (selection.storedCount === 0) return [];
	const prefixWords = prefixed ? 1 : 0;
	if (wordCount * 4 <= sessionLimits.partBytesWanted)
		return [packPart(selection, 0, wordCount, prefixed ? (words[0] as number) : 0, selection.storedCount)];
	const parts: PackedPart[] = [];
	let fromWord = 0;
	let firstOffset = prefixed ? (words[0] as number) : 0;
	let recordsInPart = 0;
	for (let offset = 0, index = 0; offset < wordCount; index++) {
		const end = offset + prefixWords + (words[offset + prefixWords + recordLengthWord] as number);
		if ((end - offset) * 4 > sessionLimits.partBytes)
			throw new QuorateError("internal", "an event is too large for a session");
		if (recordsInPart > 0 && (end - fromWord) * 4 > sessionLimits.partBytesWanted) {
			parts.push(packPart(selection, fromWord, offset, firstOffset, recordsInPart));
			fromWord = offset;
			firstOffset = prefixed ? (words[offset] as number) : index;
			recordsInPart = 0;
		}
		recordsInPart++;
		offset = end;
	}
	parts.push(packPart(selection, fromWord, wordCount, firstOffset, recordsInPart));
	return parts;
}

/**
 * Decompresses an untrusted blob.
 * @param rawBytes the size that the file declares, which also caps the allocation
 * @returns the words, or undefined if the blob is invalid or has another size
 */
export function unpack(records: Uint8Array, rawBytes: number): Int32Array | undefined {
	if (rawBytes <= 0 || rawBytes % 4 !== 0 || rawBytes > sessionLimits.partBytes) return undefined;
	try {
		const options = {
			maxOutputLength: rawBytes,
			chunkSize: Math.max(rawBytes, 64),
			params: { [zlib.ZSTD_d_windowLogMax]: 23 },
		};
		const raw = zstdDecompressSync(records, options);
		if (raw.length !== rawBytes) return undefined;
		if (raw.byteOffset % 4 === 0) return new Int32Array(raw.buffer, raw.byteOffset, rawBytes / 4);
		return new Int32Array(new Uint8Array(raw).buffer);
	} catch {
		return undefined; // invalid zstd data, or larger than declared
	}
}
