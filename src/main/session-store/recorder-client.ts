/**
 * The cluster thread's client for the recorder thread: copies each block into a batch buffer and transfers it. Blocks
 * only for back-pressure (`queuedBytesMax`) and to open, move or close the file. Needs no event loop, because a running
 * kernel does not yield to one.
 *
 * Must run on a thread that may block.
 */

import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { LogBlock } from "../../core/log-sink.ts";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { type NoteChange, sessionDetails } from "../../shared/session/session.ts";
import { StandbyWorker } from "../threads/standby-worker.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import {
	control,
	type FromRecorder,
	type RecorderBatch,
	type RecorderItem,
	type RecorderWarmUp,
	recorderStates,
} from "./recorder-protocol.ts";
import {
	BlockSelector,
	type CommandToRecord,
	type RecordingEnd,
	type RecordingTarget,
	type SessionRecorder,
} from "./recording.ts";

/** Back-pressure limit: beyond this, the kernel waits for the recorder. */
const queuedBytesMax = 33_554_432;
/** Nominal size of each item, so that the number of empty ones is bounded too. */
const itemOverheadBytes = 16_384;
const batchItemsMax = 16;
/** A batch is sent early if the previous one is at least this old. */
const batchMs = 20;
const bufferBytes = 1_048_576;
const spareBuffersMax = 8;
/** The recording fails if the recorder makes no progress for this long. */
const stallTimeoutMs = 120_000;
const waitSliceMs = 1_000;

export const standbyRecorderThread = new StandbyWorker(
	() => new Worker(threadEntry("recorder-thread"), { name: "recorder" }),
);

/**
 * Lets the next recorder read the session that it will open, because a thread's first check of a file takes six times as
 * long as its second. The recorder still checks the whole file once it has the lock.
 */
export function warmUpRecorder(path: string): void {
	standbyRecorderThread.prepare();
	standbyRecorderThread.send({ warmUpPath: path } satisfies RecorderWarmUp);
}

export class RecorderClient implements SessionRecorder {
	/** The shared control block, as 32-bit words and as 64-bit counters; see `control`. */
	readonly #controlWords: Int32Array;
	readonly #controlCounters: BigInt64Array;
	readonly #port: MessagePort;
	readonly #worker: Worker;
	readonly #selector: BlockSelector;
	readonly #spareBuffers: ArrayBuffer[] = [];
	/** The batch being assembled. */
	#items: RecorderItem[] = [];
	#batchBytes = 0;
	#buffer = new Int32Array(0);
	#usedWords = 0;
	#lastSentMs = 0;
	#sentNotes = 0;
	#path: string;
	/** Result of the last `moveTo`. */
	#moveResult: { readonly error: QuorateError | null } | null = null;
	#failure: QuorateError | null = null;
	#isClosed = false;

	/**
	 * Starts the thread and blocks until the file is open.
	 * @throws QuorateError `session-exists`, `session-locked`, `session-not-found`, `session-damaged`,
	 * `session-unsupported`, `disk-full`
	 */
	constructor(target: RecordingTarget) {
		const shared = new SharedArrayBuffer(control.words * 4);
		const { port1, port2 } = new MessageChannel();
		this.#path = target.path;
		this.#controlWords = new Int32Array(shared);
		this.#controlCounters = new BigInt64Array(shared);
		this.#port = port1;
		port1.unref();
		this.#worker = standbyRecorderThread.take();
		this.#worker.postMessage({ target, control: shared, port: port2 }, [port2]);
		this.#worker.on("error", (error: Error) =>
			this.#fail(new QuorateError("internal", `${target.path} could not be written: ${error.message}`)),
		);
		this.#worker.unref();
		this.#waitUntil(control.state, () => Atomics.load(this.#controlWords, control.state) !== recorderStates.starting);
		this.#drain();
		if (this.#failure !== null) throw this.#failure;
		this.#selector = new BlockSelector(sessionDetails[Atomics.load(this.#controlWords, control.detail)] ?? "full");
	}

	get path(): string {
		return this.#path;
	}

	get branch(): number {
		return Atomics.load(this.#controlWords, control.branch);
	}

	get failure(): QuorateError | null {
		if (this.#failure === null && Atomics.load(this.#controlWords, control.state) === recorderStates.failed)
			this.#drain();
		return this.#failure;
	}

	get committedEvents(): number {
		return Number(Atomics.load(this.#controlCounters, control.committedEvents / 2));
	}

	get hasQueuedNotes(): boolean {
		return this.failure === null && Atomics.load(this.#controlWords, control.committedNotes) < this.#sentNotes;
	}

	onBlock(block: LogBlock): void {
		if (this.failure !== null || this.#isClosed) return;
		const selection = this.#selector.select(block);
		const { selection: _, ...input } = this.#selector.input(block, selection);
		const { wordCount, storedCount, prefixed } = selection;
		if (wordCount > this.#buffer.length - this.#usedWords) this.#ensureBuffer(wordCount * 4);
		const firstWord = this.#usedWords;
		this.#buffer.set(selection.words.subarray(0, wordCount), firstWord);
		this.#usedWords += wordCount;
		this.#add({ kind: "block", input, firstWord, wordCount, storedCount, prefixed }, wordCount * 4);
		if (!block.complete) this.#send("nothing");
	}

	onCommand(command: CommandToRecord): void {
		if (this.failure !== null || this.#isClosed) return;
		const attachedBytes = [...(command.attachments?.values() ?? [])].reduce((sum, { length }) => sum + length, 0);
		this.#add({ kind: "command", command }, command.line.length * 2 + attachedBytes);
	}

	onNote(note: NoteChange): void {
		if (this.failure !== null || this.#isClosed) return;
		this.#sentNotes++;
		this.#add({ kind: "note", note }, (note.text.length + (note.newText?.length ?? 0)) * 2);
	}

	commit(): void {
		if (this.failure === null && !this.#isClosed) this.#send("commit");
	}

	moveTo(path: string): void {
		if (this.failure !== null || this.#isClosed)
			throw this.failure ?? new QuorateError("internal", "This run is no longer saved");
		this.#moveResult = null;
		this.#send({ moveTo: path });
		this.#waitUntil(control.progress, () => Atomics.load(this.#controlWords, control.queuedBytes) === 0);
		this.#drain();
		const { error } = this.#moveResult ?? { error: this.failure };
		if (error !== null) throw error;
		this.#path = path;
	}

	close(end?: RecordingEnd): void {
		if (this.#isClosed) return;
		if (this.failure === null) {
			this.#send("close", end);
			this.#waitUntil(
				control.state,
				() => Atomics.load(this.#controlWords, control.state) !== recorderStates.recording,
			);
		}
		this.#isClosed = true;
		this.#drain();
		this.#port.close();
		if (this.#failure !== null) void this.#worker.terminate(); // it has closed the file, or is stuck
	}

	#add(item: RecorderItem, bytes: number): void {
		this.#items.push(item);
		this.#batchBytes += itemOverheadBytes + bytes;
		if (this.#items.length >= batchItemsMax || performance.now() - this.#lastSentMs >= batchMs) this.#send("nothing");
	}

	#send(nextAction: RecorderBatch["nextAction"], end?: RecordingEnd): void {
		const items = this.#items;
		if (items.length === 0 && nextAction === "nothing") return;
		const bytes = this.#batchBytes + itemOverheadBytes;
		this.#waitForRoom(bytes);
		const buffer = this.#usedWords === 0 ? null : this.#buffer.buffer;
		if (buffer !== null) this.#buffer = new Int32Array(0);
		this.#usedWords = 0;
		this.#items = [];
		this.#batchBytes = 0;
		this.#lastSentMs = performance.now();
		Atomics.add(this.#controlWords, control.queuedBytes, bytes);
		const batch: RecorderBatch = { items, buffer, bytes, nextAction, end: end ?? null };
		this.#port.postMessage(batch, buffer === null ? [] : [buffer]);
	}

	/** Sends the current batch and provides a buffer of at least `bytes`. */
	#ensureBuffer(bytes: number): void {
		this.#send("nothing");
		if (this.#buffer.byteLength >= bytes) return;
		this.#drain();
		const spare = bytes <= bufferBytes ? this.#spareBuffers.pop() : undefined;
		this.#buffer = new Int32Array(spare ?? new ArrayBuffer(Math.max(bufferBytes, bytes)));
	}

	/** Blocks until the queue has room. An empty queue accepts a batch of any size. */
	#waitForRoom(bytes: number): void {
		const hasRoom = () => {
			const queuedBytes = Atomics.load(this.#controlWords, control.queuedBytes);
			return queuedBytes === 0 || queuedBytes + bytes <= queuedBytesMax;
		};
		if (!hasRoom()) this.#waitUntil(control.progress, hasRoom);
	}

	/** Sleeps on `word` until `isReady` returns true. Fails the recording if the recorder stalls. */
	#waitUntil(word: number, isReady: () => boolean): void {
		let idleMs = 0;
		for (;;) {
			const seen = Atomics.load(this.#controlWords, word);
			const progress = Atomics.load(this.#controlWords, control.progress);
			if (isReady() || this.#failure !== null) return;
			const outcome = Atomics.wait(this.#controlWords, word, seen, waitSliceMs);
			idleMs =
				outcome === "timed-out" && Atomics.load(this.#controlWords, control.progress) === progress
					? idleMs + waitSliceMs
					: 0;
			if (idleMs >= stallTimeoutMs) this.#fail(new QuorateError("internal", `Writing ${this.path} takes too long`));
		}
	}

	/** Receives the recorder's messages synchronously. */
	#drain(): void {
		for (;;) {
			const received = receiveMessageOnPort(this.#port) as { readonly message: FromRecorder } | undefined;
			if (received === undefined) return;
			const { message } = received;
			if (message.kind === "failed") this.#fail(deserialiseError(message.error));
			else if (message.kind === "moved")
				this.#moveResult = { error: message.error === null ? null : deserialiseError(message.error) };
			else if (message.buffer.byteLength === bufferBytes && this.#spareBuffers.length < spareBuffersMax)
				this.#spareBuffers.push(message.buffer);
		}
	}

	#fail(error: QuorateError): void {
		this.#failure ??= error;
	}
}
