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
const wordCount = 7;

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
	#wasInside = 0;

	constructor(memory: SharedArrayBuffer = new SharedArrayBuffer(wordCount * Int32Array.BYTES_PER_ELEMENT)) {
		this.memory = memory;
		this.#words = new Int32Array(memory);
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

	/** Hides the running handler, if there is one. */
	pause(): void {
		this.#wasInside = Atomics.exchange(this.#words, insideWord, 0);
	}

	/** To a reader, the handler has just started. */
	resume(): void {
		Atomics.add(this.#words, countWord, 1);
		Atomics.store(this.#words, insideWord, this.#wasInside);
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
