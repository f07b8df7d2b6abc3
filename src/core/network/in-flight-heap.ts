/**
 * Binary min-heap of in-flight messages, ordered by `compareByArrival`. Arrival times are mirrored in a typed array, so
 * most comparisons touch no object. The order is total, so it does not depend on insertion order.
 */
import { assert } from "../../shared/errors.ts";
import { compareAtSameTime, InFlightMessage } from "./in-flight-message.ts";

/** Fills unused slots, so that popped messages can be garbage-collected. */
const placeholder = new InFlightMessage();

export class InFlightHeap {
	#times = new Float64Array(256);
	#messages: InFlightMessage[] = new Array<InFlightMessage>(256).fill(placeholder);
	#size = 0;

	get size(): number {
		return this.#size;
	}

	/** Arrival time of the earliest message, or Infinity. */
	get nextUs(): number {
		return this.#size === 0 ? Number.POSITIVE_INFINITY : (this.#times[0] as number);
	}

	push(message: InFlightMessage): void {
		if (this.#size === this.#messages.length) this.#grow();
		const atUs = message.atUs;
		const times = this.#times;
		const messages = this.#messages;
		let hole = this.#size++;
		while (hole > 0) {
			const parent = (hole - 1) >> 1;
			const parentUs = times[parent] as number;
			if (parentUs < atUs || (parentUs === atUs && compareAtSameTime(messages[parent] as InFlightMessage, message) < 0))
				break;
			times[hole] = parentUs;
			messages[hole] = messages[parent] as InFlightMessage;
			hole = parent;
		}
		times[hole] = atUs;
		messages[hole] = message;
	}

	/** Removes the earliest message. The heap must not be empty. */
	pop(): InFlightMessage {
		assert(this.#size > 0, "the heap is not empty");
		const first = this.#messages[0] as InFlightMessage;
		const last = --this.#size;
		const moved = this.#messages[last] as InFlightMessage;
		this.#messages[last] = placeholder;
		if (last > 0) this.#siftDown(0, moved, this.#times[last] as number);
		return first;
	}

	/** All messages, in heap order. */
	toArray(): InFlightMessage[] {
		return this.#messages.slice(0, this.#size);
	}

	/** Removes and returns all matching messages, unsorted. O(n), so only for commands. */
	extract(matches: (message: InFlightMessage) => boolean): InFlightMessage[] {
		const extracted: InFlightMessage[] = [];
		let remaining = 0;
		for (let i = 0; i < this.#size; i++) {
			const message = this.#messages[i] as InFlightMessage;
			if (matches(message)) extracted.push(message);
			else this.#messages[remaining++] = message;
		}
		if (extracted.length === 0) return extracted;
		this.#messages.fill(placeholder, remaining, this.#size);
		this.#size = remaining;
		for (let i = 0; i < remaining; i++) this.#times[i] = (this.#messages[i] as InFlightMessage).atUs;
		for (let i = (remaining >> 1) - 1; i >= 0; i--)
			this.#siftDown(i, this.#messages[i] as InFlightMessage, this.#times[i] as number);
		return extracted;
	}

	#siftDown(from: number, message: InFlightMessage, atUs: number): void {
		const times = this.#times;
		const messages = this.#messages;
		const size = this.#size;
		let hole = from;
		for (;;) {
			let child = 2 * hole + 1;
			if (child >= size) break;
			let childUs = times[child] as number;
			const right = child + 1;
			if (right < size) {
				const rightUs = times[right] as number;
				if (
					rightUs < childUs ||
					(rightUs === childUs &&
						compareAtSameTime(messages[right] as InFlightMessage, messages[child] as InFlightMessage) < 0)
				) {
					child = right;
					childUs = rightUs;
				}
			}
			if (atUs < childUs || (atUs === childUs && compareAtSameTime(message, messages[child] as InFlightMessage) < 0))
				break;
			times[hole] = childUs;
			messages[hole] = messages[child] as InFlightMessage;
			hole = child;
		}
		times[hole] = atUs;
		messages[hole] = message;
	}

	#grow(): void {
		const grown = new Float64Array(this.#times.length * 2);
		grown.set(this.#times);
		this.#times = grown;
		const oldCapacity = this.#messages.length;
		for (let i = 0; i < oldCapacity; i++) this.#messages.push(placeholder);
	}
}
