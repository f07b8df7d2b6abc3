/**
 * Priority queue of a node's local events: timers, CPU and disk completions, boot, `ask` commands and loopback
 * messages. Ordered by (atUs, rank, tieBreaker, sequence), independently of insertion order.
 */
import { noTrace, type TraceContext } from "./trace.ts";

/** The object to notify when an event fires. Usually the waiting object itself, which saves allocating a closure. */
export interface LocalEventTarget {
	/** Called when the event fires, after a timer's `timerFired` record has been written. */
	onDue(): void;
}

/** Adapts a function to `LocalEventTarget`. */
export class CallbackTarget implements LocalEventTarget {
	readonly onDue: () => void;

	constructor(onDue: () => void) {
		this.onDue = onDue;
	}
}

const noOp: LocalEventTarget = { onDue: () => undefined };

/** Order of events at the same time. */
export const eventRanks = { start: 0, delivery: 1, completion: 2, timer: 3 } as const;

export interface LocalEventOptions {
	readonly atUs: number;
	readonly rank: number;
	readonly tieBreaker: number;
	readonly sequence: number;
	readonly deadlineMonoUs: number;
	readonly startUs: number;
	readonly nameIndex: number;
	readonly trace: TraceContext;
	readonly target: LocalEventTarget;
}

export class LocalEvent {
	atUs: number;
	/** One of `eventRanks`. */
	readonly rank: number;
	readonly tieBreaker: number;
	/** Unique within the node and the rank. */
	readonly sequence: number;
	/** A timer's deadline on the monotonic clock; -1 for other events. */
	readonly deadlineMonoUs: number;
	/** The simulation time at which a timer was set; -1 for other events. */
	startUs: number;
	/** A timer's name index; -1 for other events. */
	readonly nameIndex: number;
	trace: TraceContext;
	target: LocalEventTarget;
	isCancelled = false;
	/** True once popped; the event can then no longer be cancelled. */
	hasFired = false;
	/** True if stored in the timeout queue instead of the heap. */
	isInTimeoutQueue = false;

	constructor(event: LocalEventOptions) {
		this.atUs = event.atUs;
		this.rank = event.rank;
		this.tieBreaker = event.tieBreaker;
		this.sequence = event.sequence;
		this.deadlineMonoUs = event.deadlineMonoUs;
		this.startUs = event.startUs;
		this.nameIndex = event.nameIndex;
		this.trace = event.trace;
		this.target = event.target;
	}
}

function isBefore(a: LocalEvent, b: LocalEvent): boolean {
	if (a.atUs !== b.atUs) return a.atUs < b.atUs;
	if (a.rank !== b.rank) return a.rank < b.rank;
	if (a.tieBreaker !== b.tieBreaker) return a.tieBreaker < b.tieBreaker;
	return a.sequence < b.sequence;
}

/** Minimum number of cancelled events that justifies a sweep. */
const sweepThreshold = { heap: 64, queue: 1_024 } as const;

/** Binary min-heap with lazy deletion: cancelled events are removed when they reach the top or form the majority. */
class EventHeap {
	#items: LocalEvent[] = [];
	#cancelledCount = 0;

	get length(): number {
		return this.#items.length;
	}

	push(event: LocalEvent): void {
		const items = this.#items;
		let index = items.length;
		items.push(event);
		while (index > 0) {
			const parent = (index - 1) >>> 1;
			const parentEvent = items[parent] as LocalEvent;
			if (!isBefore(event, parentEvent)) break;
			items[index] = parentEvent;
			index = parent;
		}
		items[index] = event;
	}

	/** The earliest pending event. */
	peek(): LocalEvent | undefined {
		let top = this.#items[0];
		while (top?.isCancelled) {
			this.removeFirst();
			this.#cancelledCount--;
			top = this.#items[0];
		}
		return top;
	}

	onCancelled(): void {
		this.#cancelledCount++;
		if (this.#cancelledCount <= sweepThreshold.heap || this.#cancelledCount * 2 <= this.#items.length) return;
		for (const event of this.takePending()) this.push(event);
	}

	/** Empties the heap and returns its pending events. */
	takePending(): LocalEvent[] {
		const pending = this.pending();
		this.#items = [];
		this.#cancelledCount = 0;
		return pending;
	}

	pending(): LocalEvent[] {
		return this.#items.filter((event) => !event.isCancelled);
	}

	removeFirst(): void {
		const items = this.#items;
		const last = items.pop() as LocalEvent;
		const length = items.length;
		if (length === 0) return;
		let index = 0;
		for (;;) {
			let child = index * 2 + 1;
			if (child >= length) break;
			if (child + 1 < length && isBefore(items[child + 1] as LocalEvent, items[child] as LocalEvent)) child++;
			const childEvent = items[child] as LocalEvent;
			if (!isBefore(childEvent, last)) break;
			items[index] = childEvent;
			index = child;
		}
		items[index] = last;
	}
}

/** FIFO queue with lazy deletion, for events that are added in key order. */
class EventQueue {
	#items: LocalEvent[] = [];
	#head = 0;
	#cancelledCount = 0;

	get length(): number {
		return this.#items.length;
	}

	/** Returns false, without adding it, if the event would be out of order. */
	add(event: LocalEvent): boolean {
		const items = this.#items;
		if (this.#head < items.length && isBefore(event, items[items.length - 1] as LocalEvent)) return false;
		items.push(event);
		return true;
	}

	peek(): LocalEvent | undefined {
		let first = this.#items[this.#head];
		while (first?.isCancelled) {
			this.removeFirst();
			this.#cancelledCount--;
			first = this.#items[this.#head];
		}
		return first;
	}

	onCancelled(): void {
		this.#cancelledCount++;
		if (this.#cancelledCount > sweepThreshold.queue && this.#cancelledCount * 2 > this.#items.length - this.#head)
			this.#items = this.takePending();
	}

	/** Empties the queue and returns its pending events. */
	takePending(): LocalEvent[] {
		const pending = this.pending();
		this.#items = [];
		this.#head = 0;
		this.#cancelledCount = 0;
		return pending;
	}

	pending(): LocalEvent[] {
		return this.#items.slice(this.#head).filter((event) => !event.isCancelled);
	}

	removeFirst(): void {
		this.#head++;
		if (this.#head === this.#items.length) this.#items.length = 0;
		else if (this.#head < sweepThreshold.queue || this.#head * 2 < this.#items.length) return;
		else this.#items = this.#items.slice(this.#head);
		this.#head = 0;
	}
}

/** Merges the heap and the timeout queue in key order. */
export class LocalEvents {
	readonly #heap = new EventHeap();
	/** Call timeouts are mostly added in order and then cancelled, so a queue is cheaper than the heap. */
	readonly #timeouts = new EventQueue();

	/** Number of pending events. */
	get size(): number {
		return this.pending().length;
	}

	/** Number of stored events, including cancelled ones that have not been swept. */
	get storedCount(): number {
		return this.#heap.length + this.#timeouts.length;
	}

	push(event: LocalEvent): void {
		this.#heap.push(event);
	}

	pushTimeout(event: LocalEvent): void {
		event.isInTimeoutQueue = this.#timeouts.add(event);
		if (!event.isInTimeoutQueue) this.#heap.push(event);
	}

	/** The earliest pending event. */
	peek(): LocalEvent | undefined {
		const timeout = this.#timeouts.peek();
		const heapEvent = this.#heap.peek();
		if (timeout === undefined) return heapEvent;
		return heapEvent === undefined || isBefore(timeout, heapEvent) ? timeout : heapEvent;
	}

	/** Removes the earliest pending event and marks it as fired. */
	pop(): LocalEvent | undefined {
		const first = this.peek();
		if (first === undefined) return undefined;
		this.#containerOf(first).removeFirst();
		first.isInTimeoutQueue = false;
		first.hasFired = true;
		return first;
	}

	cancel(event: LocalEvent): void {
		if (event.isCancelled || event.hasFired) return;
		event.isCancelled = true;
		// The event may stay stored until its time, so release its references for garbage collection.
		event.target = noOp;
		event.trace = noTrace;
		this.#containerOf(event).onCancelled();
	}

	/** Lets `retime` change the time of each pending event, then restores the order. */
	rebuild(retime: (event: LocalEvent) => void): void {
		for (const event of [...this.#heap.takePending(), ...this.#timeouts.takePending()]) {
			retime(event);
			event.isInTimeoutQueue = false;
			this.#heap.push(event);
		}
	}

	/** All pending events, unsorted. */
	pending(): LocalEvent[] {
		return [...this.#heap.pending(), ...this.#timeouts.pending()];
	}

	#containerOf({ isInTimeoutQueue }: LocalEvent): EventHeap | EventQueue {
		return isInTimeoutQueue ? this.#timeouts : this.#heap;
	}
}
