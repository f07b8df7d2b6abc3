/**
 * Writes the blocks of a file, a few at a time, each as copies or as shards. The file system chooses the nodes. Returns
 * the location of each block, or an error.
 *
 * Must not know: names, the open record, whether the file will be completed.
 */

import type { NodeContext, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import type { TransferObserver } from "../contract.ts";
import { dataShards } from "../erasure/reed-solomon.ts";
import type { Taken } from "../placement.ts";
import { type BlockRecord, blockName, partName, type Settings, type ShardRecord } from "../records.ts";
import { type CutBlock, cutBlocks } from "./blocks.ts";
import type { ClusterView } from "./cluster-view.ts";
import { type Refusal, refuse } from "./refusal.ts";
import { PartWriter, pauseTimer, pauseUs } from "./write-part.ts";

/** Number of blocks that are written at the same time. */
const blocksAtOnce = 4;

export interface ContentToWrite {
	readonly path: string;
	readonly content: Uint8Array;
	/** 0: coded. */
	readonly copies: number;
	readonly id: string;
	readonly deadlineUs: number;
	readonly observer?: TransferObserver | undefined;
}

export class BlockWriter {
	readonly #ctx: NodeContext;
	readonly #view: ClusterView;
	readonly #settings: Settings;
	readonly #request: ContentToWrite;
	readonly #timesChosen = new Map<string, number>();

	constructor(ctx: NodeContext, view: ClusterView, settings: Settings, request: ContentToWrite) {
		this.#ctx = ctx;
		this.#view = view;
		this.#settings = settings;
		this.#request = request;
	}

	/** @returns one record per block, or an error */
	*write(): Task<readonly BlockRecord[] | Refusal> {
		const blocks = cutBlocks(this.#request.content, this.#settings, this.#request.copies);
		const { observer } = this.#request;
		const records: BlockRecord[] = [];
		for (let first = 0; first < blocks.length; first += blocksAtOnce) {
			const batch = blocks.slice(first, first + blocksAtOnce);
			const outcomes: (BlockRecord | Refusal)[] = [];
			const writing = batch.map((block, index) =>
				this.#into(
					outcomes,
					index,
					this.#request.copies === 0 ? this.#writeCoded(block) : this.#writeCopied(block, this.#request.copies),
				),
			);
			yield* this.#runAll(writing);
			for (const outcome of outcomes) {
				if ("ok" in outcome) return outcome;
				records.push(outcome);
				const machines = outcome.shards.flatMap(({ at }) => at.map(([machine]) => machine));
				observer?.onBlock(machines, outcome.bytes);
			}
			if (observer?.isCancelled()) return refuse("unavailable", "the save was cancelled; nothing was changed");
		}
		return records;
	}

	*#into<Value>(list: Value[], index: number, task: Task<Value>): Task {
		list[index] = yield* task;
	}

	*#runAll(tasks: readonly Task[]): Task {
		const done = this.#ctx.signal<null>();
		let open = tasks.length;
		if (open === 0) return;
		for (const task of tasks) {
			this.#ctx.spawn(
				(function* (): Task {
					yield* task;
					if (--open === 0) done.fire(null);
				})(),
			);
		}
		yield* done.wait();
	}

	#recordOf(block: CutBlock, wanted: number, needed: number, shards: readonly ShardRecord[]): BlockRecord {
		return {
			path: this.#request.path,
			bytes: block.bytes,
			needed,
			wanted,
			chunkBytes: this.#settings.chunkBytes,
			shards,
			gone: [],
		};
	}

	*#writeCopied(block: CutBlock, copies: number): Task<BlockRecord | Refusal> {
		const shard = required(block.shards[0], "the content of a block");
		// Without a spare copy, one failed drive could lose the file before the steward has made the others.
		const minimum = Math.min(copies, 1 + this.#settings.spare);
		const written = yield* this.#writePart(block, 0, { wanted: copies, minimum, taken: new Map() });
		if (written.places.length < minimum) return this.#refusalFor(written.error, block, minimum, written.places.length);
		return this.#recordOf(block, copies, 1, [{ bytes: shard.bytes.length, sum: shard.sum, at: written.places }]);
	}

	*#writeCoded(block: CutBlock): Task<BlockRecord | Refusal> {
		const minimum = Math.min(block.shards.length, dataShards + this.#settings.spare);
		const taken = new Map<string, Taken>();
		const written: { places: ShardRecord["at"]; error: "full" | "unavailable" | null }[] = block.shards.map(() => ({
			places: [],
			error: null,
		}));
		const storedCount = (): number => written.filter(({ places }) => places.length > 0).length;
		for (let round = 0; ; round++) {
			// Nodes that could store the rest may be available again soon.
			if (round > 0) yield* this.#ctx.sleep(pauseUs + this.#ctx.random.below(pauseUs), pauseTimer);
			const missing = written.flatMap(({ places }, index) => (places.length === 0 ? [index] : []));
			yield* this.#runAll(
				missing.map((index) =>
					this.#into(written, index, this.#writePart(block, index, { wanted: 1, minimum: 0, taken })),
				),
			);
			const mustGiveUp =
				written.some(({ error }) => error === "full") || this.#ctx.monoUs() >= this.#request.deadlineUs;
			if (storedCount() >= minimum || mustGiveUp) break;
		}
		if (storedCount() < minimum)
			return this.#refusalFor(
				written.some(({ error }) => error === "full") ? "full" : "unavailable",
				block,
				minimum,
				storedCount(),
			);
		const shards = block.shards.map(({ bytes, sum }, index) => ({
			bytes: bytes.length,
			sum,
			at: required(written[index], "the result of a shard").places,
		}));
		return this.#recordOf(block, 1, dataShards, shards);
	}

	*#writePart(
		block: CutBlock,
		index: number,
		how: { readonly wanted: number; readonly minimum: number; readonly taken: Map<string, Taken> },
	): Task<{ places: ShardRecord["at"]; error: "full" | "unavailable" | null }> {
		const shard = required(block.shards[index], "the shard to write");
		const part = partName(blockName(this.#request.id, block.index), index);
		const writer = new PartWriter(this.#ctx, this.#view, this.#settings, {
			part,
			...shard,
			...how,
			timesChosen: this.#timesChosen,
			deadlineUs: this.#request.deadlineUs,
		});
		const written = yield* writer.write();
		return { places: written.places, error: written.ok ? null : written.error };
	}

	#refusalFor(error: "full" | "unavailable" | null, block: CutBlock, minimum: number, storedCount: number): Refusal {
		if (error === "full")
			return refuse(
				"full",
				`the drives have no space for block ${block.index + 1} of ${this.#request.path}; nothing was changed`,
			);
		const detail = `only ${pluraliseUngrouped(storedCount, "node")} stored block ${block.index + 1} in time; at least ${minimum} must do so`;
		return refuse("unavailable", `${detail}; nothing was changed`);
	}
}
