/**
 * A continued run first replays its stored part. These checks compare the replayed blocks with the file.
 *
 * Thread: the writer's.
 */

import { blockEvents } from "../../core/log-sink.ts";
import { sameBytes } from "../../shared/encoding/bytes.ts";
import { assert, QuorateError } from "../../shared/errors.ts";
import type { Database } from "../database/database.ts";
import { type PackedBlock, unpack } from "./compression.ts";
import { type BlockRow, partRecords } from "./rows.ts";

/** @throws QuorateError `verify-differs` */
export function checkReplayedBlock(path: string, stored: BlockRow | undefined, block: PackedBlock): void {
	// The replay also flushes partial blocks, but only blocks of equal length can be compared.
	if (stored === undefined || stored.eventCount !== block.eventCount || sameBytes(stored.digest, block.digest)) return;
	throw mismatchError(path, block.block, block.eventCount);
}

export interface BlockExtension {
	readonly path: string;
	readonly database: Database;
	readonly branch: number;
	/** The file's last block, which is partial. */
	readonly stored: BlockRow | undefined;
	/** Its replacement, which must start with the same records. */
	readonly block: PackedBlock;
}

/** @throws QuorateError `verify-differs` */
export function checkExtendedBlock({ path, database, branch, stored, block }: BlockExtension): void {
	assert(stored !== undefined, "the partial block is missing");
	if (stored.eventCount === block.eventCount) {
		checkReplayedBlock(path, stored, block);
		return;
	}
	const storedBytes = Buffer.concat(
		stored.parts.map((part, i) => decompress(partRecords(database, branch, block.block, i), part.rawBytes)),
	);
	const replayedBytes = Buffer.concat(block.parts.map((part) => decompress(part.records, part.rawBytes)));
	if (stored.eventCount > block.eventCount || !storedBytes.equals(replayedBytes.subarray(0, storedBytes.length)))
		throw mismatchError(path, block.block, stored.eventCount);
}

function mismatchError(path: string, block: number, eventCount: number): QuorateError {
	const firstIndex = block * blockEvents;
	return new QuorateError(
		"verify-differs",
		`${path} cannot be continued: when repeated, its events ${firstIndex} to ${firstIndex + eventCount - 1} differ`,
		{
			kept: "The file was not changed.",
			advice: "It was saved by another version of Quorate. Run the lab again.",
		},
	);
}

function decompress(records: Uint8Array | undefined, rawBytes: number): Uint8Array {
	const words = records === undefined ? undefined : unpack(records, rawBytes);
	assert(words !== undefined, "a block of a checked session cannot be decompressed");
	return new Uint8Array(words.buffer, words.byteOffset, words.byteLength);
}
