/** Finds, checks and unpacks the event blocks of one run in an open session file, one part at a time. */

import { blockEvents } from "../../core/log-sink.ts";
import { sameBytes } from "../../shared/encoding/bytes.ts";
import type { QuorateError } from "../../shared/errors.ts";
import { readUs, recordAtWord } from "../../shared/events/event-record.ts";
import type { SessionDetail } from "../../shared/session/session.ts";
import type { Database } from "../database/database.ts";
import { sha256 } from "../files/hash.ts";
import type { BranchView } from "./branch-view.ts";
import { unpack } from "./compression.ts";
import { recordLength } from "./record-check.ts";
import { type BlockRow, blockRow, partRecords, storedBranch } from "./rows.ts";
import type { StoredEvent } from "./stored-event.ts";

export interface StoredBlock {
	readonly block: number;
	readonly firstIndex: number;
	readonly eventCount: number;
	/** Value of the digest chain after this block. */
	readonly digest: Uint8Array;
	readonly fromUs: number;
	readonly untilUs: number;
}

/** Bounds are inclusive and optional. */
export interface EventQuery {
	readonly branch?: number;
	readonly fromIndex?: number;
	readonly toIndex?: number;
	readonly fromUs?: number;
	readonly toUs?: number;
}

export interface ScannedRun {
	readonly database: Database;
	/** Index of the run in the file. */
	readonly run: number;
	readonly detail: SessionDetail;
	branch(branch: number): BranchView;
	/** Runs `action` on one consistent snapshot. */
	read<Value>(action: () => Value): Value;
	damagedError(reason: string): QuorateError;
}

interface UnpackedPart {
	readonly words: Int32Array;
	readonly firstOffset: number;
	readonly storedCount: number;
	/** Current event count of the part's block. */
	readonly eventCount: number;
}

export class EventScanner {
	readonly #source: ScannedRun;

	constructor(source: ScannedRun) {
		this.#source = source;
	}

	*blocks({ branch = 0, fromIndex = 0 }: Pick<EventQuery, "branch" | "fromIndex">): Generator<StoredBlock> {
		const { readable } = this.#source.branch(branch);
		for (let block = Math.floor(fromIndex / blockEvents); block * blockEvents < readable; block++) {
			const { row } = this.#block(branch, block);
			const { eventCount, digest, fromUs, untilUs } = row;
			yield { block, firstIndex: block * blockEvents, eventCount, digest, fromUs, untilUs };
		}
	}

	*records(query: EventQuery): Generator<StoredEvent> {
		const { branch = 0, fromUs = 0, toUs = Number.POSITIVE_INFINITY } = query;
		const { readable } = this.#source.branch(branch);
		const fromIndex = Math.max(
			query.fromIndex ?? 0,
			fromUs > 0 ? this.#findBlockByTime(branch, readable, fromUs) * blockEvents : 0,
		);
		const toIndex = Math.min(query.toIndex ?? readable - 1, readable - 1);
		for (let block = Math.floor(fromIndex / blockEvents); block * blockEvents <= toIndex; block++) {
			const { ownerBranch, row } = this.#block(branch, block);
			if (row.fromUs > toUs) return;
			for (const part of row.parts.keys()) {
				for (const event of this.#partEvents(ownerBranch, row, part)) {
					if (event.index < fromIndex) continue;
					if (event.index > toIndex) return;
					const atUs = readUs(event.words, event.start + recordAtWord);
					if (atUs > toUs) return;
					if (atUs >= fromUs) yield event;
				}
			}
		}
	}

	*#partEvents(ownerBranch: number, row: BlockRow, part: number): Generator<StoredEvent> {
		const { words, firstOffset, storedCount, eventCount } = this.#partWords(ownerBranch, row, part);
		const prefixed = this.#source.detail !== "full";
		let position = 0;
		let offset = firstOffset - 1;
		for (let i = 0; i < storedCount; i++) {
			const next = prefixed ? words[position++] : offset + 1;
			const length = recordLength(words, position);
			if (next === undefined || next <= offset || next >= eventCount || length === 0)
				throw this.#source.damagedError(`the records of block ${row.block} are invalid`);
			offset = next;
			yield { index: row.block * blockEvents + offset, words, start: position };
			position += length;
		}
		if (position !== words.length) throw this.#source.damagedError(`block ${row.block} has more data than its records`);
	}

	#partWords(ownerBranch: number, { block, eventCount }: BlockRow, part: number): UnpackedPart {
		const storedBranchId = storedBranch(this.#source.run, ownerBranch);
		const { row, records } = this.#source.read(() => ({
			// The last block may have been rewritten with more events since its row was read.
			row: blockRow(this.#source.database, storedBranchId, block),
			records: partRecords(this.#source.database, storedBranchId, block, part),
		}));
		const sealedPart = typeof row === "object" && row.eventCount >= eventCount ? row.parts[part] : undefined;
		if (
			typeof row !== "object" ||
			sealedPart === undefined ||
			records === undefined ||
			!sameBytes(sha256(records), sealedPart.checksum)
		)
			throw this.#source.damagedError(`the records of block ${block} do not match their checksum`);
		const words = unpack(records, sealedPart.rawBytes);
		if (words === undefined) throw this.#source.damagedError(`the records of block ${block} cannot be unpacked`);
		return {
			words,
			firstOffset: sealedPart.firstOffset,
			storedCount: sealedPart.storedCount,
			eventCount: row.eventCount,
		};
	}

	/** Resolves a block of a branch to the ancestor that stores it. */
	#block(branch: number, block: number): { readonly ownerBranch: number; readonly row: BlockRow } {
		let view = this.#source.branch(branch);
		while (block < view.checked.firstBlock) view = this.#source.branch(view.parent);
		const { lastBlock } = view.checked;
		if (lastBlock?.block === block) return { ownerBranch: view.branch, row: lastBlock };
		const row = this.#source.read(() =>
			blockRow(this.#source.database, storedBranch(this.#source.run, view.branch), block),
		);
		if (typeof row !== "object") throw this.#source.damagedError(row ?? `block ${block} is missing`);
		return { ownerBranch: view.branch, row };
	}

	/** Binary search for the first block that ends at or after `atUs`. */
	#findBlockByTime(branch: number, readable: number, atUs: number): number {
		let low = 0;
		let high = Math.ceil(readable / blockEvents);
		while (low < high) {
			const middle = Math.floor((low + high) / 2);
			if (this.#block(branch, middle).row.untilUs < atUs) low = middle + 1;
			else high = middle;
		}
		return low;
	}
}
