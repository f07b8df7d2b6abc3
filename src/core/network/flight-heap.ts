/**
 * Binary min-heap of in-flight messages, ordered by `compareFlights`. Arrival times are mirrored in a typed array, so most
 * comparisons touch no object. The order is total, so it does not depend on insertion order.
 */
import { assert } from "../../shared/errors.ts";
import { compareAtSameTime, InFlightMessage } from "./flight.ts";

/** Fills unused slots, so that popped messages can be garbage-collected. */
const placeholder = new InFlightMessage();

export class InFlightHeap {
	#times = new Float64Array(256);
	#flights: InFlightMessage[] = new Array<InFlightMessage>(256).fill(placeholder);
	#size = 0;

	get size(): number {
		return this.#size;
	}

	/** Arrival time of the earliest message, or Infinity. */
	get nextUs(): number {
		return this.#size === 0 ? Number.POSITIVE_INFINITY : (this.#times[0] as number);
	}

	push(flight: InFlightMessage): void {
		if (this.#size === this.#flights.length) this.#grow();
		const atUs = flight.atUs;
		const times = this.#times;
		const flights = this.#flights;
		let hole = this.#size++;
		while (hole > 0) {
			const parent = (hole - 1) >> 1;
			const parentUs = times[parent] as number;
			if (parentUs < atUs || (parentUs === atUs && compareAtSameTime(flights[parent] as InFlightMessage, flight) < 0)) break;
			times[hole] = parentUs;
			flights[hole] = flights[parent] as InFlightMessage;
			hole = parent;
		}
		times[hole] = atUs;
		flights[hole] = flight;
	}

	/** Removes the earliest message. The heap must not be empty. */
	pop(): InFlightMessage {
		assert(this.#size > 0, "the heap is not empty");
		const first = this.#flights[0] as InFlightMessage;
		const last = --this.#size;
		const moved = this.#flights[last] as InFlightMessage;
		this.#flights[last] = placeholder;
		if (last > 0) this.#siftDown(0, moved, this.#times[last] as number);
		return first;
	}

	/** All messages, in heap order. */
	flights(): InFlightMessage[] {
		return this.#flights.slice(0, this.#size);
	}

	/** Removes and returns all matching messages, unsorted. O(n), so only for commands. */
	extract(matches: (flight: InFlightMessage) => boolean): InFlightMessage[] {
		const extracted: InFlightMessage[] = [];
		let remaining = 0;
		for (let i = 0; i < this.#size; i++) {
			const flight = this.#flights[i] as InFlightMessage;
			if (matches(flight)) extracted.push(flight);
			else this.#flights[remaining++] = flight;
		}
		if (extracted.length === 0) return extracted;
		this.#flights.fill(placeholder, remaining, this.#size);
		this.#size = remaining;
		for (let i = 0; i < remaining; i++) this.#times[i] = (this.#flights[i] as InFlightMessage).atUs;
		for (let i = (remaining >> 1) - 1; i >= 0; i--) this.#siftDown(i, this.#flights[i] as InFlightMessage, this.#times[i] as number);
		return extracted;
	}

	#siftDown(from: number, flight: InFlightMessage, atUs: number): void {
		const times = this.#times;
		const flights = this.#flights;
		const size = this.#size;
		let hole = from;
		for (;;) {
			let child = 2 * hole + 1;
			if (child >= size) break;
			let childUs = times[child] as number;
			const right = child + 1;
			if (right < size) {
				const rightUs = times[right] as number;
				if (rightUs < childUs || (rightUs === childUs && compareAtSameTime(flights[right] as InFlightMessage, flights[child] as InFlightMessage) < 0)) {
					child = right;
					childUs = rightUs;
				}
			}
			if (atUs < childUs || (atUs === childUs && compareAtSameTime(flight, flights[child] as InFlightMessage) < 0)) break;
			times[hole] = childUs;
			flights[hole] = flights[child] as InFlightMessage;
			hole = child;
		}
		times[hole] = atUs;
		flights[hole] = flight;
	}

	#grow(): void {
		const grown = new Float64Array(this.#times.length * 2);
		grown.set(this.#times);
		this.#times = grown;
		const oldCapacity = this.#flights.length;
		for (let i = 0; i < oldCapacity; i++) this.#flights.push(placeholder);
	}
}
