/**
 * Derives vector clocks from a log, using program order on each host and an edge from each send to the message's later
 * events. Only visible events tick, so a host's own counter starts at 1 and increases by exactly 1 under any filter.
 * Hidden events still propagate causality.
 *
 * The hosts are the nodes plus a network host for network faults and message losses. That host never sends, so a loss
 * is in no node's causal past.
 *
 * @source Fidge (1988), Mattern (1989)
 */
import type { IndexedEvent } from "../source.ts";

interface InFlight {
	readonly clock: Int32Array;
	/** Number of copies in flight. */
	copies: number;
}

export class VectorClocks {
	readonly #clocks: readonly Int32Array[];
	readonly #inFlight = new Map<number, InFlight>();
	/** Host index for events that no program observes. */
	readonly networkHost: number;

	constructor(nodeCount: number) {
		this.networkHost = nodeCount;
		this.#clocks = Array.from({ length: nodeCount + 1 }, () => new Int32Array(nodeCount + 1));
	}

	/** Number of messages in flight, which determines memory use. */
	get inFlight(): number {
		return this.#inFlight.size;
	}

	hostOf({ kind, node }: IndexedEvent): number {
		switch (kind) {
			case "messageDropped":
			case "messageDuplicated":
			case "messageHeld":
			case "messageForwarded":
				return this.networkHost;
			default:
				return node >= 0 && node < this.networkHost ? node : this.networkHost;
		}
	}

	/**
	 * Applies the next event of the log, visible or not.
	 * @returns its host's clock after the event, valid until the next call
	 */
	advance(event: IndexedEvent, isVisible: boolean): Int32Array {
		const host = this.hostOf(event);
		const clock = this.#clocks[host] as Int32Array;
		const senderClock = this.#clockAtSend(event);
		if (senderClock !== undefined)
			for (let i = 0; i < clock.length; i++) clock[i] = Math.max(clock[i] as number, senderClock[i] as number);
		if (isVisible) clock[host] = (clock[host] as number) + 1;
		if (event.kind === "messageSent")
			this.#inFlight.set(messageKey(event.node, event.fields.sequence), { clock: clock.slice(), copies: 1 });
		return clock;
	}

	/** The sender's clock when the event's message was sent. */
	#clockAtSend({ kind, node, fields }: IndexedEvent): Int32Array | undefined {
		switch (kind) {
			case "messageDelivered":
				return this.#adjustCopies(messageKey(fields.from, fields.sequence), -1);
			case "messageDropped":
				return this.#adjustCopies(messageKey(node, fields.sequence), -1);
			case "messageDuplicated":
				return this.#adjustCopies(messageKey(node, fields.sequence), 1);
			case "messageHeld":
			case "messageForwarded":
				return this.#adjustCopies(messageKey(node, fields.sequence), 0);
			default:
				return undefined;
		}
	}

	#adjustCopies(key: number, delta: number): Int32Array | undefined {
		const message = this.#inFlight.get(key);
		if (message === undefined) return undefined;
		message.copies += delta;
		if (message.copies <= 0) this.#inFlight.delete(key);
		return message.clock;
	}
}

const sequenceRange = 4_294_967_296;

function messageKey(node: string | number | undefined, sequence: string | number | undefined): number {
	return Number(node) * sequenceRange + Number(sequence);
}
