/**
 * Re-executes a recorded run and compares the digest chain block by block. Does no file access: it takes the recorded
 * chain values and returns the records of the first differing block, so that the caller can find the exact event.
 *
 * Runs in slices of a given number of windows, on the executor's thread.
 */
import { assert } from "../shared/errors.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { CheckVerdict } from "./checks/check-fold.ts";
import { CheckSet } from "./checks/check-set.ts";
import { type Sha256, toHex } from "./digest.ts";
import type { Executor } from "./executor.ts";
import { Kernel, type RecordedCommand } from "./kernel.ts";
import { blockEvents, type EventObserver, type LogBlock, type LogSink } from "./log-sink.ts";
import type { ServiceRegistry } from "./node-api.ts";
import { PlaybackExecutor, type PlaybackRecording } from "./playback-executor.ts";

export const digestBytes = 32;

/** The data from a session file that verification needs. */
export interface RecordedRun {
	readonly plan: Plan;
	readonly seed: number;
	/** Commands from outside the lab's scenario. */
	readonly commands: readonly RecordedCommand[];
	readonly eventCount: number;
	/** Simulation time reached; for an unfinished run, the time of its last event. */
	readonly untilUs: number;
	readonly finished: boolean;
	/** One 32-byte chain value per block; the last block may be partial. */
	readonly digests: Uint8Array;
	/** Nodes to play back instead of re-executing, because their services have changed. */
	readonly played?: PlaybackRecording | undefined;
}

/** The first block in which the re-execution differs. */
export interface BlockDifference {
	readonly firstIndex: number;
	/** Number of recorded events in the block. */
	readonly eventCount: number;
	/** The re-execution's concatenated records from `firstIndex` on. */
	readonly words: Int32Array;
}

export type Verification =
	| {
			readonly kind: "same";
			readonly events: number;
			readonly digest: string;
			readonly verdicts: readonly CheckVerdict[];
	  }
	| ({ readonly kind: "differs" } & BlockDifference)
	/** The re-execution produced fewer events than were recorded, or more than a finished run has. */
	| {
			readonly kind: "otherLength";
			readonly recordedEvents: number;
			readonly repeatedEvents: number;
			readonly lastUs: number;
	  };

export class Verifier implements LogSink, EventObserver {
	readonly #recorded: RecordedRun;
	readonly #kernel: Kernel;
	readonly #checks: CheckSet;
	/** Number of complete blocks in the recording. */
	readonly #fullBlockCount: number;
	#isOpenBlockDifferent = false;
	#difference: BlockDifference | null = null;
	#result: Verification | null = null;

	/** @param services supplies the invariants for `holds` checks */
	constructor(recorded: RecordedRun, executor: Executor, services: ServiceRegistry = new Map(), sha256?: Sha256) {
		const { plan, seed, commands, eventCount, digests, played } = recorded;
		assert(
			digests.length === Math.ceil(eventCount / blockEvents) * digestBytes,
			"the recording has one chain value per block",
		);
		this.#recorded = recorded;
		this.#fullBlockCount = Math.floor(eventCount / blockEvents);
		this.#kernel = new Kernel({
			plan,
			seed,
			executor: played === undefined ? executor : new PlaybackExecutor(executor, played),
			commands,
			sha256,
		});
		this.#checks = new CheckSet(plan, services);
		this.#kernel.log.addSink(this);
		this.#kernel.log.observe(this);
		this.#kernel.log.observe(this.#checks);
	}

	/** Number of events re-executed so far. */
	get replayedEventCount(): number {
		return this.#kernel.log.eventCount;
	}

	/** Runs up to `windowsMax` windows. Returns the result, or null if verification is not finished. */
	advance(windowsMax: number): Verification | null {
		if (this.#result !== null) return this.#result;
		const { eventCount, finished, untilUs } = this.#recorded;
		if (eventCount === 0 && !finished) return this.#finish();
		// An unfinished run has events at `untilUs` itself, so include that time.
		const outcome = this.#kernel.advance({ untilUs: finished ? untilUs : untilUs + 1, windowsMax });
		const isOver =
			outcome === "until" ||
			this.#difference !== null ||
			(!finished && this.replayedEventCount >= eventCount) ||
			this.replayedEventCount > eventCount;
		return isOver ? this.#finish() : null;
	}

	onBlock(block: LogBlock): void {
		if (this.#difference !== null) return;
		if (this.#isOpenBlockDifferent) this.#recordDifference(block);
		else if (
			block.complete &&
			block.block < this.#fullBlockCount &&
			!this.#hasRecordedDigest(block.block, block.digest)
		)
			this.#recordDifference(block);
	}

	/** Compares a partial last block exactly at the last recorded event. */
	onEvent(_words: Int32Array, _start: number, index: number): void {
		const { eventCount } = this.#recorded;
		if (index < eventCount - 1 || this.#difference !== null) return;
		this.#kernel.requestStop();
		if (index !== eventCount - 1 || eventCount === this.#fullBlockCount * blockEvents) return;
		if (this.#kernel.log.digest() === toHex(this.#recordedDigest(this.#fullBlockCount))) return;
		this.#isOpenBlockDifferent = true;
		this.#kernel.flush();
	}

	#hasRecordedDigest(block: number, digest: Uint8Array): boolean {
		return toHex(digest) === toHex(this.#recordedDigest(block));
	}

	#recordedDigest(block: number): Uint8Array {
		return this.#recorded.digests.subarray(block * digestBytes, (block + 1) * digestBytes);
	}

	#recordDifference({ block, words, wordCount }: LogBlock): void {
		const firstIndex = block * blockEvents;
		const eventCount = Math.min(blockEvents, this.#recorded.eventCount - firstIndex);
		this.#difference = { firstIndex, eventCount, words: words.slice(0, wordCount) };
		this.#kernel.requestStop();
	}

	#finish(): Verification {
		const { eventCount, untilUs } = this.#recorded;
		const { log } = this.#kernel;
		if (this.#difference !== null) this.#result = { kind: "differs", ...this.#difference };
		else if (
			this.replayedEventCount !== eventCount &&
			(this.#recorded.finished || this.replayedEventCount < eventCount)
		) {
			this.#result = {
				kind: "otherLength",
				recordedEvents: eventCount,
				repeatedEvents: this.replayedEventCount,
				lastUs: log.lastUs,
			};
		} else {
			this.#result = {
				kind: "same",
				events: eventCount,
				digest: eventCount === 0 ? log.digest() : toHex(this.#lastDigest()),
				verdicts: this.#checks.verdicts(untilUs),
			};
		}
		return this.#result;
	}

	#lastDigest(): Uint8Array {
		const { digests } = this.#recorded;
		return digests.subarray(digests.length - digestBytes);
	}
}
