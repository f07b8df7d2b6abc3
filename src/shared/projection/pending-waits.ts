/** The work of one kind that is waiting, and when it is overdue. Labels and the run's health share the limit. Pure. */
import { usPerSecond } from "../units.ts";

/** Work is overdue after this multiple of the mean wait. */
const meanMultiple = 5;
/** Bounds the memory, because a session file can claim any number. */
const entriesMax = 100_000;

type WaitKey = string | number;

interface Wait {
	readonly node: number;
	readonly fromUs: number;
	/** It is overdue after this time. */
	readonly dueUs: number;
}

/**
 * How long work may wait before it is overdue.
 * @param timely the work of its kind that was in time
 */
export function lateAfterUs(timely: { readonly count: number; readonly totalUs: number }, patienceUs: number): number {
	return Math.max(patienceUs, Math.round((meanMultiple * timely.totalUs) / Math.max(1, timely.count)));
}

export class PendingWaits {
	#waits = new Map<WaitKey, Wait>();
	/** Of the work that was in time, so that an outage does not raise the limit. */
	#totalUs = 0;
	#count = 0;

	get all(): Iterable<Wait> {
		return this.#waits.values();
	}

	clone(): PendingWaits {
		const copy = new PendingWaits();
		copy.#waits = new Map(this.#waits);
		copy.#totalUs = this.#totalUs;
		copy.#count = this.#count;
		return copy;
	}

	/** Work that is already pending keeps its time. */
	begin(key: WaitKey, node: number, atUs: number): void {
		if (this.#waits.has(key) || this.#waits.size === entriesMax) return;
		const limitUs = lateAfterUs({ count: this.#count, totalUs: this.#totalUs }, usPerSecond);
		this.#waits.set(key, { node, fromUs: atUs, dueUs: atUs + limitUs });
	}

	end(key: WaitKey, atUs: number): void {
		const wait = this.#waits.get(key);
		if (wait === undefined) return;
		this.#waits.delete(key);
		if (atUs > wait.dueUs) return;
		this.#totalUs += atUs - wait.fromUs;
		this.#count++;
	}

	keysOf(node: number): readonly WaitKey[] {
		return [...this.#waits].flatMap(([key, wait]) => (wait.node === node ? [key] : []));
	}
}

/** Identifies a span among those of all nodes. */
export function spanKey(span: { readonly sequence: number; readonly node: number }, nodeCount: number): number {
	return span.sequence * nodeCount + span.node;
}
