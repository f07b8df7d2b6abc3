/**
 * A drive on a running node: operations are sequential, take time, and can fail. What survives a crash is decided by
 * core/durable-disks.ts from the records written here.
 */

import { decodeRange, encode, type PlainValue } from "../../shared/codec.ts";
import { fullRange } from "../../shared/encoding/byte-range.ts";
import type { DiskPlan } from "../../shared/plan/plan.ts";
import type { DriveImage } from "../executor.ts";
import type { DiskResult, Drive, Task } from "../node-api.ts";
import { type Philox, purposes, wordToRatio } from "../random.ts";
import { type DiskOperation, DriveFiles, tornRecord } from "./drive-files.ts";

export type DriveRecord =
	| {
			readonly kind: "written";
			readonly diskSequence: number;
			readonly operation: DiskOperation;
			readonly path: string;
			readonly record: Uint8Array;
	  }
	| { readonly kind: "synced"; readonly diskSequence: number }
	| { readonly kind: "read"; readonly diskSequence: number; readonly bytes: number; readonly path: string }
	| {
			readonly kind: "failed";
			readonly diskSequence: number;
			readonly reason: "full" | "readError" | "notFound" | "corrupt" | "dead";
			readonly path: string;
	  };

/** What a drive needs from its node: the time, sequence numbers, scheduling and event recording. */
export interface DriveHost {
	nowUs(): number;
	nextDiskSequence(): number;
	/** Returns a task that waits until `atUs`, then calls `complete` for its result. */
	completeAt<Value>(atUs: number, complete: () => DiskResult<Value>): Task<DiskResult<Value>>;
	recordDiskEvent(drive: number, record: DriveRecord): void;
}

export class RunningDrive implements Drive {
	readonly #index: number;
	readonly #node: number;
	readonly #plan: DiskPlan;
	readonly #host: DriveHost;
	readonly #philox: Philox;
	readonly #files: DriveFiles;
	#busyUntilUs = 0;
	/** Space reserved by pending writes. */
	#reservedBytes = 0;
	/** True after a permanent failure, which the service API calls `dead`. */
	#isDead: boolean;
	#generation: number;
	#slowdownFactor = 1;
	/** Other data has taken the free space. */
	#isFilled = false;

	constructor(options: {
		readonly index: number;
		readonly node: number;
		readonly plan: DiskPlan;
		readonly image: DriveImage | undefined;
		readonly philox: Philox;
		readonly host: DriveHost;
	}) {
		this.#index = options.index;
		this.#node = options.node;
		this.#plan = options.plan;
		this.#host = options.host;
		this.#philox = options.philox;
		this.#files = new DriveFiles(options.image);
		this.#isDead = options.image?.isFailed ?? false;
		this.#generation = options.image?.generation ?? 1;
	}

	get capacityBytes(): number {
		return this.#plan.capacityBytes;
	}

	get isDead(): boolean {
		return this.#isDead;
	}

	get generation(): number {
		return this.#generation;
	}

	usedBytes(): number {
		return this.#isFilled ? this.#plan.capacityBytes : this.#files.usedBytes;
	}

	list(prefix: string): readonly string[] {
		return this.#files.list(prefix);
	}

	put(path: string, value: PlainValue): Task<DiskResult> {
		return this.#submitWrite("put", path, encode(value));
	}

	append(path: string, record: PlainValue): Task<DiskResult> {
		return this.#submitWrite("append", path, encode(record));
	}

	remove(path: string): Task<DiskResult> {
		return this.#submitWrite("remove", path, tornRecord);
	}

	/** @param onComplete called before the waiting task resumes */
	sync(onComplete?: (isSuccess: boolean) => void): Task<DiskResult> {
		const diskSequence = this.#host.nextDiskSequence();
		return this.#host.completeAt<void>(this.#enqueue(this.#plan.syncUs, 0), () => {
			if (this.#isDead) {
				const failure = this.#fail(diskSequence, "dead", "");
				onComplete?.(false);
				return failure;
			}
			this.#host.recordDiskEvent(this.#index, { kind: "synced", diskSequence });
			onComplete?.(true);
			return { ok: true, value: undefined };
		});
	}

	get(path: string): Task<DiskResult<PlainValue>> {
		return this.#read(path, (records) => {
			const last = records[records.length - 1] as Uint8Array;
			return last.length === 0 ? undefined : decodeRange(fullRange(last));
		});
	}

	records(path: string): Task<DiskResult<readonly PlainValue[]>> {
		return this.#read(path, (records) => {
			const values: PlainValue[] = [];
			for (const record of records) {
				if (record.length === 0) break;
				values.push(decodeRange(fullRange(record)));
			}
			return values;
		});
	}

	/** Delays pending operations by the length of a pause. */
	delayPendingOperations(delayUs: number): void {
		this.#busyUntilUs += delayUs;
	}

	/**
	 * Applies to pending operations too; the caller must move their completion events.
	 * @param retime maps a completion time at the earlier speed to the time at this one
	 */
	setSlowdown(factor: number, retime: (atUs: number) => number): void {
		this.#slowdownFactor = factor;
		this.#busyUntilUs = retime(this.#busyUntilUs);
	}

	/** While filled, a write that needs more space fails. Writes that are already queued have their space. */
	setFilled(isFilled: boolean): void {
		this.#isFilled = isFilled;
	}

	wipe(): void {
		this.#generation++;
		this.#clear();
	}

	/** Fails permanently and discards all files. Pending operations fail at their completion time. */
	failPermanently(): void {
		this.#clear();
		this.#isDead = true;
	}

	#clear(): void {
		for (const path of this.#files.list("")) this.#files.apply({ operation: "remove", path, record: tornRecord });
	}

	#submitWrite(operation: DiskOperation, path: string, record: Uint8Array): Task<DiskResult> {
		const diskSequence = this.#host.nextDiskSequence();
		const change = { operation, path, record };
		const growthBytes = Math.max(0, this.#files.sizeDeltaBytes(change));
		const isFull =
			(this.#isFilled && growthBytes > 0) ||
			this.#files.usedBytes + this.#reservedBytes + growthBytes > this.#plan.capacityBytes;
		if (!isFull) this.#reservedBytes += growthBytes;
		return this.#host.completeAt<void>(this.#enqueue(this.#plan.writeUs, isFull ? 0 : record.length), () => {
			if (this.#isDead) return this.#fail(diskSequence, "dead", path);
			if (isFull) return this.#fail(diskSequence, "full", path);
			this.#reservedBytes -= growthBytes;
			this.#files.apply(change);
			this.#host.recordDiskEvent(this.#index, { kind: "written", diskSequence, operation, path, record });
			return { ok: true, value: undefined };
		});
	}

	#read<Value>(
		path: string,
		decodeRecords: (records: readonly Uint8Array[]) => Value | undefined,
	): Task<DiskResult<Value>> {
		const diskSequence = this.#host.nextDiskSequence();
		const bytes = this.#files.fileBytes(path);
		return this.#host.completeAt<Value>(this.#enqueue(this.#plan.readUs, bytes), () => {
			if (this.#isDead) return this.#fail(diskSequence, "dead", path);
			const records = this.#files.records(path);
			if (records === undefined) return this.#fail(diskSequence, "notFound", path);
			if (this.#plan.readErrorRatio > 0) {
				this.#philox.draw(purposes.disk, (this.#node << 12) | this.#index, diskSequence, 0);
				if (wordToRatio(this.#philox.w0) < this.#plan.readErrorRatio)
					return this.#fail(diskSequence, "readError", path);
			}
			const value = decodeRecords(records);
			if (value === undefined) return this.#fail(diskSequence, "corrupt", path);
			this.#host.recordDiskEvent(this.#index, { kind: "read", diskSequence, bytes, path });
			return { ok: true, value };
		});
	}

	#fail(
		diskSequence: number,
		reason: "full" | "readError" | "notFound" | "corrupt" | "dead",
		path: string,
	): DiskResult<never> {
		this.#host.recordDiskEvent(this.#index, { kind: "failed", diskSequence, reason, path });
		return { ok: false, error: reason };
	}

	/** Queues an operation and returns its completion time. */
	#enqueue(fixedUs: number, bytes: number): number {
		const rate = this.#plan.bytesPerSecond;
		const transferUs = rate === 0 ? 0 : Math.ceil((bytes * 1_000_000) / rate);
		const startUs = Math.max(this.#host.nowUs(), this.#busyUntilUs);
		this.#busyUntilUs = startUs + Math.max(1, fixedUs + transferUs) * this.#slowdownFactor;
		return this.#busyUntilUs;
	}
}
