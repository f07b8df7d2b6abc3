/** Reads one block of a file, for work that runs beside the block. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { pullShards } from "../blocks/rebuild-part.ts";
import { type BlockRecord, keys, type Settings } from "../records.ts";
import { joinShards } from "./blocks.ts";

export interface BlockContent {
	readonly content: Uint8Array;
	/** The bytes that came from other nodes. */
	readonly fetchedBytes: number;
}

/** Asks this node first, if it has a copy. @returns null if no copy is available now */
export function* readBlock(ctx: NodeContext, store: StoreClient, block: string): Task<BlockContent | null> {
	const read = yield* store.read([
		{ do: "get", key: keys.blocks + block },
		{ do: "get", key: keys.settings },
	]);
	if (!read.ok) return null;
	const [[found], [settings]] = read.value;
	if (found === undefined || settings === undefined) return null;
	const record = found.value as BlockRecord;
	const { hopUs, checksums } = settings.value as Settings;
	const distanceOf = (machine: string): number => (machine === ctx.self.name ? 0 : 1);
	const sources = record.shards.map(({ bytes, sum, at }, shard) => {
		const machines = at.map(([machine]) => machine).sort((a, b) => distanceOf(a) - distanceOf(b));
		return { shard, bytes, sum, machines };
	});
	let fetchedBytes = 0;
	const shards = yield* pullShards(ctx, sources, record.needed, {
		block,
		waitUs: 2 * hopUs,
		checksums,
		onReceived(machine, bytes) {
			if (machine !== ctx.self.name) fetchedBytes += bytes;
		},
	});
	return shards === null ? null : { content: joinShards(shards, record.bytes, record.needed), fetchedBytes };
}
