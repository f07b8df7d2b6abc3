/**
 * A snapshot of a running system. Each member records its own state, and then the messages that arrive on each channel
 * before the marker of that channel. If channels keep their order, the recorded states are consistent. Pure: markers
 * and messages in, markers and the finished part out.
 *
 * @source Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems (TOCS 1985),
 * section 3: marker-sending and marker-receiving rules
 */

/** One member's part of a snapshot. */
export interface SnapshotPart<State, Item> {
	readonly snapshot: number;
	readonly state: State;
	/** Messages that were in transit to this member, in order of arrival. */
	readonly inChannels: readonly Item[];
}

export interface SnapshotPort<State, Item> {
	/** The member's state at this moment. */
	state(): State;
	/** Sends a marker on every outgoing channel, before any later message. */
	sendMarkers(snapshot: number): void;
	finished(part: SnapshotPart<State, Item>): void;
}

interface Recording<State, Item> {
	readonly snapshot: number;
	readonly state: State;
	readonly inChannels: Item[];
	/** Members whose marker has not arrived. */
	readonly open: Set<number>;
}

export class ChandyLamport<State, Item> {
	readonly #others: readonly number[];
	readonly #port: SnapshotPort<State, Item>;
	#recording: Recording<State, Item> | null = null;
	/** The latest snapshot; there is one at a time. */
	#latest = 0;

	constructor(others: readonly number[], port: SnapshotPort<State, Item>) {
		this.#others = others;
		this.#port = port;
	}

	get isRecording(): boolean {
		return this.#recording !== null;
	}

	/** Starts a snapshot; numbers increase. Ignored while another one is in progress. */
	begin(snapshot: number): void {
		if (this.#recording !== null || snapshot <= this.#latest) return;
		this.#record(snapshot);
		this.#finishIfClosed();
	}

	/** A marker has arrived: the channel from `from` is complete, and the first marker starts the recording. */
	marker(from: number, snapshot: number): void {
		if (snapshot > this.#latest && this.#recording === null) this.#record(snapshot);
		if (this.#recording?.snapshot !== snapshot) return;
		this.#recording.open.delete(from);
		this.#finishIfClosed();
	}

	/** A message of the program has arrived on the channel from `from`. Call this before it changes the state. */
	message(from: number, item: Item): void {
		if (this.#recording?.open.has(from)) this.#recording.inChannels.push(item);
	}

	#record(snapshot: number): void {
		this.#latest = snapshot;
		this.#recording = { snapshot, state: this.#port.state(), inChannels: [], open: new Set(this.#others) };
		this.#port.sendMarkers(snapshot);
	}

	#finishIfClosed(): void {
		const done = this.#recording;
		if (done === null || done.open.size > 0) return;
		this.#recording = null;
		this.#port.finished({ snapshot: done.snapshot, state: done.state, inChannels: done.inChannels });
	}
}

/** One marker on each channel, if there are channels between all members. */
export function markersPerSnapshot(members: number): number {
	return members * (members - 1);
}
