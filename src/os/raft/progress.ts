/**
 * A leader's knowledge about one follower's log, and how it sends entries: it searches for the last common entry, sends
 * entries without waiting for acknowledgements, or sends a snapshot. Pure.
 *
 * @source thesis 3.5 (nextIndex, matchIndex), 10.2.1 (pipelining), 5.3 (snapshots)
 */
import type { Snapshot } from "./types.ts";

/** Maximum number of unacknowledged messages to one follower. */
const inFlightMax = 64;

export class Progress {
	/** Highest index up to which both logs are known to be equal. */
	match = 0;
	/** The next index to send. */
	next: number;
	/** The last broadcast that it acknowledged, and the time of its last answer. */
	round = 0;
	heardUs: number;
	/** True while the last common entry is unknown: then the leader sends one message at a time. */
	probing = true;
	/** Generation of its disk. */
	readonly disk: number;
	#probeSent = false;
	#inFlight: number[] = [];
	snapshot: { readonly snapshot: Snapshot; offset: number; sent: boolean } | null = null;

	constructor({ next, disk, nowUs }: { readonly next: number; readonly disk: number; readonly nowUs: number }) {
		this.next = next;
		this.disk = disk;
		this.heardUs = nowUs;
	}

	get mayAppend(): boolean {
		if (this.snapshot !== null) return false;
		return this.probing ? !this.#probeSent : this.#inFlight.length < inFlightMax;
	}

	/** Call this after sending an append up to `lastIndex`. */
	sent(lastIndex: number, isEmpty: boolean): void {
		if (this.probing) this.#probeSent = true;
		else if (!isEmpty) {
			this.#inFlight.push(lastIndex);
			this.next = lastIndex + 1;
		}
	}

	/** A heartbeat is due. Earlier messages may be lost, so a probe or a piece can be sent again (thesis 3.7). */
	retry(): void {
		this.#probeSent = false;
		if (this.snapshot !== null) this.snapshot.sent = false;
	}

	/** @returns whether this is new */
	acknowledged(index: number): boolean {
		const hasAdvanced = index > this.match;
		if (hasAdvanced) this.match = index;
		this.next = Math.max(this.next, index + 1);
		if (this.snapshot !== null && this.match >= this.snapshot.snapshot.index) this.snapshot = null;
		if (this.snapshot === null && this.probing) {
			this.probing = false;
			this.next = this.match + 1;
		}
		this.#probeSent = false;
		this.#inFlight = this.#inFlight.filter((sentIndex) => sentIndex > index);
		return hasAdvanced;
	}

	/** Its log is shorter than what it once acknowledged: it has lost its disk and starts again. */
	noteLostDisk(lastIndex: number): void {
		this.match = lastIndex;
		this.next = lastIndex + 1;
		this.probing = true;
		this.#probeSent = false;
		this.#inFlight = [];
	}

	/** @returns false if the answer is outdated by a later one */
	refused(refusedIndex: number, next: number): boolean {
		if (refusedIndex <= this.match || (this.probing && refusedIndex !== this.next - 1)) return false;
		this.probing = true;
		this.#probeSent = false;
		this.#inFlight = [];
		this.next = Math.max(this.match + 1, Math.min(next, refusedIndex));
		return true;
	}
}
