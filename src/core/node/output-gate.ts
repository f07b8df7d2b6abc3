/**
 * Output commit: messages, facts and `ask` responses that follow a write are held until that write is synced, so no
 * other node or check depends on state that a crash could undo. A service can update memory, write and reply in one
 * handler; the gate issues the sync.
 *
 * On by default. Services that opt out (`outputCommit` in their definition) either sync only the one of many drives
 * that a reply concerns (files-blocks, drives) or write only recomputable data (origin). `sync: off` disables it for
 * store and quorum-store, so that a lab can demonstrate the mistake.
 *
 * It does not protect against a wipe, which erases synced writes too: see `Drive.generation`.
 *
 * @source Strom and Yemini, Optimistic Recovery in Distributed Systems (ACM TOCS 3, 1985), section 2: output is
 * committed when the state it depends on can be recovered
 */

import { formatStopReason } from "../../shared/events/recorded-texts.ts";
import type { DiskResult, Drive, PlainValue, Task } from "../node-api.ts";
import type { RunningDrive } from "./drive.ts";
import type { TaskRunner } from "./tasks.ts";
import type { TraceContext } from "./trace.ts";

interface HeldOutput {
	/** Number of the last write that must be synced first. */
	readonly afterWrite: number;
	readonly trace: TraceContext;
	readonly emit: () => void;
}

export class OutputGate {
	/** Wrappers for the service to use, which track its writes. */
	readonly drives: readonly Drive[];
	readonly #drives: readonly TrackedDrive[];
	readonly #tasks: TaskRunner;
	#writeCount = 0;
	#held: HeldOutput[] = [];

	constructor(drives: readonly RunningDrive[], tasks: TaskRunner) {
		this.#tasks = tasks;
		this.#drives = drives.map(
			(drive) => new TrackedDrive(drive, { nextWrite: () => ++this.#writeCount, onSynced: () => this.#release() }),
		);
		this.drives = this.#drives;
	}

	/** Whether new output must be held: a write is unsynced, or earlier output is still held. */
	get isClosed(): boolean {
		return (
			this.#writeCount > 0 &&
			(this.#held.length > 0 || this.#drives.some(({ oldestUnsynced }) => oldestUnsynced <= this.#writeCount))
		);
	}

	/** Calls `emit` once all writes so far are synced. Held output keeps its order. */
	hold(emit: () => void): void {
		this.#held.push({ afterWrite: this.#writeCount, trace: this.#tasks.trace, emit });
	}

	/**
	 * Group commit, called after every handler: syncs each drive that held output waits for, unless it is already
	 * syncing.
	 */
	sync(): void {
		if (this.#held.length === 0) return;
		const last = this.#held[this.#held.length - 1] as HeldOutput;
		for (const drive of this.#drives)
			if (drive.oldestUnsynced <= last.afterWrite && !drive.isSyncing) drive.syncOrCrash();
	}

	#release(): void {
		const { trace } = this.#tasks;
		const oldestUnsynced = this.#drives.reduce(
			(oldest, drive) => Math.min(oldest, drive.oldestUnsynced),
			Number.POSITIVE_INFINITY,
		);
		const firstBlocked = this.#held.findIndex(({ afterWrite }) => afterWrite >= oldestUnsynced);
		const released = this.#held.splice(0, firstBlocked < 0 ? this.#held.length : firstBlocked);
		for (const held of released) {
			this.#tasks.trace = held.trace;
			held.emit();
		}
		this.#tasks.trace = trace;
	}
}

interface WriteTracker {
	/** Allocates a write number, from one counter for all drives. */
	nextWrite(): number;
	/** Called after each successful sync. */
	onSynced(): void;
}

/** Wraps a drive to track its unsynced writes. */
class TrackedDrive implements Drive {
	readonly #drive: RunningDrive;
	readonly #tracker: WriteTracker;
	/** Numbers of the unsynced writes, oldest first. */
	#unsynced: number[] = [];
	#pendingSyncCount = 0;

	constructor(drive: RunningDrive, tracker: WriteTracker) {
		this.#drive = drive;
		this.#tracker = tracker;
	}

	/** Number of the oldest unsynced write, or Infinity. */
	get oldestUnsynced(): number {
		return this.#unsynced[0] ?? Number.POSITIVE_INFINITY;
	}

	get isSyncing(): boolean {
		return this.#pendingSyncCount > 0;
	}

	put(path: string, value: PlainValue): Task<DiskResult> {
		this.#unsynced.push(this.#tracker.nextWrite());
		return this.#drive.put(path, value);
	}

	append(path: string, record: PlainValue): Task<DiskResult> {
		this.#unsynced.push(this.#tracker.nextWrite());
		return this.#drive.append(path, record);
	}

	remove(path: string): Task<DiskResult> {
		this.#unsynced.push(this.#tracker.nextWrite());
		return this.#drive.remove(path);
	}

	sync(): Task<DiskResult> {
		return this.#sync(() => undefined);
	}

	/** The gate's own sync. Crashes the node on failure, because held output could never be released. */
	syncOrCrash(): void {
		this.#sync(() => {
			throw new Error(formatStopReason({ code: "driveFailed" }));
		});
	}

	/** Drives are sequential, so a sync covers every write started before it. */
	#sync(onFailure: () => void): Task<DiskResult> {
		const newestWrite = this.#unsynced[this.#unsynced.length - 1] ?? 0;
		this.#pendingSyncCount++;
		return this.#drive.sync((isSuccess) => {
			this.#pendingSyncCount--;
			if (!isSuccess) return onFailure();
			this.#unsynced = this.#unsynced.filter((write) => write > newestWrite);
			this.#tracker.onSynced();
		});
	}

	get(path: string): Task<DiskResult<PlainValue>> {
		return this.#drive.get(path);
	}

	records(path: string): Task<DiskResult<readonly PlainValue[]>> {
		return this.#drive.records(path);
	}

	list(prefix: string): readonly string[] {
		return this.#drive.list(prefix);
	}

	usedBytes(): number {
		return this.#drive.usedBytes();
	}

	get capacityBytes(): number {
		return this.#drive.capacityBytes;
	}

	get isDead(): boolean {
		return this.#drive.isDead;
	}

	get generation(): number {
		return this.#drive.generation;
	}
}
