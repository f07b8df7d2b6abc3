/** Replays a recorded run on this thread, and compares its events with the recording. */
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../core/kernel.ts";
import { blockEvents } from "../../../core/log-sink.ts";
import { registry } from "../../../os/registry.ts";
import { recordLengthWord } from "../../../shared/events/event-record.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { sha256 } from "../../files/hash.ts";

/** An encoded event: its record begins at offset `start` of `words`. */
export interface RecordedEvent {
	readonly index: number;
	readonly words: Int32Array;
	readonly start: number;
}

/** The stored events and digests of a run. */
export interface RecordedLog {
	readonly eventCount: number;
	/**
	 * Events are hashed in blocks of `blockEvents`. This is the chained digest after each block, in hex; the last block
	 * may be partial.
	 */
	readonly digests: readonly string[];
	/** Stored events, in index order. */
	readonly events: Iterator<RecordedEvent>;
	/** Time of the last event. */
	readonly lastUs: number;
}

export interface RunToReplay {
	readonly plan: Plan;
	readonly seed: number;
	readonly commands: readonly RecordedCommand[];
	readonly recorded: RecordedLog;
}

function isSameEvent({ words, start }: RecordedEvent, otherWords: Int32Array, otherStart: number): boolean {
	const length = otherWords[otherStart + recordLengthWord] as number;
	for (let word = 0; word < length; word++) if (words[start + word] !== otherWords[otherStart + word]) return false;
	return true;
}

const toHex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

/** @returns the index of the first differing event (or of the start of its block), or null if the runs match */
export function findFirstDifference({ plan, seed, commands, recorded }: RunToReplay): number | null {
	const { eventCount, digests, lastUs, events: stored } = recorded;
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry), commands, sha256 });
	const { log } = kernel;
	let firstMismatchIndex: number | null = null;
	const compareDigest = (block: number, digest: string): void => {
		if (firstMismatchIndex === null && digests[block] !== digest) firstMismatchIndex = block * blockEvents;
	};
	let nextStored = stored.next();
	const fullBlockCount = Math.floor(eventCount / blockEvents);
	log.addSink({
		onBlock({ block, digest, complete }) {
			if (complete && block < fullBlockCount) compareDigest(block, toHex(digest));
		},
	});
	log.observe({
		onEvent(words, start, index) {
			if (nextStored.done !== true && nextStored.value.index === index) {
				if (!isSameEvent(nextStored.value, words, start)) firstMismatchIndex ??= index;
				nextStored = stored.next();
			}
			// The final partial block is compared at the last recorded event.
			if (index === eventCount - 1 && eventCount % blockEvents > 0) compareDigest(fullBlockCount, log.digest());
		},
	});
	try {
		kernel.advance({ untilUs: lastUs + 1 });
		if (log.eventCount < eventCount) firstMismatchIndex ??= Math.floor(log.eventCount / blockEvents) * blockEvents;
		return firstMismatchIndex;
	} finally {
		kernel.close();
	}
}
