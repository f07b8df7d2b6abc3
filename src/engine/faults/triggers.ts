/**
 * Watches a run for the events after which a fault does most harm: disk writes, syncs, and the messages sent around
 * them. The caller stops the run there, to inject a fault directly after the event.
 */

import type { EventObserver } from "../../core/log-sink.ts";
import { kindId, offsetOf, recordNodeWord } from "../../shared/events/event-record.ts";

/**
 * - `written`: a write that is not synced yet
 * - `sentBeforeSync`: a message from a node with writes that are not synced yet
 * - `synced`: a sync
 * - `sentAfterSync`: the first message after a sync to this receiver
 * - `sent`: any message to another node
 */
export const triggerKinds = ["written", "sentBeforeSync", "synced", "sentAfterSync", "sent"] as const;
export type TriggerKind = (typeof triggerKinds)[number];

export interface Trigger {
	readonly kind: TriggerKind;
	readonly node: number;
	/** -1 unless the trigger is a message. */
	readonly receiver: number;
}

const sentId = kindId("messageSent");
const writtenId = kindId("diskWritten");
const syncedId = kindId("diskSynced");
const crashedId = kindId("nodeCrashed");
const lostId = kindId("diskLost");
const wipedId = kindId("diskWiped");
const sentToOffset = offsetOf("messageSent", "to");
const writtenDriveOffset = offsetOf("diskWritten", "drive");
const syncedDriveOffset = offsetOf("diskSynced", "drive");

interface Disk {
	/** Drives with writes that are not synced. */
	readonly unsynced: Set<number>;
	/** Receivers of messages since the last sync. */
	readonly receivers: Set<number>;
	hasSentBeforeSync: boolean;
	hasSynced: boolean;
}

export class TriggerWatch implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([sentId, writtenId, syncedId, crashedId, lostId, wipedId]);
	readonly #disks = new Map<number, Disk>();
	#matches: ((trigger: Trigger) => boolean) | null = null;
	#matched: Trigger | null = null;
	/** Whether the most recently crashed node had sent messages while it had unsynced writes. */
	#hadSentBeforeSync = false;
	/** Called when an event matches the predicate given to `waitFor`. */
	onMatch: () => void = () => {};
	/** Called when a node loses disk data that its sent messages may depend on. */
	onDataLost: () => void = () => {};

	waitFor(matches: ((trigger: Trigger) => boolean) | null): void {
		this.#matches = matches;
		this.#matched = null;
	}

	get found(): Trigger | null {
		return this.#matched;
	}

	#getOrCreateDisk(node: number): Disk {
		let disk = this.#disks.get(node);
		if (disk === undefined) {
			disk = { unsynced: new Set(), receivers: new Set(), hasSentBeforeSync: false, hasSynced: false };
			this.#disks.set(node, disk);
		}
		return disk;
	}

	onEvent(words: Int32Array, start: number): void {
		const node = words[start + recordNodeWord] as number;
		const disk = this.#getOrCreateDisk(node);
		switch (words[start]) {
			case writtenId:
				disk.unsynced.add(words[start + writtenDriveOffset] as number);
				this.#check("written", node);
				return;
			case syncedId:
				disk.unsynced.delete(words[start + syncedDriveOffset] as number);
				disk.receivers.clear();
				disk.hasSentBeforeSync = false;
				disk.hasSynced = true;
				this.#check("synced", node);
				return;
			case crashedId:
				this.#hadSentBeforeSync = disk.hasSentBeforeSync;
				this.#disks.delete(node);
				return;
			case lostId:
				if (this.#hadSentBeforeSync) this.onDataLost();
				return;
			case wipedId:
				this.onDataLost();
				return;
			case sentId:
				this.#onSent(disk, node, words[start + sentToOffset] as number);
				return;
		}
	}

	#onSent(disk: Disk, node: number, receiver: number): void {
		if (receiver === node) return;
		if (disk.unsynced.size > 0) {
			disk.hasSentBeforeSync = true;
			this.#check("sentBeforeSync", node, receiver);
		} else if (disk.hasSynced && !disk.receivers.has(receiver)) this.#check("sentAfterSync", node, receiver);
		disk.receivers.add(receiver);
		this.#check("sent", node, receiver);
	}

	#check(kind: TriggerKind, node: number, receiver = -1): void {
		if (this.#matched !== null || this.#matches === null) return;
		const trigger = { kind, node, receiver };
		if (!this.#matches(trigger)) return;
		this.#matched = trigger;
		this.onMatch();
	}
}
