/** Reads blocks for a Python process. It waits for a block without an available copy, until the link is closed. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { inParallel } from "../../common/in-parallel.ts";
import { joinBytes } from "../../common/utf8.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { type BlockContent, readBlock } from "../../files/client/read-block.ts";
import type { HomeLink } from "./home-link.ts";
import { lineFeed } from "./key-lines.ts";
import { processTimer } from "./protocol.ts";
import type { MapStage } from "./system-calls.ts";

const retryUs = 250_000;
const parallelReadsMax = 8;

export interface BlockReader {
	readonly ctx: NodeContext;
	readonly store: StoreClient;
	readonly link: HomeLink;
}

/** Incomplete if the link is closed. */
export function* readBlocks({ ctx, store, link }: BlockReader, blocks: readonly string[]): Task<BlockContent> {
	const contents = blocks.map((): Uint8Array => new Uint8Array());
	const queue = [...blocks.entries()];
	let fetchedBytes = 0;
	yield* inParallel(ctx, { queue, limit: parallelReadsMax }, function* ([index, block]) {
		if (link.isClosed) return;
		const result = yield* readBlock(ctx, store, block);
		link.isStalled = result === null;
		if (result === null) {
			yield* ctx.sleep(retryUs, processTimer);
			queue.push([index, block]);
			return;
		}
		contents[index] = result.content;
		fetchedBytes += result.fetchedBytes;
	});
	return { content: joinBytes(contents), fetchedBytes };
}

/**
 * A mapper's lines: it skips the first one, unless that begins the file, and reads on through the next block's first one.
 * `fetchedBytes` counts only its own block.
 * @source Hadoop's LineRecordReader
 */
export function* readSplit(reader: BlockReader, { blocks, isFirst }: MapStage): Task<BlockContent> {
	const { content, fetchedBytes } = yield* readBlocks(reader, blocks.slice(0, 1));
	const firstLineEnd = content.indexOf(lineFeed);
	if (!isFirst && firstLineEnd < 0) return { content: new Uint8Array(), fetchedBytes };
	const pieces = [isFirst ? content : content.subarray(firstLineEnd + 1)];
	for (const block of blocks.slice(1)) {
		const next = (yield* readBlocks(reader, [block])).content;
		const lineEnd = next.indexOf(lineFeed);
		pieces.push(lineEnd < 0 ? next : next.subarray(0, lineEnd + 1));
		if (lineEnd >= 0) break;
	}
	return { content: joinBytes(pieces), fetchedBytes };
}
