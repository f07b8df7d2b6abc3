/**
 * Models a message crossing one link: queueing, latency, loss, duplication, corruption and clogs (a clogged link holds
 * its messages until it is healed). Independent of routes, partitions and node status. Runs on the kernel's thread.
 *
 * Moving messages are in one of two heaps: `deliveries` (arrivals at the receiver) and `internalEvents` (arrivals at a
 * switch, and drops for corruption or a down receiver). Only `internalEvents` writes to the log, at each event's own
 * time, so the log stays ordered although deliveries are dequeued a time window ahead. "Key order" is the order of
 * `compareByArrival`.
 */
import { lengthOf } from "../../shared/encoding/byte-range.ts";
import type { DropReason } from "../../shared/events/event-schema.ts";
import { type Philox, purposes } from "../random.ts";
import { InFlightHeap } from "./in-flight-heap.ts";
import { cloneMessage, compareByArrival, type InFlightMessage, type ReceiverDrop } from "./in-flight-message.ts";
import { headerBytes, type LinkDirection } from "./link-direction.ts";
import { matchesFilter } from "./link-filter.ts";
import type { NetworkLog } from "./network-log.ts";

const twoTo32 = 4_294_967_296;
/** Copy numbers use one bit per hop and have 31 bits, so messages are not duplicated after this many hops. */
const duplicatingHopsMax = 30;
/** Bounds the memory used by a direction that stays clogged. */
export const heldMessagesMax = 65_536;

type MessagePredicate = (message: InFlightMessage) => boolean;

export interface TransitDependencies {
	readonly directions: readonly LinkDirection[];
	readonly philox: Philox;
	readonly exploreRaces: boolean;
	readonly log: NetworkLog;
}

export class Transit {
	readonly deliveries = new InFlightHeap();
	readonly internalEvents = new InFlightHeap();
	readonly #directions: readonly LinkDirection[];
	readonly #philox: Philox;
	readonly #exploreRaces: boolean;
	readonly #log: NetworkLog;

	constructor({ directions, philox, exploreRaces, log }: TransitDependencies) {
		this.#directions = directions;
		this.#philox = philox;
		this.#exploreRaces = exploreRaces;
		this.#log = log;
	}

	/** With `exploreRaces`, assigns a random order among messages that arrive at the same time. */
	assignTieBreaker(message: InFlightMessage): void {
		if (!this.#exploreRaces) return;
		this.#philox.draw(purposes.tie, message.from, message.sequence, message.copy);
		message.tieBreaker = this.#philox.w0;
	}

	enterLink(message: InFlightMessage, direction: LinkDirection, atUs: number): void {
		message.directionIndex = direction.index;
		message.nextVertex = direction.to;
		message.enteredUs = atUs;
		if (direction.state === "clogged") this.#hold(message, direction, atUs);
		else this.#crossLink(message, direction, atUs, 0);
	}

	/** Schedules the drop of a message that has arrived. */
	scheduleReceiverDrop(message: InFlightMessage, reason: ReceiverDrop): void {
		message.pendingDrop = reason;
		message.directionIndex = -1;
		this.internalEvents.push(message);
	}

	/** Up to `limit` messages: moving ones in key order, then held ones by link and release order. */
	listMessages(limit = Number.POSITIVE_INFINITY): InFlightMessage[] {
		const moving = selectEarliest(
			this.deliveries.toArray().concat(this.internalEvents.toArray().filter(isOnLink)),
			limit,
		).sort(compareByArrival);
		return moving.concat(...this.#directions.map((direction) => direction.heldMessages)).slice(0, limit);
	}

	/** Number of messages on links. */
	get messageCount(): number {
		const moving = this.deliveries.size + this.internalEvents.toArray().filter(isOnLink).length;
		return this.#directions.reduce((sum, { heldMessages }) => sum + heldMessages.length, moving);
	}

	/** Removes the matching messages and logs their drop. */
	drop(matches: MessagePredicate, atUs: number, reason: DropReason): void {
		let dropped = this.#extractMoving(matches);
		for (const direction of this.#directions) {
			if (!direction.heldMessages.some(matches)) continue;
			dropped = dropped.concat(direction.heldMessages.filter(matches));
			direction.heldMessages = direction.heldMessages.filter((message) => !matches(message));
		}
		for (const message of dropped) this.#log.messageDropped(atUs, message, message.directionIndex >> 1, reason);
	}

	/** Applies a `delay` command. Later messages may overtake the delayed one, even on a FIFO link. */
	delay(matches: MessagePredicate, byUs: number): void {
		for (const direction of this.#directions)
			for (const message of direction.heldMessages) if (matches(message)) message.extraDelayUs += byUs;
		for (const message of this.#extractMoving(matches)) {
			message.atUs += byUs;
			this.#scheduleArrival(message);
		}
	}

	/** Holds the messages on a direction; each retains its remaining travel time. */
	clog(direction: LinkDirection, atUs: number): void {
		direction.state = "clogged";
		direction.cloggedSinceUs = atUs;
		for (const message of this.#extractMoving((candidate) => candidate.directionIndex === direction.index)) {
			message.remainingUs = message.atUs - atUs;
			this.#hold(message, direction, atUs);
		}
	}

	/**
	 * Releases held messages in order. Those that were moving finish their remaining travel time; those that entered
	 * later travel as if sent now. Arrivals are strictly increasing and strictly after the heal, so the next window sees
	 * them all.
	 */
	release(direction: LinkDirection, atUs: number): void {
		const held = direction.heldMessages;
		direction.heldMessages = [];
		direction.state = "live";
		direction.resumeAfterClog(atUs - direction.cloggedSinceUs);
		let lastUs = atUs;
		for (const message of held) {
			if (message.remainingUs < 0) {
				lastUs = Math.max(lastUs, this.#crossLink(message, direction, atUs, lastUs + 1));
				continue;
			}
			lastUs = Math.max(atUs + message.remainingUs + message.extraDelayUs, lastUs + 1);
			message.atUs = lastUs;
			message.remainingUs = -1;
			message.extraDelayUs = 0;
			this.#scheduleArrival(message);
		}
		direction.recordArrival(lastUs);
	}

	/**
	 * Decides a message's delay and faults on one link. Uses one Philox draw per message, copy and direction, plus a
	 * second for duplication, reordering and corruption. A randomly dropped message still consumes bandwidth; a duplicate
	 * does not.
	 * @param notBeforeUs earliest allowed arrival
	 * @returns the arrival time, or -1 if the message was dropped
	 */
	#crossLink(message: InFlightMessage, direction: LinkDirection, atUs: number, notBeforeUs: number): number {
		if (direction.filter !== 0 && matchesFilter(message.body, direction.filter))
			return this.#logDrop(message, direction, atUs, "command");
		const departsUs = direction.enqueueForTransmission(lengthOf(message.body) + headerBytes, atUs);
		if (departsUs < 0) return this.#logDrop(message, direction, atUs, "queueFull");
		const philox = this.#philox;
		let jitterUs: number;
		let isDuplicated = false;
		let isReordered = false;
		if (direction.needsRandomDraw) {
			philox.draw(purposes.link | (direction.index << 8), message.from, message.sequence, message.copy);
			if (philox.w0 < direction.lossThreshold) return this.#logDrop(message, direction, atUs, "loss");
			isDuplicated = philox.w1 < direction.duplicateThreshold && message.hopCount < duplicatingHopsMax;
			jitterUs = direction.sampleJitterUs(philox.w2);
			isReordered = philox.w3 < direction.reorderThreshold;
		} else jitterUs = direction.sampleJitterUs(0);
		let duplicate: InFlightMessage | null = null;
		if (isDuplicated || isReordered || direction.corruptThreshold > 0) {
			philox.draw(purposes.jitter | (direction.index << 8), message.from, message.sequence, message.copy);
			if (philox.w0 < direction.corruptThreshold) message.pendingDrop = "corruption";
			if (isReordered) jitterUs += 1 + Math.floor((philox.w2 / twoTo32) * direction.reorderDelayUsMax);
			if (isDuplicated) {
				duplicate = createDuplicate(message);
				duplicate.atUs = departsUs + direction.floorUs + direction.sampleJitterUs(philox.w1);
				if (philox.w3 < direction.corruptThreshold) duplicate.pendingDrop = "corruption";
			}
		}
		const arrivesUs = departsUs + direction.floorUs + jitterUs + message.extraDelayUs;
		message.extraDelayUs = 0;
		message.atUs = direction.enforceFifo(Math.max(arrivesUs, notBeforeUs));
		this.#scheduleArrival(message);
		if (duplicate !== null) {
			duplicate.atUs = direction.enforceFifo(Math.max(duplicate.atUs, notBeforeUs));
			this.assignTieBreaker(duplicate);
			this.#log.messageDuplicated(atUs, duplicate, direction.link);
			this.#scheduleArrival(duplicate);
		}
		return message.atUs;
	}

	#scheduleArrival(message: InFlightMessage): void {
		if (message.nextVertex === message.to && message.pendingDrop === "none") this.deliveries.push(message);
		else this.internalEvents.push(message);
	}

	#hold(message: InFlightMessage, direction: LinkDirection, atUs: number): void {
		if (direction.heldMessages.length >= heldMessagesMax) {
			this.#logDrop(message, direction, atUs, "queueFull");
			return;
		}
		message.atUs = Number.POSITIVE_INFINITY;
		direction.heldMessages.push(message);
		this.#log.messageHeld(atUs, message, direction.link);
	}

	/** Returns -1, the value that `#crossLink` returns for a dropped message. */
	#logDrop(message: InFlightMessage, direction: LinkDirection, atUs: number, reason: DropReason): -1 {
		this.#log.messageDropped(atUs, message, direction.link, reason);
		return -1;
	}

	/** Removes the matching messages from both heaps and returns them in key order. */
	#extractMoving(matches: MessagePredicate): InFlightMessage[] {
		const events = this.internalEvents.extract((message) => isOnLink(message) && matches(message));
		return this.deliveries.extract(matches).concat(events).sort(compareByArrival);
	}
}

/** Selects the `limit` earliest messages without a full key sort; returns more if several tie at the cut-off time. */
function selectEarliest(messages: InFlightMessage[], limit: number): InFlightMessage[] {
	if (messages.length <= limit) return messages;
	const lastUs = Float64Array.from(messages, ({ atUs }) => atUs).sort()[limit - 1] as number;
	return messages.filter(({ atUs }) => atUs <= lastUs);
}

/** False for a message that has arrived and only awaits its `nodeDown` event. */
function isOnLink(message: InFlightMessage): boolean {
	return message.directionIndex >= 0;
}

function createDuplicate(message: InFlightMessage): InFlightMessage {
	const duplicate = cloneMessage(message, message.copy + (1 << message.hopCount));
	duplicate.directionIndex = message.directionIndex;
	duplicate.nextVertex = message.nextVertex;
	duplicate.enteredUs = message.enteredUs;
	return duplicate;
}
