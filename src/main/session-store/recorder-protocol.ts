/**
 * Messages between the cluster thread and the recorder thread. Word buffers are transferred with their blocks and
 * returned for reuse, so recording barely allocates in the steady state. Consecutive blocks share a batch, because a
 * message costs more than a copy.
 */

import type { SerialisedError } from "../../shared/errors.ts";
import type { NoteChange } from "../../shared/session/session.ts";
import type { BlockInput, CommandToRecord, RecordingEnd, RecordingTarget } from "./recording.ts";

/** Word indices in the shared control block. */
export const control = {
	/** See `recorderStates`. */
	state: 0,
	/** Bytes that were sent but are not yet in the file's open transaction. */
	queuedBytes: 1,
	/** Incremented for each handled message; the client waits on it. */
	progress: 2,
	branch: 3,
	/** A 64-bit counter, written atomically. */
	committedEvents: 4,
	/** The file's detail level, as an index into `sessionDetails`. */
	detail: 6,
	/** The number of note changes that are committed. */
	committedNotes: 7,
	/** Size of the block. */
	words: 8,
} as const;

export const recorderStates = { starting: 0, recording: 1, failed: 2, closed: 3 } as const;

/** May precede `RecorderInit`. */
export interface RecorderWarmUp {
	readonly warmUpPath: string;
}

export interface RecorderInit {
	readonly target: RecordingTarget;
	readonly control: SharedArrayBuffer;
}

/** One item to record. A block's records are in the buffer of its batch. */
export type RecorderItem =
	| {
			readonly kind: "block";
			readonly input: Omit<BlockInput, "selection">;
			readonly firstWord: number;
			readonly wordCount: number;
			readonly storedCount: number;
			readonly prefixed: boolean;
	  }
	| { readonly kind: "command"; readonly command: CommandToRecord }
	| { readonly kind: "note"; readonly note: NoteChange };

export interface RecorderBatch {
	readonly items: readonly RecorderItem[];
	/** Null if no records are stored. */
	readonly buffer: ArrayBuffer | null;
	/** The batch's share of `queuedBytes`. */
	readonly bytes: number;
	/** Action after the items are written. */
	readonly nextAction: "nothing" | "commit" | "close" | { readonly moveTo: string };
	readonly end: RecordingEnd | null;
}

export type FromRecorder =
	| { readonly kind: "failed"; readonly error: SerialisedError }
	/** `error` is set if the rename failed. */
	| { readonly kind: "moved"; readonly error: SerialisedError | null }
	| { readonly kind: "buffer"; readonly buffer: ArrayBuffer };
