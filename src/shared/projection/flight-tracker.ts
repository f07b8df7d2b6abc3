/**
 * Reconstructs from the log which link each message in transit is crossing, as a live run reports it. The log names
 * every link except the first, which follows from the routes at the time of sending. Pure.
 */
import { kindId, offsetsOf, readUs, recordAtWord, recordKindWord, recordNodeWord } from "../events/event-record.ts";
import { type DropReason, dropReasons } from "../events/event-schema.ts";
import { isReplyType } from "../events/program-messages.ts";
import type { FlightWait, ProjectionSnapshot } from "../events/snapshot.ts";
import { nodesMax, type Plan } from "../plan/plan.ts";
import type { NetworkState } from "./network-state.ts";

export interface LogRecord {
	readonly words: Int32Array;
	readonly start: number;
	/** The type of a program's message. */
	readonly messageType?: string | undefined;
}

/** One copy of a message on one link; `flightView` in the contract documents the fields. */
export interface LoggedFlight extends Omit<Crossing, "directionIndex" | "isHeld"> {
	readonly link: number;
	readonly backward: boolean;
	readonly floorUs: number;
	readonly arrivesUs: number;
	readonly fate: "unknown" | "delivered" | "lost";
	readonly lostUs: null;
	readonly reason?: DropReason;
	readonly waitsFor?: FlightWait;
}

interface Crossing {
	readonly from: number;
	readonly to: number;
	readonly sequence: number;
	readonly copy: number;
	readonly name: number;
	readonly type?: string;
	readonly isReply: boolean;
	/** link * 2, plus 1 if backward; -1 if the message has no route. */
	readonly directionIndex: number;
	readonly enteredUs: number;
	/** Minimum latency of the link when the message entered it. */
	readonly floorUs: number;
	readonly isHeld: boolean;
}

/** Bounds the memory that a forged file can claim. */
const trackedCopiesMax = 262_144;

const ids = {
	sent: kindId("messageSent"),
	delivered: kindId("messageDelivered"),
	dropped: kindId("messageDropped"),
	duplicated: kindId("messageDuplicated"),
	held: kindId("messageHeld"),
	forwarded: kindId("messageForwarded"),
	linkHealed: kindId("linkHealed"),
	networkHealed: kindId("networkHealed"),
};

const sentOffsets = offsetsOf("messageSent");
const deliveredOffsets = offsetsOf("messageDelivered");
/** `sequence` and `copy` are the same in the events of a loss, a duplicate, a hold and a forward. */
const droppedOffsets = offsetsOf("messageDropped");
const forwardedOffsets = offsetsOf("messageForwarded");

type CopyKey = number | string;

const read = ({ words, start }: LogRecord, offset: number): number => words[start + offset] as number;
const timeOf = ({ words, start }: LogRecord): number => readUs(words, start + recordAtWord);

/** Originals have numbers as keys, which is faster. */
function keyOf({ from, sequence, copy }: Pick<Crossing, "from" | "sequence" | "copy">): CopyKey {
	return copy === 0 ? sequence * nodesMax + from : `${from}:${sequence}:${copy}`;
}

/** The copy that a message event other than a send is about. */
function identify(record: LogRecord): Pick<Crossing, "from" | "sequence" | "copy"> {
	const isDelivery = read(record, recordKindWord) === ids.delivered;
	return {
		from: read(record, isDelivery ? deliveredOffsets.from : recordNodeWord),
		sequence: read(record, isDelivery ? deliveredOffsets.sequence : droppedOffsets.sequence),
		copy: read(record, isDelivery ? deliveredOffsets.copy : droppedOffsets.copy),
	};
}

/** The copy that a duplicate was made from. Each hop adds a higher bit to the copy number. */
const parentCopyOf = (copy: number): number => copy ^ (1 << (31 - Math.clz32(copy)));

export class FlightTracker {
	readonly #plan: Plan;
	/** Oldest first. */
	#crossings = new Map<CopyKey, Crossing>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	clone(): FlightTracker {
		const copy = new FlightTracker(this.#plan);
		copy.#crossings = new Map(this.#crossings);
		return copy;
	}

	/** @param network must have applied the record */
	apply(record: LogRecord, network: NetworkState): void {
		switch (read(record, recordKindWord)) {
			case ids.sent:
				this.#onSent(record, network);
				return;
			case ids.delivered:
			case ids.dropped:
				this.#crossings.delete(keyOf(identify(record)));
				return;
			case ids.duplicated:
				this.#onDuplicated(record);
				return;
			case ids.forwarded:
				this.#onForwarded(record, network);
				return;
			case ids.held:
				this.#update(record, { isHeld: true });
				return;
			case ids.linkHealed:
			case ids.networkHealed:
				for (const [key, crossing] of this.#crossings)
					if (crossing.isHeld && !network.isHolding(crossing.directionIndex))
						this.#crossings.set(key, { ...crossing, isHeld: false });
		}
	}

	/** The oldest `limit` messages in transit. @param view the state after the last applied record */
	list(view: ProjectionSnapshot, limit: number): FlightList {
		const flights = new Map<CopyKey, LoggedFlight>();
		for (const [key, crossing] of this.#crossings) {
			if (flights.size >= limit) break;
			flights.set(key, this.#toFlight(crossing, view));
		}
		return new FlightList(flights);
	}

	#toFlight({ directionIndex, isHeld, ...message }: Crossing, { nodes }: ProjectionSnapshot): LoggedFlight {
		const link = directionIndex >> 1;
		const backward = directionIndex >= 0 && directionIndex % 2 === 1;
		const isLastLink = this.#plan.links[link]?.[backward ? "a" : "b"] === message.to;
		const flight = { ...message, link, backward, arrivesUs: -1, fate: "unknown", lostUs: null } as const;
		if (isHeld) return { ...flight, waitsFor: "heal" };
		return isLastLink && nodes[message.to]?.status === "paused" ? { ...flight, waitsFor: "resume" } : flight;
	}

	#add(crossing: Crossing): void {
		if (this.#crossings.size < trackedCopiesMax) this.#crossings.set(keyOf(crossing), crossing);
	}

	#update(record: LogRecord, change: Partial<Crossing>): void {
		const key = keyOf(identify(record));
		const crossing = this.#crossings.get(key);
		if (crossing !== undefined) this.#crossings.set(key, { ...crossing, ...change });
	}

	#onSent(record: LogRecord, { routes }: NetworkState): void {
		const from = read(record, recordNodeWord);
		const to = read(record, sentOffsets.to);
		const directionIndex = routes.firstDirection(from, to);
		const type = record.messageType;
		const crossing: Crossing = {
			from,
			to,
			sequence: read(record, sentOffsets.sequence),
			copy: 0,
			name: read(record, sentOffsets.name),
			isReply: type === undefined ? read(record, sentOffsets.inReplyTo) !== 0 : isReplyType(type),
			directionIndex,
			enteredUs: timeOf(record),
			floorUs: routes.floorUsOf(directionIndex),
			isHeld: false,
		};
		this.#add(type === undefined ? crossing : { ...crossing, type });
	}

	#onDuplicated(record: LogRecord): void {
		const duplicate = identify(record);
		const parent = this.#crossings.get(keyOf({ ...duplicate, copy: parentCopyOf(duplicate.copy) }));
		if (parent !== undefined) this.#add({ ...parent, copy: duplicate.copy });
	}

	#onForwarded(record: LogRecord, { routes }: NetworkState): void {
		const link = read(record, forwardedOffsets.link);
		const ends = this.#plan.links[link];
		if (ends === undefined) return;
		const directionIndex = 2 * link + (ends.a === read(record, forwardedOffsets.vertex) ? 0 : 1);
		this.#update(record, { directionIndex, enteredUs: timeOf(record), floorUs: routes.floorUsOf(directionIndex) });
	}
}

/** The messages in transit at one time. The records after that time tell when each leaves its link. */
export class FlightList {
	readonly #flights: Map<CopyKey, LoggedFlight>;
	readonly #unresolved: Set<CopyKey>;

	constructor(flights: Map<CopyKey, LoggedFlight>) {
		this.#flights = flights;
		this.#unresolved = new Set([...flights].flatMap(([key, { waitsFor }]) => (waitsFor === undefined ? [key] : [])));
	}

	get flights(): readonly LoggedFlight[] {
		return [...this.#flights.values()];
	}

	/** Whether later records would add nothing. */
	get isComplete(): boolean {
		return this.#unresolved.size === 0;
	}

	lookAhead(record: LogRecord): void {
		const kind = read(record, recordKindWord);
		if (kind !== ids.delivered && kind !== ids.dropped && kind !== ids.forwarded && kind !== ids.held) return;
		const key = keyOf(identify(record));
		if (!this.#unresolved.delete(key) || kind === ids.held) return;
		const flight = { ...(this.#flights.get(key) as LoggedFlight), arrivesUs: timeOf(record) };
		if (kind !== ids.dropped) {
			this.#flights.set(key, { ...flight, fate: kind === ids.delivered ? "delivered" : "unknown" });
			return;
		}
		const reason = dropReasons[read(record, droppedOffsets.reason)];
		this.#flights.set(key, { ...flight, fate: "lost", ...(reason !== undefined && { reason }) });
	}
}
