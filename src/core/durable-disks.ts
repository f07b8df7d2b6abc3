/**
 * The kernel's mirror of every drive, rebuilt from disk events. A crash destroys the node's own copy, so this module
 * decides what survives: all synced writes, plus a random outcome for each unsynced one. The inspector reads disk
 * contents from here too.
 */

import { decodeRange, type PlainValue } from "../shared/codec.ts";
import { fullRange } from "../shared/encoding/byte-range.ts";
import { assert } from "../shared/errors.ts";
import { bodyOf, offsetOf } from "../shared/events/event-record.ts";
import { diskOperations } from "../shared/events/event-schema.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { DriveImage } from "./executor.ts";
import { type DiskOperation, DriveFiles, tornRecord } from "./node/drive-files.ts";
import { type Philox, purposes, wordToRatio } from "./random.ts";

interface UnsyncedWrite {
	readonly diskSequence: number;
	readonly operation: DiskOperation;
	readonly path: string;
	readonly record: Uint8Array;
}

interface MirroredDrive {
	durable: DriveFiles;
	unsynced: UnsyncedWrite[];
	isFailed: boolean;
}

const writtenDriveOffset = offsetOf("diskWritten", "drive");
const writtenSequenceOffset = offsetOf("diskWritten", "diskSequence");
const writtenOperationOffset = offsetOf("diskWritten", "operation");
const syncedDriveOffset = offsetOf("diskSynced", "drive");

export class DurableDisks {
	readonly #plan: Plan;
	readonly #philox: Philox;
	/** Per node. Created lazily, so that thousands of unused drives cost nothing. */
	readonly #drives: Map<number, MirroredDrive>[];
	/** Per node: how often its drives have been wiped. */
	readonly #wipeCounts: number[];

	constructor(plan: Plan, philox: Philox) {
		this.#plan = plan;
		this.#philox = philox;
		this.#drives = plan.nodes.map(() => new Map());
		this.#wipeCounts = plan.nodes.map(() => 0);
	}

	/** Applies the `diskWritten` record at `start`. */
	onWritten(node: number, words: Int32Array, start: number): void {
		const [path, record] = decodeRange(fullRange(bodyOf(words, start))) as [string, Uint8Array];
		const operation = diskOperations[words[start + writtenOperationOffset] as number] as DiskOperation;
		this.#getOrCreateDrive(node, words[start + writtenDriveOffset] as number).unsynced.push({
			diskSequence: words[start + writtenSequenceOffset] as number,
			operation,
			path,
			record,
		});
	}

	/** A drive executes operations in order, so a sync makes all earlier writes durable. */
	onSynced(node: number, words: Int32Array, start: number): void {
		const drive = this.#getOrCreateDrive(node, words[start + syncedDriveOffset] as number);
		for (const write of drive.unsynced) drive.durable.apply(write);
		drive.unsynced = [];
	}

	/**
	 * Resolves each unsynced write independently (a drive cache may reorder): torn (partially written) with the plan's
	 * `tornRatio`, otherwise lost or persisted with equal probability. The random draw is keyed by the write, so other
	 * crashes do not affect it. With the plan's `cacheLossRatio`, all writes of a drive are lost instead.
	 */
	onCrash(node: number): { readonly lost: number; readonly torn: number } {
		const tornRatio = this.#plan.nodes[node]?.disk.tornRatio ?? 0;
		let lostCount = 0;
		let tornCount = 0;
		for (const [driveIndex, drive] of this.#drives[node] as Map<number, MirroredDrive>) {
			if (this.#losesCache(node, driveIndex, drive)) {
				lostCount += drive.unsynced.length;
				drive.unsynced = [];
			}
			for (const write of drive.unsynced) {
				this.#philox.draw(purposes.disk, (node << 12) | driveIndex, write.diskSequence, 1);
				if (wordToRatio(this.#philox.w0) < tornRatio && write.operation !== "remove") {
					drive.durable.apply({ ...write, record: tornRecord });
					tornCount++;
				} else if (wordToRatio(this.#philox.w1) < 0.5) lostCount++;
				else drive.durable.apply(write);
			}
			drive.unsynced = [];
		}
		return { lost: lostCount, torn: tornCount };
	}

	/** Uses a word that the draw for the oldest unsynced write leaves unused. */
	#losesCache(node: number, driveIndex: number, { unsynced: [oldest] }: MirroredDrive): boolean {
		if (oldest === undefined) return false;
		this.#philox.draw(purposes.disk, (node << 12) | driveIndex, oldest.diskSequence, 1);
		return wordToRatio(this.#philox.w2) < (this.#plan.nodes[node]?.disk.cacheLossRatio ?? 0);
	}

	/** Erases the node's drives. Failed drives stay failed. */
	wipe(node: number): void {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		for (const [driveIndex, { isFailed }] of drives) if (!isFailed) drives.delete(driveIndex);
		(this.#wipeCounts[node] as number)++;
	}

	/** Fails a drive permanently and discards its contents. */
	fail(node: number, driveIndex: number): void {
		const drive = this.#getOrCreateDrive(node, driveIndex);
		drive.durable = new DriveFiles();
		drive.unsynced = [];
		drive.isFailed = true;
	}

	isFailed(node: number, driveIndex: number): boolean {
		return this.#drives[node]?.get(driveIndex)?.isFailed ?? false;
	}

	/** Durable contents of each of the node's drives, in drive order. */
	images(node: number): DriveImage[] {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		const count = this.#plan.nodes[node]?.disk.drives ?? 0;
		const generation = 1 + (this.#wipeCounts[node] ?? 0);
		return Array.from({ length: count }, (_, driveIndex): DriveImage => {
			const drive = drives.get(driveIndex);
			if (drive?.isFailed) return { files: [], isFailed: true };
			return { files: drive?.durable.image().files ?? [], generation };
		});
	}

	/** For the inspector: each drive's durable files and unsynced writes. */
	inspect(node: number): PlainValue {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		return [...drives.keys()]
			.sort((a, b) => a - b)
			.map((driveIndex) => {
				const drive = drives.get(driveIndex) as MirroredDrive;
				const files = drive.durable.image().files.map(({ path, records }) => ({
					path,
					records: records.map((record) => (record.length === 0 ? "(torn)" : decodeRange(fullRange(record)))),
				}));
				if (drive.isFailed) return { drive: driveIndex, dead: true, files, unsynced: [] };
				return {
					drive: driveIndex,
					files,
					unsynced: drive.unsynced.map(({ operation, path }) => `${operation} ${path}`),
				};
			});
	}

	#getOrCreateDrive(node: number, driveIndex: number): MirroredDrive {
		const drives = this.#drives[node];
		assert(drives !== undefined, `node ${node} exists`);
		let drive = drives.get(driveIndex);
		if (drive === undefined) {
			drive = { durable: new DriveFiles(), unsynced: [], isFailed: false };
			drives.set(driveIndex, drive);
		}
		return drive;
	}
}
