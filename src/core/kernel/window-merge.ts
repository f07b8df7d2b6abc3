/**
 * K-way merge of the nodes' records for one window, ordered by (atUs, node) and stable within a node. This alone
 * defines the log order, which therefore depends on neither window length nor thread timing.
 */
import { RecordBuffer, readUs, recordAtWord, recordLengthWord } from "../../shared/events/event-record.ts";
import type { NodeFailure } from "../executor.ts";

export interface MergeSink {
	/** Called before the first record of each distinct time. */
	onTimeAdvanced(atUs: number): void;
	onRecord(node: number, records: RecordBuffer, start: number, length: number): void;
	onFailure(node: number, failure: NodeFailure): void;
}

const emptyRecords = new RecordBuffer(0);

/** Read position in one node's records. */
class Cursor {
	node = -1;
	/** Time of the next record or failure; Infinity when exhausted. */
	atUs = Number.POSITIVE_INFINITY;
	#records: RecordBuffer = emptyRecords;
	#offset = 0;
	/** Emitted after the node's last record. */
	#failure: NodeFailure | null = null;

	open(node: number, records: RecordBuffer, failure: NodeFailure | null): void {
		this.node = node;
		this.#records = records;
		this.#offset = 0;
		this.#failure = failure;
		this.#refreshTime();
	}

	get isExhausted(): boolean {
		return this.atUs === Number.POSITIVE_INFINITY;
	}

	/** Emits all of this node's records, and its failure, at the current time. */
	emitCurrentTime(sink: MergeSink): void {
		const records = this.#records;
		const atUs = this.atUs;
		while (this.atUs === atUs) {
			if (this.#offset < records.length) {
				const length = records.words[this.#offset + recordLengthWord] as number;
				sink.onRecord(this.node, records, this.#offset, length);
				this.#offset += length;
				this.#refreshTime();
			} else {
				if (this.#failure !== null) sink.onFailure(this.node, this.#failure);
				this.atUs = Number.POSITIVE_INFINITY;
			}
		}
	}

	#refreshTime(): void {
		if (this.#offset < this.#records.length) this.atUs = readUs(this.#records.words, this.#offset + recordAtWord);
		else this.atUs = this.#failure === null ? Number.POSITIVE_INFINITY : this.#failure.atUs;
	}
}

function isBefore(a: Cursor, b: Cursor): boolean {
	return a.atUs !== b.atUs ? a.atUs < b.atUs : a.node < b.node;
}

/** Reuses its cursors between windows, because a run has millions of them. */
export class WindowMerge {
	readonly #sink: MergeSink;
	/** The first `#count` form a min-heap; the rest are spares. */
	readonly #cursors: Cursor[] = [];
	#count = 0;

	constructor(sink: MergeSink) {
		this.#sink = sink;
	}

	/** Adds a node's output. The buffer must stay unchanged until `run`. */
	add(node: number, records: RecordBuffer, failure: NodeFailure | null): void {
		this.#cursors[this.#count] ??= new Cursor();
		const cursor = this.#cursors[this.#count] as Cursor;
		cursor.open(node, records, failure);
		if (!cursor.isExhausted) this.#count++;
	}

	/** Emits everything added, in merged order. */
	run(): void {
		for (let index = (this.#count >>> 1) - 1; index >= 0; index--) this.#siftDown(index);
		let currentUs = -1;
		while (this.#count > 0) {
			const first = this.#cursors[0] as Cursor;
			if (first.atUs !== currentUs) {
				currentUs = first.atUs;
				this.#sink.onTimeAdvanced(currentUs);
			}
			first.emitCurrentTime(this.#sink);
			if (first.isExhausted) {
				const last = --this.#count;
				this.#cursors[0] = this.#cursors[last] as Cursor;
				this.#cursors[last] = first;
			}
			this.#siftDown(0);
		}
	}

	#siftDown(from: number): void {
		const cursors = this.#cursors;
		const count = this.#count;
		const item = cursors[from] as Cursor;
		let index = from;
		for (;;) {
			let child = index * 2 + 1;
			if (child >= count) break;
			if (child + 1 < count && isBefore(cursors[child + 1] as Cursor, cursors[child] as Cursor)) child++;
			const smallerChild = cursors[child] as Cursor;
			if (!isBefore(smallerChild, item)) break;
			cursors[index] = smallerChild;
			index = child;
		}
		cursors[index] = item;
	}
}
