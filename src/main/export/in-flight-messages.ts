/**
 * Tracks each send event until all copies of the message are delivered or dropped, because those events identify a
 * message only by sender and sequence number. The size is capped to withstand forged files.
 */
import type { IndexedEvent } from "./source.ts";

export interface SentMessage {
	readonly from: number;
	readonly to: number;
	readonly sequence: number;
	readonly name: number;
	readonly sentUs: number;
	/** The `messageSent` event. */
	readonly sent: IndexedEvent;
	/** Copy numbers still in flight. 0 is the original, higher numbers are duplicates made by links. */
	readonly copies: readonly number[];
}

interface TrackedMessage extends SentMessage {
	readonly copies: number[];
}

export interface MessageEnd {
	readonly message: SentMessage;
	readonly copy: number;
}

const trackedMessagesMax = 262_144;
/** Links can duplicate a duplicate, but never this often. */
const copiesMax = 1_024;

export class InFlightMessages {
	readonly #messages = new Map<string, TrackedMessage>();

	get size(): number {
		return this.#messages.size;
	}

	/** @returns the message and copy that the event delivers or drops, if its send event is tracked */
	apply(event: IndexedEvent): MessageEnd | undefined {
		const { kind, node, fields } = event;
		switch (kind) {
			case "messageSent":
				this.#onSent(event);
				return undefined;
			case "messageDuplicated":
				this.#onDuplicated(node, event);
				return undefined;
			case "messageDelivered":
				return this.#onEnded(Number(fields.from), event);
			case "messageDropped":
				return this.#onEnded(node, event);
			default:
				return undefined;
		}
	}

	get(from: number, sequence: number): SentMessage | undefined {
		return this.#messages.get(`${from}:${sequence}`);
	}

	/** Messages still in flight, oldest first. */
	get remaining(): Iterable<SentMessage> {
		return this.#messages.values();
	}

	#onSent(event: IndexedEvent): void {
		const sequence = Number(event.fields.sequence);
		const message = {
			from: event.node,
			to: Number(event.fields.to),
			sequence,
			name: Number(event.fields.name),
			sentUs: event.atUs,
			sent: event,
			copies: [0],
		};
		this.#messages.set(`${event.node}:${sequence}`, message);
		if (this.#messages.size <= trackedMessagesMax) return;
		for (const oldest of this.#messages.keys()) {
			this.#messages.delete(oldest);
			return;
		}
	}

	#onDuplicated(from: number, { fields }: IndexedEvent): void {
		const copies = this.#messages.get(`${from}:${Number(fields.sequence)}`)?.copies;
		if (copies !== undefined && copies.length < copiesMax) copies.push(Number(fields.copy));
	}

	#onEnded(from: number, { fields }: IndexedEvent): MessageEnd | undefined {
		const key = `${from}:${Number(fields.sequence)}`;
		const message = this.#messages.get(key);
		if (message === undefined) return undefined;
		const copy = Number(fields.copy);
		// For an unknown copy number (forged file), remove the first copy instead.
		message.copies.splice(Math.max(0, message.copies.indexOf(copy)), 1);
		if (message.copies.length === 0) this.#messages.delete(key);
		return { message, copy };
	}
}
