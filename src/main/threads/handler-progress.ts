/**
 * Shared memory in which a thread publishes the handler that it is running, so that another thread can identify a hung one. One
 * writer, any number of readers. Never affects a run's result.
 */
import { readUs, writeUs } from "../../shared/event-record.ts";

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

	static memoryFor(threads: number): SharedArrayBuffer {
		return new SharedArrayBuffer(threads * slotWords * 4);
	}

	enter(node: number, incarnation: number, step: number, atUs: number): void {
		const memory = this.#words;
		memory[nodeWord] = node;
		memory[incarnationWord] = incarnation;
		memory[stepWord] = step;
		writeUs(memory, atWord, atUs);
		memory[insideWord] = 1;
		// Published last, so a reader that sees a stable count also sees the fields above.
		Atomics.store(memory, countWord, ((memory[countWord] as number) + 1) | 0);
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
		const memory = this.#words;
		const count = Atomics.load(memory, countWord);
		if (Atomics.load(memory, insideWord) === 0) return null;
		return {
			node: memory[nodeWord] as number,
			incarnation: memory[incarnationWord] as number,
			step: memory[stepWord] as number,
			atUs: readUs(memory, atWord),
			count,
		};
	}
}
