/**
 * One direction of a link: its current parameters and its state (transmit backlog, last arrival, messages held while
 * clogged). Independent of routes, partitions and the log. Runs on the kernel's thread.
 */
import type { LinkProperty } from "../../shared/command/link-properties.ts";
import { assert } from "../../shared/errors.ts";
import type { JitterModel, LinkModel } from "../../shared/plan/plan.ts";
import { createJitterSampler, type JitterSampler, type JitterSamplers } from "../distributions/samplers.ts";
import type { InFlightMessage } from "./in-flight-message.ts";

/** Per-message overhead on the wire: addresses, checksum, Lamport timestamp, trace context. */
export const headerBytes = 64;

const twoTo32 = 4_294_967_296;
const usPerSecond = 1_000_000;

/** A `cut` link drops all messages; a `clogged` link accepts messages and holds them until it is healed. */
export type LinkState = "live" | "cut" | "clogged";

export interface LinkEndpoints {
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
	readonly isFifo: boolean;
	/** Maximum extra delay of a reordered message, as configured; see `reorderDelayUsMax`. */
	readonly reorderUs: number;
	/** Capacity of the transmit queue. */
	readonly queueBytes: number;

	/** Minimum latency. */
	floorUs: number;
	state: LinkState = "live";
	/** Probabilities scaled to 0 .. 2^32: the fault occurs if a random 32-bit word is below the threshold. */
	lossThreshold = 0;
	duplicateThreshold = 0;
	corruptThreshold = 0;
	reorderThreshold = 0;
	sampleJitterUs: JitterSampler;
	/**
	 * False if jitter is constant and loss, duplication and reordering are off, so that a message needs no random
	 * numbers.
	 */
	needsRandomDraw = false;
	/** 0 means unlimited. */
	bitsPerSecond: number;
	/** Messages that contain the digits of this number are dropped; 0 means none. */
	filter = 0;
	/** Messages held while clogged, in release order. */
	heldMessages: InFlightMessage[] = [];
	cloggedSinceUs = 0;
	/** Properties overridden by commands since the last heal. */
	readonly overriddenProperties = new Set<LinkProperty>();

	#hasConstantJitter: boolean;
	#lastArrivalUs = 0;
	/**
	 * Time at which the transmit backlog is empty: whole microseconds, plus a remainder in units of 1 / bitsPerSecond us.
	 */
	#backlogEndUs = 0;
	#backlogEndRemainder = 0;

	constructor(endpoints: LinkEndpoints, model: LinkModel, samplers: JitterSamplers) {
		assert(
			model.floorUs >= 1 && Number.isSafeInteger(model.floorUs),
			`the minimum latency is a positive integer, got ${model.floorUs} us`,
		);
		this.index = endpoints.index;
		this.link = endpoints.link;
		this.from = endpoints.from;
		this.to = endpoints.to;
		this.isFifo = model.fifo;
		this.reorderUs = model.reorderUs;
		this.queueBytes = model.queueBytes;
		this.floorUs = model.floorUs;
		this.bitsPerSecond = model.bitsPerSecond;
		this.sampleJitterUs = samplers.getOrCreate(model.jitter);
		this.#hasConstantJitter = model.jitter.kind === "constant";
		this.lossThreshold = model.lossRatio * twoTo32;
		this.duplicateThreshold = model.duplicateRatio * twoTo32;
		this.corruptThreshold = model.corruptRatio * twoTo32;
		this.reorderThreshold = model.fifo ? 0 : model.reorderRatio * twoTo32;
		this.#updateNeedsRandomDraw();
	}

	/** A clogged link counts as usable for routing, because it accepts messages. */
	get isRoutable(): boolean {
		return this.state !== "cut";
	}

	setRatio(property: "lossRatio" | "duplicateRatio" | "corruptRatio" | "reorderRatio", ratio: number): void {
		const threshold = ratio * twoTo32;
		if (property === "lossRatio") this.lossThreshold = threshold;
		else if (property === "duplicateRatio") this.duplicateThreshold = threshold;
		else if (property === "corruptRatio") this.corruptThreshold = threshold;
		else this.reorderThreshold = threshold;
		this.#updateNeedsRandomDraw();
	}

	setJitter(model: JitterModel): void {
		this.sampleJitterUs = createJitterSampler(model);
		this.#hasConstantJitter = model.kind === "constant";
		this.#updateNeedsRandomDraw();
	}

	/** Affects only later messages; queued ones keep their departure times. */
	setBitsPerSecond(bitsPerSecond: number): void {
		if (this.#backlogEndRemainder > 0) this.#backlogEndUs++;
		this.#backlogEndRemainder = 0;
		this.bitsPerSecond = bitsPerSecond;
	}

	/** Maximum extra delay of a reordered message. Defaults to the minimum latency. */
	get reorderDelayUsMax(): number {
		return this.reorderUs > 0 ? this.reorderUs : this.floorUs;
	}

	/**
	 * Queues a message for transmission. Fractions of a microsecond carry over, so no rounding error accumulates.
	 * @param bytes including the header
	 * @returns the time at which its last bit is sent (rounded up), or -1 if the queue is full
	 */
	enqueueForTransmission(bytes: number, atUs: number): number {
		const rate = this.bitsPerSecond;
		if (rate === 0) return atUs;
		const isIdle = this.#backlogEndUs < atUs || (this.#backlogEndUs === atUs && this.#backlogEndRemainder === 0);
		if (isIdle) {
			this.#backlogEndUs = atUs;
			this.#backlogEndRemainder = 0;
		} else if (this.#backlogBytes(atUs) + bytes > this.queueBytes) return -1;
		const scaledDuration = bytes * 8 * usPerSecond; // in units of 1 / rate us; at most 2^43
		let wholeUs = Math.floor(scaledDuration / rate);
		if (wholeUs * rate > scaledDuration) wholeUs--;
		let remainder = this.#backlogEndRemainder + (scaledDuration - wholeUs * rate);
		if (remainder >= rate) {
			remainder -= rate;
			wholeUs++;
		}
		this.#backlogEndUs += wholeUs;
		this.#backlogEndRemainder = remainder;
		return remainder > 0 ? this.#backlogEndUs + 1 : this.#backlogEndUs;
	}

	/**
	 * Returns the earliest time at or after `arrivalUs` that is strictly later than every earlier arrival, because equal
	 * times would be ordered by the tie-breaker. Returns `arrivalUs` unchanged if the link is not FIFO or a command has
	 * enabled reordering.
	 */
	enforceFifo(arrivalUs: number): number {
		if (arrivalUs > this.#lastArrivalUs) {
			this.#lastArrivalUs = arrivalUs;
			return arrivalUs;
		}
		return this.isFifo && this.reorderThreshold === 0 ? ++this.#lastArrivalUs : arrivalUs;
	}

	/** Records an arrival time that later messages on a FIFO direction must follow. */
	recordArrival(arrivalUs: number): void {
		if (arrivalUs > this.#lastArrivalUs) this.#lastArrivalUs = arrivalUs;
	}

	/** Empties the link. */
	clear(): void {
		this.heldMessages = [];
		this.#lastArrivalUs = 0;
		this.#backlogEndUs = 0;
		this.#backlogEndRemainder = 0;
	}

	/**
	 * Shifts the transmit backlog by the duration of a clog. The caller records released messages with `recordArrival`.
	 */
	resumeAfterClog(clogDurationUs: number): void {
		if (this.#backlogEndUs >= this.cloggedSinceUs) this.#backlogEndUs += clogDurationUs;
	}

	/** Bytes queued and not yet sent, including the message being transmitted. */
	#backlogBytes(atUs: number): number {
		return ((this.#backlogEndUs - atUs) * this.bitsPerSecond + this.#backlogEndRemainder) / (8 * usPerSecond);
	}

	#updateNeedsRandomDraw(): void {
		this.needsRandomDraw =
			!this.#hasConstantJitter || this.lossThreshold > 0 || this.duplicateThreshold > 0 || this.reorderThreshold > 0;
	}
}
