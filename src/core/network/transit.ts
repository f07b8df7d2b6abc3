/**
 * Models a message crossing one link: queueing, latency, loss, duplication, corruption and clogs. Independent of routes, partitions
 * and node status. Runs on the kernel's thread.
 *
 * Moving messages are in one of two heaps: `deliveries` (arrivals at the receiver) and `events` (arrivals at a switch, and drops for
 * corruption or a down receiver). Only `events` writes to the log, at each event's own time, so the log stays ordered although
 * deliveries are handed out a window ahead.
 */
import { lengthOf } from "../../shared/byte-range.ts";
import type { DropReason } from "../../shared/event-schema.ts";
import { type Philox, purposes } from "../random.ts";
import { compareFlights, copyFlight, type InFlightMessage } from "./flight.ts";
import { InFlightHeap } from "./flight-heap.ts";
import { headerBytes, type LinkDirection } from "./link-direction.ts";
import type { NetworkLog } from "./network-log.ts";

const twoTo32 = 4_294_967_296;
/** Copy numbers use one bit per hop and have 31 bits, so messages are not duplicated after this many hops. */
const duplicatingHopsMax = 30;
/** Bounds the memory used by a direction that stays clogged. */
export const heldMessagesMax = 65_536;

type MessagePredicate = (flight: InFlightMessage) => boolean;

export interface TransitDependencies {
	readonly directions: readonly LinkDirection[];
	readonly philox: Philox;
	readonly exploreRaces: boolean;
	readonly log: NetworkLog;
}

export class Transit {
	readonly deliveries = new InFlightHeap();
	readonly events = new InFlightHeap();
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
	breakTie(flight: InFlightMessage): void {
		if (!this.#exploreRaces) return;
		this.#philox.draw(purposes.tie, flight.from, flight.sequence, flight.copy);
		flight.tie = this.#philox.w0;
	}

	enter(flight: InFlightMessage, direction: LinkDirection, atUs: number): void {
		flight.direction = direction.index;
		flight.vertex = direction.to;
		flight.enteredUs = atUs;
		if (direction.state === "clogged") this.#hold(flight, direction, atUs);
		else this.#cross(flight, direction, atUs, 0);
	}

	/** Schedules a `nodeDown` drop for a message whose receiver is down. */
	bounce(flight: InFlightMessage): void {
		flight.fate = "nodeDown";
		flight.direction = -1;
		this.events.push(flight);
	}

	/** Up to `limit` messages: moving ones in key order, then held ones by link and release order. */
	flights(limit = Number.POSITIVE_INFINITY): InFlightMessage[] {
		const moving = selectEarliest(this.deliveries.flights().concat(this.events.flights().filter(isOnLink)), limit).sort(compareFlights);
		return moving.concat(...this.#directions.map((direction) => direction.held)).slice(0, limit);
	}

	/** Number of messages on links. */
	get count(): number {
		const moving = this.deliveries.size + this.events.flights().filter(isOnLink).length;
		return this.#directions.reduce((sum, { held }) => sum + held.length, moving);
	}

	/** Removes the matching messages and logs their drop. */
	drop(matches: MessagePredicate, atUs: number, reason: DropReason): void {
		let dropped = this.#extractMoving(matches);
		for (const direction of this.#directions) {
			if (!direction.held.some(matches)) continue;
			dropped = dropped.concat(direction.held.filter(matches));
			direction.held = direction.held.filter((flight) => !matches(flight));
		}
		for (const flight of dropped) this.#log.messageDropped(atUs, flight, flight.direction >> 1, reason);
	}

	/** Applies a `delay` command. Later messages may overtake the delayed one, even on a FIFO link. */
	delay(matches: MessagePredicate, byUs: number): void {
		for (const direction of this.#directions) for (const flight of direction.held) if (matches(flight)) flight.extraUs += byUs;
		for (const flight of this.#extractMoving(matches)) {
			flight.atUs += byUs;
			this.#scheduleArrival(flight);
		}
	}

	/** Holds the messages on a direction; each retains its remaining travel time. */
	clog(direction: LinkDirection, atUs: number): void {
		direction.state = "clogged";
		direction.cloggedSinceUs = atUs;
		for (const flight of this.#extractMoving((candidate) => candidate.direction === direction.index)) {
			flight.remainingUs = flight.atUs - atUs;
			this.#hold(flight, direction, atUs);
		}
	}

	/**
	 * Releases held messages in order. Those that were moving finish their remaining travel time; those that entered later travel as
	 * if sent now. Arrivals are strictly increasing and strictly after the heal, so the next window sees them all.
	 */
	release(direction: LinkDirection, atUs: number): void {
		const held = direction.held;
		direction.held = [];
		direction.state = "live";
		direction.resumeAfterClog(atUs - direction.cloggedSinceUs);
		let lastUs = atUs;
		for (const flight of held) {
			if (flight.remainingUs < 0) {
				lastUs = Math.max(lastUs, this.#cross(flight, direction, atUs, lastUs + 1));
				continue;
			}
			lastUs = Math.max(atUs + flight.remainingUs + flight.extraUs, lastUs + 1);
			flight.atUs = lastUs;
			flight.remainingUs = -1;
			flight.extraUs = 0;
			this.#scheduleArrival(flight);
		}
		direction.noteArrival(lastUs);
	}

	/**
	 * Decides a message's delay and faults on one link. Uses one Philox draw per message, copy and direction, plus a second for
	 * duplication, reordering and corruption. A lost message still consumes bandwidth; a duplicate does not.
	 * @param notBeforeUs earliest allowed arrival
	 * @returns the arrival time, or -1 if the message was lost
	 */
	#cross(flight: InFlightMessage, direction: LinkDirection, atUs: number, notBeforeUs: number): number {
		const departsUs = direction.serialise(lengthOf(flight.body) + headerBytes, atUs);
		if (departsUs < 0) return this.#lose(flight, direction, atUs, "queueFull");
		const philox = this.#philox;
		let jitterUs: number;
		let isDuplicated = false;
		let isReordered = false;
		if (direction.needsDraws) {
			philox.draw(purposes.link | (direction.index << 8), flight.from, flight.sequence, flight.copy);
			if (philox.w0 < direction.lossLimit) return this.#lose(flight, direction, atUs, "loss");
			isDuplicated = philox.w1 < direction.duplicateLimit && flight.hops < duplicatingHopsMax;
			jitterUs = direction.sampleJitterUs(philox.w2);
			isReordered = philox.w3 < direction.reorderLimit;
		} else jitterUs = direction.sampleJitterUs(0);
		let duplicate: InFlightMessage | null = null;
		if (isDuplicated || isReordered || direction.corruptLimit > 0) {
			philox.draw(purposes.jitter | (direction.index << 8), flight.from, flight.sequence, flight.copy);
			if (philox.w0 < direction.corruptLimit) flight.fate = "corruption";
			if (isReordered) jitterUs += 1 + Math.floor((philox.w2 / twoTo32) * direction.reorderSpanUs);
			if (isDuplicated) {
				duplicate = createDuplicate(flight);
				duplicate.atUs = departsUs + direction.floorUs + direction.sampleJitterUs(philox.w1);
				if (philox.w3 < direction.corruptLimit) duplicate.fate = "corruption";
			}
		}
		const arrivesUs = departsUs + direction.floorUs + jitterUs + flight.extraUs;
		flight.extraUs = 0;
		flight.atUs = direction.enforceFifo(arrivesUs > notBeforeUs ? arrivesUs : notBeforeUs);
		this.#scheduleArrival(flight);
		if (duplicate !== null) {
			duplicate.atUs = direction.enforceFifo(Math.max(duplicate.atUs, notBeforeUs));
			this.breakTie(duplicate);
			this.#log.messageDuplicated(atUs, duplicate, direction.link);
			this.#scheduleArrival(duplicate);
		}
		return flight.atUs;
	}

	#scheduleArrival(flight: InFlightMessage): void {
		if (flight.vertex === flight.to && flight.fate === "none") this.deliveries.push(flight);
		else this.events.push(flight);
	}

	#hold(flight: InFlightMessage, direction: LinkDirection, atUs: number): void {
		if (direction.held.length >= heldMessagesMax) {
			this.#lose(flight, direction, atUs, "queueFull");
			return;
		}
		flight.atUs = Number.POSITIVE_INFINITY;
		direction.held.push(flight);
		this.#log.messageHeld(atUs, flight, direction.link);
	}

	#lose(flight: InFlightMessage, direction: LinkDirection, atUs: number, reason: DropReason): -1 {
		this.#log.messageDropped(atUs, flight, direction.link, reason);
		return -1;
	}

	/** Removes the matching messages from both heaps and returns them in key order. */
	#extractMoving(matches: MessagePredicate): InFlightMessage[] {
		const events = this.events.extract((flight) => isOnLink(flight) && matches(flight));
		return this.deliveries.extract(matches).concat(events).sort(compareFlights);
	}
}

/** Selects the `limit` earliest messages without a full key sort; returns more if several tie at the cut-off time. */
function selectEarliest(flights: InFlightMessage[], limit: number): InFlightMessage[] {
	if (flights.length <= limit) return flights;
	const lastUs = Float64Array.from(flights, ({ atUs }) => atUs).sort()[limit - 1] as number;
	return flights.filter(({ atUs }) => atUs <= lastUs);
}

/** False for a message that has arrived and only awaits its `nodeDown` event. */
function isOnLink(flight: InFlightMessage): boolean {
	return flight.direction >= 0;
}

function createDuplicate(flight: InFlightMessage): InFlightMessage {
	const duplicate = copyFlight(flight, flight.copy + (1 << flight.hops));
	duplicate.direction = flight.direction;
	duplicate.vertex = flight.vertex;
	duplicate.enteredUs = flight.enteredUs;
	return duplicate;
}
