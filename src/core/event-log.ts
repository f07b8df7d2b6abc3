/**
 * The append-only event log of a run. The kernel appends; observers see each event and sinks receive whole blocks. Only
 * the open block is retained, so memory does not grow with the length of the run.
 */

import { fullRange } from "../shared/encoding/byte-range.ts";
import { assert, fail } from "../shared/errors.ts";
import { type KindLayout, RecordBuffer, readUs, recordAtWord, recordKindWord } from "../shared/events/event-record.ts";
import { eventKindById } from "../shared/events/event-schema.ts";
import { DigestChain, type Sha256, toHex } from "./digest.ts";
import { blockEvents, type EventObserver, type LogSink } from "./log-sink.ts";

const blockWordsInitial = 16_384;

/**
 * Increment whenever the same plan, seed, commands and services give different events, or the same events give
 * different check results.
 */
export const engineVersion = 3;

/**
 * Identifies the run in its digest. "engine 1 events 3" is frozen regardless of the real versions, so that identical
 * events keep their digest. Session headers record the real versions.
 */
export function digestHeader(options: {
	readonly labId: string;
	readonly labVersion: number;
	readonly seed: number;
}): string {
	return `quorate engine 1 events 3 lab ${options.labId} ${options.labVersion} seed ${options.seed}`;
}

/** Indexes observers by event kind id. */
function indexByKind(observers: readonly EventObserver[]): readonly (readonly EventObserver[])[] {
	return eventKindById.map((_, id) => observers.filter(({ kindIds }) => kindIds === undefined || kindIds.has(id)));
}

export class EventLog {
	readonly #chain: DigestChain;
	readonly #openBlock = new RecordBuffer(blockWordsInitial);
	readonly #scratch = new RecordBuffer(64);
	readonly #observers: EventObserver[] = [];
	#observersByKind = indexByKind([]);
	readonly #sinks: LogSink[] = [];
	#blockIndex = 0;
	#lastUs = 0;

	constructor(header: string, sha256?: Sha256) {
		this.#chain = new DigestChain(header, sha256);
	}

	/** Registers an observer for subsequent events. Returns a function that unregisters it. */
	observe(observer: EventObserver): () => void {
		this.#observers.push(observer);
		this.#observersByKind = indexByKind(this.#observers);
		return () => {
			this.#observers.splice(this.#observers.indexOf(observer), 1);
			this.#observersByKind = indexByKind(this.#observers);
		};
	}

	addSink(sink: LogSink): void {
		assert(this.#chain.eventCount === 0, "a sink is added before the first event");
		this.#sinks.push(sink);
	}

	get eventCount(): number {
		return this.#chain.eventCount;
	}

	/** Simulation time of the latest event. */
	get lastUs(): number {
		return this.#lastUs;
	}

	digest(): string {
		return toHex(this.#chain.value());
	}

	/** Appends an encoded record and returns its log index. */
	append(words: Int32Array, start: number, length: number): number {
		const index = this.#chain.eventCount;
		const atUs = readUs(words, start + recordAtWord);
		if (atUs < this.#lastUs) fail(`the log goes back in time, from ${this.#lastUs} to ${atUs} us`);
		this.#lastUs = atUs;
		if (this.#sinks.length > 0) this.#openBlock.append(words, start, length);
		const isBlockFull = this.#chain.add(words, start, length);
		for (const observer of this.#observersByKind[words[start + recordKindWord] as number] as readonly EventObserver[])
			observer.onEvent(words, start, index);
		if (isBlockFull) this.#closeBlock();
		return index;
	}

	/**
	 * Encodes and appends an event that originates in the kernel.
	 * @param fill writes the fields at the layout's offsets from `start`
	 */
	write(
		layout: KindLayout,
		header: { readonly atUs: number; readonly node: number },
		body: Uint8Array | undefined,
		fill: (words: Int32Array, start: number) => void,
	): number {
		this.#scratch.clear();
		const start = this.#scratch.begin(
			layout,
			header.atUs,
			header.node,
			0,
			body === undefined ? undefined : fullRange(body),
		);
		fill(this.#scratch.words, start);
		return this.append(this.#scratch.words, start, this.#scratch.length);
	}

	/** Sends the partial open block to the sinks. */
	flush(): void {
		if (this.#chain.openBlockEventCount > 0) this.#emitBlock(this.#chain.value(), false);
	}

	#closeBlock(): void {
		const digest = this.#chain.closeBlock();
		this.#emitBlock(digest, true);
		this.#openBlock.clear();
		this.#blockIndex++;
	}

	#emitBlock(digest: Uint8Array, complete: boolean): void {
		const eventCount = this.#chain.eventCount - this.#blockIndex * blockEvents;
		for (const sink of this.#sinks) {
			sink.onBlock({
				block: this.#blockIndex,
				eventCount,
				words: this.#openBlock.words,
				wordCount: this.#openBlock.length,
				digest,
				complete,
				untilUs: this.#lastUs,
			});
		}
	}
}
