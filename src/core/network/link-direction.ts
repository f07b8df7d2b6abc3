/**
 * One direction of a link: its current parameters and its state (transmit backlog, last arrival, messages held while clogged).
 * Independent of routes, partitions and the log. Runs on the kernel's thread.
 */
import type { LinkProperty } from "../../shared/command.ts";
import { assert } from "../../shared/errors.ts";
import type { JitterModel, LinkModel } from "../../shared/plan.ts";
import { createJitterSampler, type JitterSampler, type JitterSamplers } from "../distributions/samplers.ts";
import type { InFlightMessage } from "./flight.ts";

/** Per-message overhead on the wire: addresses, checksum, Lamport timestamp, trace context. */
export const headerBytes = 64;

const twoTo32 = 4_294_967_296;
const usPerSecond = 1_000_000;

/** A `cut` link carries nothing; a `clogged` link accepts messages and holds them until it is healed. */
export type LinkState = "live" | "cut" | "clogged";

export interface LinkEnds {
	readonly index: number;
	readonly link: number;
	readonly from: number;
	readonly to: number;
}

export class LinkDirection {
	/** link * 2, plus 1 if backward. */
	readonly index: number;
	readonly link: number;
	readonly from: number;
	readonly to: number;
	readonly fifo: boolean;
	readonly reorderUs: number;
	readonly queueBytes: number;

	/** Minimum latency. */
	floorUs: number;
	state: LinkState = "live";
	/** Probabilities scaled to 0 .. 2^32: the fault occurs if the random word is below the limit. */
	lossLimit = 0;
	duplicateLimit = 0;
	corruptLimit = 0;
	reorderLimit = 0;
	sampleJitterUs: JitterSampler;
	/** False if jitter, loss, duplication and reordering need no random draw, so that it can be skipped. */
	needsDraws = false;
	bitsPerSecond: number;
	/** Messages held while clogged, in release order. */
	held: InFlightMessage[] = [];
	cloggedSinceUs = 0;
	/** Properties overridden by commands since the last heal. */
	readonly changed = new Set<LinkProperty>();

	#hasConstantJitter: boolean;
	#lastArrivalUs = 0;
	/** Time at which the transmit backlog is empty: whole microseconds, plus a remainder in units of 1 / bitsPerSecond us. */
	#freeUs = 0;
	#freeRemainder = 0;

	constructor(ends: LinkEnds, physics: LinkModel, samplers: JitterSamplers) {
		assert(physics.floorUs >= 1 && Number.isSafeInteger(physics.floorUs), `a delay floor of ${physics.floorUs} us`);
		this.index = ends.index;
		this.link = ends.link;
		this.from = ends.from;
		this.to = ends.to;
		this.fifo = physics.fifo;
		this.reorderUs = physics.reorderUs;
		this.queueBytes = physics.queueBytes;
		this.floorUs = physics.floorUs;
		this.bitsPerSecond = physics.bitsPerSecond;
		this.sampleJitterUs = samplers.of(physics.jitter);
		this.#hasConstantJitter = physics.jitter.kind === "constant";
		this.lossLimit = physics.lossRatio * twoTo32;
		this.duplicateLimit = physics.duplicateRatio * twoTo32;
		this.corruptLimit = physics.corruptRatio * twoTo32;
		this.reorderLimit = physics.fifo ? 0 : physics.reorderRatio * twoTo32;
		this.#updateNeedsDraws();
	}

	/** A clogged link counts as usable for routing, because it accepts messages. */
	get carries(): boolean {
		return this.state !== "cut";
	}

	setRatio(property: "lossRatio" | "duplicateRatio" | "corruptRatio" | "reorderRatio", ratio: number): void {
		const limit = ratio * twoTo32;
		if (property === "lossRatio") this.lossLimit = limit;
		else if (property === "duplicateRatio") this.duplicateLimit = limit;
		else if (property === "corruptRatio") this.corruptLimit = limit;
		else this.reorderLimit = limit;
		this.#updateNeedsDraws();
	}

	setJitter(model: JitterModel): void {
		this.sampleJitterUs = createJitterSampler(model);
		this.#hasConstantJitter = model.kind === "constant";
		this.#updateNeedsDraws();
	}

	/** Affects only later messages; queued ones keep their departure times. */
	setBitsPerSecond(bitsPerSecond: number): void {
		if (this.#freeRemainder > 0) this.#freeUs++;
		this.#freeRemainder = 0;
		this.bitsPerSecond = bitsPerSecond;
	}

	/** Maximum extra delay of a reordered message. Defaults to the minimum latency. */
	get reorderSpanUs(): number {
		return this.reorderUs > 0 ? this.reorderUs : this.floorUs;
	}

	/**
	 * Queues a message for transmission. Fractions of a microsecond carry over, so no rounding error accumulates.
	 * @param bytes including the header
	 * @returns the time at which its last bit is sent (rounded up), or -1 if the queue is full
	 */
	serialise(bytes: number, atUs: number): number {
		const rate = this.bitsPerSecond;
		if (rate === 0) return atUs;
		const isIdle = this.#freeUs < atUs || (this.#freeUs === atUs && this.#freeRemainder === 0);
		if (isIdle) {
			this.#freeUs = atUs;
			this.#freeRemainder = 0;
		} else if (this.#backlogBytes(atUs) + bytes > this.queueBytes) return -1;
		const scaledDuration = bytes * 8 * usPerSecond; // in units of 1 / rate us; at most 2^43
		let wholeUs = Math.floor(scaledDuration / rate);
		if (wholeUs * rate > scaledDuration) wholeUs--;
		let remainder = this.#freeRemainder + (scaledDuration - wholeUs * rate);
		if (remainder >= rate) {
			remainder -= rate;
			wholeUs++;
		}
		this.#freeUs += wholeUs;
		this.#freeRemainder = remainder;
		return remainder > 0 ? this.#freeUs + 1 : this.#freeUs;
	}

	/**
	 * Enforces FIFO order: returns the earliest time at or after `arrivalUs` that is strictly later than every earlier arrival (at
	 * equal times the event key would decide). FIFO is suspended while a command has enabled reordering.
	 */
	enforceFifo(arrivalUs: number): number {
		if (arrivalUs > this.#lastArrivalUs) {
			this.#lastArrivalUs = arrivalUs;
			return arrivalUs;
		}
		return this.fifo && this.reorderLimit === 0 ? ++this.#lastArrivalUs : arrivalUs;
	}

	/** Records an arrival time that later messages on a FIFO direction must follow. */
	noteArrival(arrivesUs: number): void {
		if (arrivesUs > this.#lastArrivalUs) this.#lastArrivalUs = arrivesUs;
	}

	/** Empties the link. */
	clear(): void {
		this.held = [];
		this.#lastArrivalUs = 0;
		this.#freeUs = 0;
		this.#freeRemainder = 0;
	}

	/** Shifts the transmit backlog by the duration of a clog. The caller records released messages with `noteArrival`. */
	resumeAfterClog(pausedUs: number): void {
		if (this.#freeUs >= this.cloggedSinceUs) this.#freeUs += pausedUs;
	}

	/** Bytes queued and not yet sent, including the message being transmitted. */
	#backlogBytes(atUs: number): number {
		return ((this.#freeUs - atUs) * this.bitsPerSecond + this.#freeRemainder) / (8 * usPerSecond);
	}

	#updateNeedsDraws(): void {
		this.needsDraws = !this.#hasConstantJitter || this.lossLimit > 0 || this.duplicateLimit > 0 || this.reorderLimit > 0;
	}
}
