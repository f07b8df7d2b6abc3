/**
 * Memory shared between one node thread and the kernel's thread: two ring buffers and a header of status words. It is
 * never reused, so an abandoned thread cannot do harm even if it continues later.
 *
 * The progress word is the only word that both sides write, by compare-and-exchange. Either the node advances past a
 * handler, or the kernel seals the word at that step and ignores everything that follows.
 */

import type { NodeSequences } from "../../../core/executor.ts";
import { type RingRegion, ringFootprintBytes } from "../../../core/ring-buffer.ts";
import { readUs, writeUs } from "../../../shared/events/event-record.ts";
import type { ThreadSample } from "../current-thread.ts";

const progressWord = 0;
const stateWord = 16;
const exitRequestWord = 17;
/** Counters of requests issued by the kernel and completed by the node. */
const issuedWord = 18;
const completedWord = 32;
/** Written by the node during an inspection. The time takes two words. */
const threadIdWord = 33;
const hasCpuTimeWord = 34;
const cpuTimeWord = 35;
/** Counts each pause and each resumption of the watchdog, so it is odd during a pause. */
const pausesWord = 37;
/** Checkpoints taken at the start of a handler: one cache line for even steps, one for odd. */
const checkpointsWord = 48;
const checkpointWords = 16;
const headerBytes = 384;

/**
 * Old-generation heap limit of a node thread, in MiB. It reserves no memory. It is that of the inline executor, because
 * one node can hold most of a run's data, such as that of its Python processes.
 */
export const nodeHeapMbDefault = 512;

/** Progress value between windows. A positive value is the step of the running handler. */
export const idle = 0;
/** Progress value after the kernel has abandoned the thread. */
export const sealed = -1;
/** Progress value during an inspection. */
export const inspecting = -2;

/** Progress value while the output of a completed handler is being sent. */
export function reporting(step: number): number {
	return -16 - step;
}

/** Inverse of `reporting`; -1 for other progress values. */
export function reportedStep(progress: number): number {
	return progress <= -16 ? -16 - progress : -1;
}

/** Lifecycle of a thread. The thread itself sets `ready`; the supervisor sets the exit states. */
export const threadStates = { starting: 0, ready: 1, exited: 2, outOfMemory: 3, failed: 4 } as const;

export interface HandlerCheckpoint {
	readonly atUs: number;
	/** Counters before the handler ran, except `step`, which is the handler's own. */
	readonly sequences: NodeSequences;
}

export interface RingSizes {
	/** Powers of two. */
	readonly inboxBytes: number;
	readonly outboxBytes: number;
}

export class ThreadMemory {
	readonly memory: SharedArrayBuffer;
	readonly inbox: RingRegion;
	readonly outbox: RingRegion;
	readonly #words: Int32Array;

	constructor(memory: SharedArrayBuffer, sizes: RingSizes) {
		this.memory = memory;
		this.inbox = { memory, offsetBytes: headerBytes, dataBytes: sizes.inboxBytes };
		this.outbox = {
			memory,
			offsetBytes: headerBytes + ringFootprintBytes(sizes.inboxBytes),
			dataBytes: sizes.outboxBytes,
		};
		this.#words = new Int32Array(memory, 0, headerBytes / 4);
	}

	/** Allocates zeroed memory. The OS commits pages only when they are touched. */
	static create(sizes: RingSizes): ThreadMemory {
		return new ThreadMemory(
			new SharedArrayBuffer(headerBytes + ringFootprintBytes(sizes.inboxBytes) + ringFootprintBytes(sizes.outboxBytes)),
			sizes,
		);
	}

	get progress(): number {
		return Atomics.load(this.#words, progressWord);
	}

	/** Compare-and-exchange. Returns false if the other side changed the word first. */
	moveProgress(from: number, to: number): boolean {
		return Atomics.compareExchange(this.#words, progressWord, from, to) === from;
	}

	/** Node side: takes the running handler out of the watchdog's view. */
	pause(): void {
		Atomics.add(this.#words, pausesWord, 1);
	}

	resume(): void {
		Atomics.add(this.#words, pausesWord, 1);
	}

	get pauseMark(): number {
		return Atomics.load(this.#words, pausesWord);
	}

	get isPaused(): boolean {
		return (this.pauseMark & 1) === 1;
	}

	/** Number of requests that the node has not completed. */
	get pendingRequests(): number {
		return Atomics.load(this.#words, issuedWord) - Atomics.load(this.#words, completedWord);
	}

	/** Kernel side: announces a request in the inbox. */
	addRequest(): void {
		Atomics.add(this.#words, issuedWord, 1);
	}

	/** Node side: marks the oldest request as complete, after its response is in the outbox. */
	completeRequest(): void {
		Atomics.add(this.#words, completedWord, 1);
	}

	get state(): number {
		return Atomics.load(this.#words, stateWord);
	}

	set state(state: number) {
		Atomics.store(this.#words, stateWord, state);
	}

	/** True once the thread has been asked to exit. */
	get isExitRequested(): boolean {
		return Atomics.load(this.#words, exitRequestWord) !== 0;
	}

	requestExit(): void {
		Atomics.store(this.#words, exitRequestWord, 1);
	}

	/** Node side: call before `completeRequest`, which publishes the sample. */
	saveSample({ threadId, cpuUs }: ThreadSample): void {
		this.#words[threadIdWord] = threadId;
		this.#words[hasCpuTimeWord] = cpuUs === null ? 0 : 1;
		writeUs(this.#words, cpuTimeWord, cpuUs ?? 0);
	}

	readSample(): ThreadSample {
		const words = this.#words;
		const cpuUs = words[hasCpuTimeWord] === 0 ? null : readUs(words, cpuTimeWord);
		return { threadId: words[threadIdWord] as number, cpuUs };
	}

	/**
	 * Node side: saves what the kernel needs if the handler never returns. Call before setting the progress to `step`.
	 */
	saveCheckpoint(step: number, atUs: number, sequences: NodeSequences): void {
		const words = this.#words;
		const offset = checkpointsWord + (step & 1) * checkpointWords;
		writeUs(words, offset, atUs);
		writeUs(words, offset + 2, sequences.message);
		writeUs(words, offset + 4, sequences.timer);
		writeUs(words, offset + 6, sequences.span);
		writeUs(words, offset + 8, sequences.disk);
		writeUs(words, offset + 10, sequences.draw);
	}

	/** Kernel side: reads the checkpoint of the step at which progress stopped. */
	readCheckpoint(step: number): HandlerCheckpoint {
		const words = this.#words;
		const offset = checkpointsWord + (step & 1) * checkpointWords;
		return {
			atUs: readUs(words, offset),
			sequences: {
				message: readUs(words, offset + 2),
				timer: readUs(words, offset + 4),
				span: readUs(words, offset + 6),
				disk: readUs(words, offset + 8),
				draw: readUs(words, offset + 10),
				step,
			},
		};
	}
}
