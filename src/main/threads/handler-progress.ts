/**
 * Shared memory in which a thread publishes the handler that it is running, so that another thread can identify a hung
 * one. One writer, any number of readers. Never affects a run's result.
 */
import { readUs, writeUs } from "../../shared/events/event-record.ts";

/** Incremented at each handler start. It wraps through 0, so `insideWord` says whether a handler is running. */
const countWord = 0;
const insideWord = 1;
const nodeWord = 2;
const stepWord = 3;
const atWord = 4;
const incarnationWord = 6;
/** One cache line per thread. */
const slotWords = 16;

export interface RunningHandler {
	readonly node: number;
	readonly incarnation: number;
	readonly step: number;
	readonly atUs: number;
	/** Changes with each handler invocation. */
	readonly count: number;
}

export class HandlerProgress {
	readonly memory: SharedArrayBuffer;
	readonly #words: Int32Array;

	/** @param slot the thread's index */
	constructor(memory: SharedArrayBuffer = HandlerProgress.memoryFor(1), slot = 0) {
		this.memory = memory;
		this.#words = new Int32Array(memory, slot * slotWords * 4, slotWords);
	}

	static memoryFor(threadCount: number): SharedArrayBuffer {
		return new SharedArrayBuffer(threadCount * slotWords * 4);
	}

	enter(node: number, incarnation: number, step: number, atUs: number): void {
		const words = this.#words;
		words[nodeWord] = node;
		words[incarnationWord] = incarnation;
		words[stepWord] = step;
		writeUs(words, atWord, atUs);
		words[insideWord] = 1;
		// Published last, so a reader that sees a stable count also sees the fields above.
		Atomics.store(words, countWord, ((words[countWord] as number) + 1) | 0);
	}

	leave(): void {
		Atomics.store(this.#words, insideWord, 0);
	}

	/** A handler that is running on any thread that shares this memory, or null. */
	static readAny(memory: SharedArrayBuffer): RunningHandler | null {
		for (let slot = 0; slot * slotWords * 4 < memory.byteLength; slot++) {
			const handler = new HandlerProgress(memory, slot).read();
			if (handler !== null) return handler;
		}
		return null;
	}

	/** The running handler, or null. */
	read(): RunningHandler | null {
		const words = this.#words;
		const count = Atomics.load(words, countWord);
		if (Atomics.load(words, insideWord) === 0) return null;
		return {
			node: words[nodeWord] as number,
			incarnation: words[incarnationWord] as number,
			step: words[stepWord] as number,
			atUs: readUs(words, atWord),
			count,
		};
	}
}
