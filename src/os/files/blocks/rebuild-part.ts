/**
 * Gets a part from other nodes. A copy is requested from a node that has one. A shard of a coded block can also be
 * computed from six other shards. The result is accepted only if its checksum equals the one in the block's record.
 */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { crc32c } from "../checksum.ts";
import { dataShards, type NumberedShard, restoreShard } from "../erasure/reed-solomon.ts";
import { doubtMessage, type MakeRequest, type ReadReply, readMessage } from "../protocol.ts";
import { parsePart, partName } from "../records.ts";

type Source = MakeRequest["sources"][number];

export interface PullOptions {
	readonly block: string;
	readonly waitUs: number;
	/** False: data is accepted without checking it. */
	readonly checksums: boolean;
	/** Called after each answer or timeout, with its duration in microseconds. */
	onAnswer?(machine: string, tookUs: number, isAnswer: boolean): void;
	/** Called for each accepted shard. */
	onReceived?(machine: string, bytes: number): void;
}

/** One shard, from the first node that sends it correctly. */
function* pullShard(
	ctx: NodeContext,
	{ shard, sum, bytes, machines }: Source,
	options: PullOptions,
): Task<Uint8Array | null> {
	const part = partName(options.block, shard);
	for (const machine of machines) {
		const startedUs = ctx.monoUs();
		const reply = yield* ctx.call<ReadReply>(machine, readMessage, { part }, { timeoutUs: options.waitUs });
		options.onAnswer?.(machine, ctx.monoUs() - startedUs, reply.ok);
		if (!reply.ok || reply.body.kind !== "bytes" || !(reply.body.bytes instanceof Uint8Array)) continue;
		const given = reply.body;
		if (!options.checksums || (given.bytes.length === bytes && crc32c(given.bytes) === sum)) {
			options.onReceived?.(machine, given.bytes.length);
			return given.bytes;
		}
		ctx.send(machine, doubtMessage, { part, copy: given.copy });
	}
	return null;
}

/**
 * Six different shards, requested at the same time; if one fails, another one is tried. @returns null if there are not
 * enough
 */
export function* pullShards(
	ctx: NodeContext,
	sources: readonly Source[],
	needed: number,
	options: PullOptions,
): Task<readonly NumberedShard[] | null> {
	const found: NumberedShard[] = [];
	const waiting = [...sources];
	while (found.length < needed) {
		const missing = needed - found.length;
		if (waiting.length < missing) return null;
		const done = ctx.signal<null>();
		let open = missing;
		for (const source of waiting.splice(0, missing)) {
			ctx.spawn(
				(function* (): Task {
					const bytes = yield* pullShard(ctx, source, options);
					if (bytes !== null) found.push({ index: source.shard, bytes });
					if (--open === 0) done.fire(null);
				})(),
			);
		}
		yield* done.wait();
	}
	return found.slice(0, needed);
}

/** @returns the part for an order, or null */
export function* makePart(ctx: NodeContext, request: MakeRequest): Task<Uint8Array | null> {
	const address = parsePart(request.part);
	if (address === null) return null;
	// Checked even with `checksums: off`, where nothing else would keep a repair from spreading corrupted data.
	const options: PullOptions = { block: address.block, waitUs: request.waitUs, checksums: true };
	const own = request.sources.find(({ shard }) => shard === address.shard);
	if (own !== undefined) {
		const bytes = yield* pullShard(ctx, own, options);
		if (bytes !== null || request.needed === 1) return bytes;
	}
	if (request.needed !== dataShards) return null;
	const others = request.sources.filter(({ shard }) => shard !== address.shard);
	const shards = yield* pullShards(ctx, others, request.needed, options);
	const made = shards === null ? null : restoreShard(shards, address.shard);
	return made !== null && crc32c(made) === request.sum ? made : null;
}
