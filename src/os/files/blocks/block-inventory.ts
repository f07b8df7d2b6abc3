/**
 * The drives of a block server and the copies on them. It finds copies after a restart, detects corrupted ones,
 * publishes a fact for each change, and stores why copies were removed.
 *
 * Must not know: the network, who sends requests, which copies are needed.
 */

import type { NodeContext, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { formatLogEntry, type ReplicaLoss, replicaLossTexts } from "../../../shared/events/recorded-texts.ts";
import { copiesFound, copyHeld } from "../fact-names.ts";
import { overheadBytes } from "../placement.ts";
import type { Report } from "../protocol.ts";
import { BlockDrive, type PartRead, type StoredCopy } from "./block-drive.ts";

const lossesMax = 100;

export interface InventoryOptions {
	readonly sync: boolean;
	readonly checksums: boolean;
	/** A drive has failed or was emptied: parts that are being written to it are lost. */
	onLost(drive: BlockDrive): void;
}

export class BlockInventory {
	readonly drives: readonly BlockDrive[];
	/** The last report to the stewards is outdated. */
	isChanged = false;
	readonly #ctx: NodeContext;
	readonly #options: InventoryOptions;
	readonly #copies = new Map<string, StoredCopy>();
	/** Failed drives that were already reported. */
	readonly #reportedDead = new Set<BlockDrive>();
	#losses: Report["losses"] = [];
	#scrubbed = "";

	constructor(ctx: NodeContext, options: InventoryOptions) {
		this.#ctx = ctx;
		this.#options = options;
		this.drives = ctx.drives.map((drive, index) => new BlockDrive(index, drive));
	}

	get copies(): readonly StoredCopy[] {
		return [...this.#copies.values()];
	}

	get losses(): Report["losses"] {
		return this.#losses;
	}

	copyOf(part: string): StoredCopy | undefined {
		return this.#copies.get(part);
	}

	/**
	 * Reads the drives when the node starts. Empty drives are taken into use after the fact that they are empty: a crash
	 * in between would hide it.
	 */
	*load(): Task {
		const wiped = this.drives.map(({ isKnown }) => !isKnown);
		for (const drive of this.drives) for (const copy of yield* drive.load()) yield* this.#register(copy);
		this.#ctx.fact(copiesFound, {
			wiped,
			copies: this.copies.map(({ part, copy, drive }) => [part, copy, drive] as const),
		});
		for (const drive of this.drives) if (!drive.isKnown && !drive.isDead) yield* drive.claim();
		this.isChanged = true;
	}

	/**
	 * After a crash before a removal was synced, a part can have two copies. The later copy is kept: the earlier one was
	 * removed before the later one was made, perhaps because it was corrupted.
	 */
	*#register(copy: StoredCopy): Task {
		const other = this.#copies.get(copy.part);
		const isLater = other === undefined || other.copy < copy.copy;
		if (isLater) this.#copies.set(copy.part, copy);
		const surplus = isLater ? other : copy;
		if (surplus !== undefined) yield* this.driveOf(surplus).remove(surplus.part, surplus.copy);
	}

	driveOf({ drive }: Pick<StoredCopy, "drive">): BlockDrive {
		return required(this.drives[drive], "the drive of a copy");
	}

	/** The working drive with the most free space, if that is enough. */
	driveFor(bytes: number): BlockDrive | undefined {
		const [best] = this.drives.filter(({ isKnown }) => isKnown).sort((a, b) => b.free - a.free);
		return best !== undefined && best.free >= bytes + overheadBytes ? best : undefined;
	}

	add(copy: StoredCopy): void {
		this.#copies.set(copy.part, copy);
		this.isChanged = true;
		this.#ctx.fact(copyHeld, {
			key: copy.part,
			copy: copy.copy,
			drive: copy.drive,
			bytes: copy.bytes,
			isSynced: this.#options.sync,
		});
	}

	/**
	 * Reads a copy. A corrupted one is removed, so that the steward replaces it. One that cannot be read now is kept: a
	 * passing read error must not destroy what may be the last copy.
	 */
	*read(copy: StoredCopy): Task<PartRead> {
		const read = yield* this.driveOf(copy).read(copy, this.#options.checksums);
		if (!read.ok && read.why !== "unreadable" && this.#copies.get(copy.part) === copy) {
			this.#ctx.log(
				formatLogEntry({ code: "replicaLost", part: copy.part, drive: copy.drive, cause: read.why }),
				"warn",
			);
			this.#ctx.spawn(this.#discard(copy, read.why));
		}
		return read;
	}

	/** The copy is no longer needed. */
	*drop(copy: StoredCopy): Task {
		yield* this.#discard(copy, "unwanted");
	}

	/**
	 * Checks one copy, each time the next one. Otherwise the copies of a file that nobody opens could be corrupted one by
	 * one, until no good one is left to repair from.
	 */
	*scrub(): Task {
		const parts = [...this.#copies.keys()].sort();
		const next = parts.find((part) => part > this.#scrubbed) ?? parts[0];
		if (next === undefined) return;
		this.#scrubbed = next;
		yield* this.read(required(this.#copies.get(next), "the copy to scrub"));
	}

	/** Detects drives that have failed, were emptied or were replaced. */
	checkDrives(): void {
		for (const drive of this.drives) {
			if (drive.isDead && !this.#reportedDead.has(drive)) this.#lose(drive, "dead");
			else if (!drive.isKnown && !drive.isDead) {
				this.#lose(drive, "emptied");
				this.#ctx.spawn(drive.claim());
			}
		}
	}

	#lose(drive: BlockDrive, why: "dead" | "emptied"): void {
		this.#ctx.log(`drive ${drive.index}: ${replicaLossTexts[why]}`, "warn");
		if (why === "dead") this.#reportedDead.add(drive);
		for (const copy of this.copies) if (copy.drive === drive.index) this.#release(copy, why);
		this.isChanged = true;
		this.#options.onLost(drive);
	}

	*#discard(copy: StoredCopy, why: ReplicaLoss): Task {
		if (this.#copies.get(copy.part) !== copy) return;
		this.#release(copy, why);
		yield* this.driveOf(copy).remove(copy.part, copy.copy);
	}

	#release(copy: StoredCopy, why: ReplicaLoss): void {
		const wasHarmed = why === "emptied" || why === "dead" || !this.driveOf(copy).isKnown;
		this.#copies.delete(copy.part);
		this.#losses = [...this.#losses.slice(1 - lossesMax), [copy.part, copy.copy, replicaLossTexts[why]]];
		this.isChanged = true;
		this.#ctx.fact(copyHeld, { key: copy.part, gone: true, copy: copy.copy, why: replicaLossTexts[why], wasHarmed });
	}
}
