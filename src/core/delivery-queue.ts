/**
 * FIFO queue of messages awaiting delivery to a node. Reuses its array once empty, because a run has millions of time
 * windows with a few messages each.
 */
import { assert } from "../shared/errors.ts";
import type { Delivery } from "./executor.ts";

/**
 * The messages from programs that can wait for one paused or overloaded node. Later ones are dropped, as by a full
 * socket buffer, so that programs cannot fill the host's heap. A program can handle this many at once within its limit
 * on work.
 */
export const waitingProgramMessagesMax = 10_000;

export class DeliveryQueue {
	/** Live entries are in [`#head`, `#end`); other slots are cleared so that messages can be garbage-collected. */
	readonly #items: (Delivery | undefined)[] = [];
	#head = 0;
	#end = 0;

	get length(): number {
		return this.#end - this.#head;
	}

	get first(): Delivery | undefined {
		return this.#items[this.#head];
	}

	push(delivery: Delivery): void {
		this.#items[this.#end++] = delivery;
	}

	/** Removes the oldest `count` messages (default: all). */
	dequeue(count = this.length): void {
		assert(count <= this.length, "count does not exceed the queue length");
		for (let removed = 0; removed < count; removed++) this.#items[this.#head++] = undefined;
		if (this.#head < this.#end) return;
		this.#head = 0;
		this.#end = 0;
	}

	toArray(): Delivery[] {
		return this.#items.slice(this.#head, this.#end) as Delivery[];
	}
}
