/** Events as they are read from a session, with the types of program messages resolved. */
import { type DecodedEvent, decodeRecord } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { MessageTypes } from "../../shared/projection/message-types.ts";

/** A stored event. Retaining it retains the words of its whole block. */
export interface StoredEvent {
	readonly index: number;
	readonly words: Int32Array;
	readonly start: number;
	/** See `DecodedEvent.messageType`. */
	readonly messageType?: string;
}

/** @returns the event, or an error message */
export function decodeStoredEvent({ words, start, messageType }: StoredEvent): DecodedEvent | string {
	const event = decodeRecord(words, start);
	return messageType === undefined || typeof event === "string" ? event : { ...event, messageType };
}

/** Adds message types to the events of one branch. A read that starts beyond the indexed events first scans the gap. */
export class BranchMessageTypes {
	readonly #types: MessageTypes | null;
	#nextIndex = 0;

	constructor(plan: Plan) {
		this.#types = MessageTypes.forPlan(plan);
	}

	/**
	 * @param events consecutive stored events
	 * @param readRange reads the branch's events between two inclusive indexes
	 */
	*annotate(
		events: Iterable<StoredEvent>,
		readRange: (fromIndex: number, toIndex: number) => Iterable<StoredEvent>,
	): Generator<StoredEvent> {
		let isFirst = true;
		for (const event of events) {
			const { index, words, start } = event;
			if (isFirst && index > this.#nextIndex)
				for (const skipped of readRange(this.#nextIndex, index - 1)) this.#add(skipped);
			isFirst = false;
			if (index >= this.#nextIndex) this.#add(event);
			const messageType = this.#types?.typeOfRecord(words, start);
			yield messageType === undefined ? event : { index, words, start, messageType };
		}
	}

	#add({ index, words, start }: StoredEvent): void {
		this.#types?.onEvent(words, start);
		this.#nextIndex = index + 1;
	}
}
