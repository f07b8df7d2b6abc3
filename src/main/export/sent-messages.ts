/** The messages that are in flight at an exported event, each with its send event. */
import { type InFlight, InFlightMessages, messageKey, messageStepOf } from "../../shared/events/message-pairing.ts";
import type { IndexedEvent } from "./source.ts";

export interface SentMessage {
	readonly from: number;
	readonly to: number;
	readonly sequence: number;
	readonly name: number;
	readonly sentUs: number;
	/** The `messageSent` event. */
	readonly sent: IndexedEvent;
}

export interface MessageEnd {
	readonly message: SentMessage;
	readonly copy: number;
}

function toSentMessage(sent: IndexedEvent): SentMessage {
	const { node, atUs, fields } = sent;
	return {
		from: node,
		to: Number(fields.to),
		sequence: Number(fields.sequence),
		name: Number(fields.name),
		sentUs: atUs,
		sent,
	};
}

export class SentMessages {
	readonly #inFlight = new InFlightMessages<SentMessage>();

	get size(): number {
		return this.#inFlight.size;
	}

	/** Oldest first. */
	get remaining(): Iterable<InFlight<SentMessage>> {
		return this.#inFlight.remaining;
	}

	/** @returns the message and copy that the event delivers or drops, if its send event is tracked */
	apply(event: IndexedEvent): MessageEnd | undefined {
		const step = messageStepOf(event);
		const message = step && this.#inFlight.apply(step, () => toSentMessage(event));
		return step && message && { message, copy: step.copy };
	}

	get(from: number, sequence: number): SentMessage | undefined {
		return this.#inFlight.get(messageKey(from, sequence));
	}
}
