/**
 * The kernel's mirror of every drive, rebuilt from disk events. A crash destroys the node's own copy, so this module decides what
 * survives: all synced writes, plus a random outcome for each unsynced one. The inspector reads disk contents from here too.
 */
import { fullRange } from "../shared/byte-range.ts";
import { decodeRange, type PlainValue } from "../shared/codec.ts";
import { assert } from "../shared/errors.ts";
import { bodyOf, offsetOf } from "../shared/event-record.ts";
import { diskOperations } from "../shared/event-schema.ts";
import type { Plan } from "../shared/plan.ts";
import type { DriveImage } from "./executor.ts";
import { type DiskOperation, DriveFiles, tornRecord } from "./node/drive-files.ts";
import { type Philox, purposes, ratioOf } from "./random.ts";

interface PendingWrite {
	readonly diskSequence: number;
	readonly operation: DiskOperation;
	readonly path: string;
	readonly record: Uint8Array;
}

interface MirroredDrive {
	durable: DriveFiles;
	pending: PendingWrite[];
	isDead: boolean;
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

	onWritten(node: number, words: Int32Array, start: number): void {
		const [path, record] = decodeRange(fullRange(bodyOf(words, start))) as [string, Uint8Array];
		const operation = diskOperations[words[start + writtenOperationOffset] as number] as DiskOperation;
		this.#drive(node, words[start + writtenDriveOffset] as number).pending.push({
			diskSequence: words[start + writtenSequenceOffset] as number,
			operation,
			path,
			record,
		});
	}

	/** A drive executes operations in order, so a sync makes all earlier writes durable. */
	onSynced(node: number, words: Int32Array, start: number): void {
		const drive = this.#drive(node, words[start + syncedDriveOffset] as number);
		for (const write of drive.pending) drive.durable.apply(write);
		drive.pending = [];
	}

	/**
	 * Resolves each unsynced write independently (a drive cache may reorder): torn with the plan's `tornRatio`, otherwise lost or
	 * persisted with equal probability. The draw is keyed by the write, so other crashes do not affect it.
	 */
	onCrash(node: number): { readonly lost: number; readonly torn: number } {
		const tornRatio = this.#plan.nodes[node]?.disk.tornRatio ?? 0;
		let lost = 0;
		let torn = 0;
		for (const [index, drive] of this.#drives[node] as Map<number, MirroredDrive>) {
			for (const write of drive.pending) {
				this.#philox.draw(purposes.disk, (node << 12) | index, write.diskSequence, 1);
				if (ratioOf(this.#philox.w0) < tornRatio && write.operation !== "remove") {
					drive.durable.apply({ ...write, record: tornRecord });
					torn++;
				} else if (ratioOf(this.#philox.w1) < 0.5) lost++;
				else drive.durable.apply(write);
			}
			drive.pending = [];
		}
		return { lost, torn };
	}

	/** Erases the node's drives. Failed drives stay failed. */
	wipe(node: number): void {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		for (const [index, { isDead }] of drives) if (!isDead) drives.delete(index);
		(this.#wipeCounts[node] as number)++;
	}

	/** Fails a drive permanently and discards its contents. */
	fail(node: number, index: number): void {
		const drive = this.#drive(node, index);
		drive.durable = new DriveFiles();
		drive.pending = [];
		drive.isDead = true;
	}

	isDead(node: number, index: number): boolean {
		return this.#drives[node]?.get(index)?.isDead ?? false;
	}

	/** Durable contents of each of the node's drives, in drive order. */
	images(node: number): DriveImage[] {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		const count = this.#plan.nodes[node]?.disk.drives ?? 0;
		const generation = 1 + (this.#wipeCounts[node] ?? 0);
		return Array.from({ length: count }, (_, index) => {
			const drive = drives.get(index);
			if (drive?.isDead) return { files: [], isDead: true };
			return { files: drive?.durable.image().files ?? [], generation };
		});
	}

	/** For the inspector: each drive's durable files and unsynced writes. */
	inspect(node: number): PlainValue {
		const drives = this.#drives[node] as Map<number, MirroredDrive>;
		return [...drives.keys()]
			.sort((a, b) => a - b)
			.map((index) => {
				const drive = drives.get(index) as MirroredDrive;
				const files = drive.durable
					.image()
					.files.map(({ path, records }) => ({ path, records: records.map((record) => (record.length === 0 ? "(torn)" : decodeRange(fullRange(record)))) }));
				if (drive.isDead) return { drive: index, dead: true, files, unsynced: [] };
				return { drive: index, files, unsynced: drive.pending.map(({ operation, path }) => `${operation} ${path}`) };
			});
	}

	#drive(node: number, index: number): MirroredDrive {
		const drives = this.#drives[node];
		assert(drives !== undefined, `node ${node} exists`);
		let drive = drives.get(index);
		if (drive === undefined) {
			drive = { durable: new DriveFiles(), pending: [], isDead: false };
			drives.set(index, drive);
		}
		return drive;
	}
}
