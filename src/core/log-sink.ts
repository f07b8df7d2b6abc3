/**
 * Consumers of the event log. Observers and sinks run on the kernel's thread, must copy any data they retain, and
 * cannot affect the run.
 */

/** Receives each event as it is appended. */
export interface EventObserver {
	/** Event kind ids to receive; undefined for all. Read at registration. */
	readonly kindIds?: ReadonlySet<number>;
	/** The record is in `words` at `start`; `index` is its zero-based position in the log. */
	onEvent(words: Int32Array, start: number, index: number): void;
}

/** The events of one block of the digest chain, at most `blockEvents`. */
export interface LogBlock {
	/** Block number; the first event's index is `block * blockEvents`. */
	readonly block: number;
	readonly eventCount: number;
	/** Concatenated records. Valid only during the call. */
	readonly words: Int32Array;
	readonly wordCount: number;
	/** Chain value after these events: 32 bytes. */
	readonly digest: Uint8Array;
	/** False for the partial last block, which is emitted again as it grows. */
	readonly complete: boolean;
	/** Simulation time of the last event. */
	readonly untilUs: number;
}

export interface LogSink {
	onBlock(block: LogBlock): void;
}

export const blockEvents = 1_024;
