/**
 * Moves keys between shards, as the primary of either. A shard stops serving a key when it logs a map that gives the key
 * away. The new owner pulls such keys in order, and its next pull lets the old one delete them. Each step is committed
 * in its shard's log before the other shard hears of it, so a new primary can continue.
 */
import type { Task } from "../../core/node-api.ts";
import { encode } from "../../shared/codec.ts";
import { backOff, LeaderSearch } from "../store/connection.ts";
import { keyArrived, keyReleased, type ShardMap } from "./fact-names.ts";
import { type Host, type Primary, takeBatch } from "./primary.ts";
import { type Batch, type Pull, type PullReply, pullMessage, type Refusal } from "./protocol.ts";

const keysPerBatch = 10;
/** A primary that the monitor can reach gets a new map long before this. */
const mapDelayUsMax = 3_000_000;

export class KeyMoves {
	readonly #host: Host;
	readonly #primary: Primary;
	#settledVersion = 0;
	/** The first request that had a newer map than this version, on the monotonic clock. */
	#outdated: { readonly version: number; readonly sinceUs: number } | null = null;

	constructor(host: Host, primary: Primary) {
		this.#host = host;
		this.#primary = primary;
	}

	/** Whether all keys of the present map have arrived and are committed. */
	get isSettled(): boolean {
		return this.#settledVersion === this.#host.copy.log.state.map.version;
	}

	/**
	 * The reply to a request that does not match this shard's map. A primary that does not get a newer map may have been
	 * replaced without knowing it, so it sends the client on to the other servers instead of making it wait for ever.
	 */
	refuse(mapVersion: number): Refusal {
		const { ctx, config, copy, layout } = this.#host;
		const { map } = copy.log.state;
		if (mapVersion <= map.version || layout.serversOf(config.shard).length === 1) return { kind: "moved", map };
		if (this.#outdated?.version !== map.version) this.#outdated = { version: map.version, sinceUs: ctx.monoUs() };
		const isOverdue = ctx.monoUs() - this.#outdated.sinceUs > mapDelayUsMax;
		return isOverdue ? { kind: "unavailable", why: "oldMap" } : { kind: "moved", map };
	}

	adopt(map: ShardMap): void {
		const { state } = this.#host.copy.log;
		if (map.version <= state.map.version) return;
		this.#primary.append({ kind: "map", map, sources: state.findSources(map) });
		this.resume();
	}

	resume(): void {
		const { ctx, copy } = this.#host;
		const { awaited, map } = copy.log.state;
		if (awaited.size === 0) ctx.spawn(this.#finish(map.version));
		for (const source of [...awaited.keys()]) ctx.spawn(this.#pullAll(source, map.version));
	}

	#isCurrent(mapVersion: number): boolean {
		return this.#primary.isActive && this.#host.copy.log.state.map.version === mapVersion;
	}

	*#finish(mapVersion: number): Task {
		if ((yield* this.#primary.commit()) && this.#isCurrent(mapVersion)) this.#settledVersion = mapVersion;
	}

	*#pullAll(from: string, mapVersion: number): Task {
		const { ctx, config, copy, layout } = this.#host;
		const { state } = copy.log;
		const search = new LeaderSearch(ctx, {
			servers: layout.serversOf(from),
			first: layout.firstPrimaryOf(from),
			tryTimeoutUs: config.replicaTimeoutUs + keysPerBatch * config.copyWorkUs,
			forwards: false,
		});
		while ((yield* this.#primary.commit()) && this.#isCurrent(mapVersion)) {
			const cursor = state.awaited.get(from);
			if (cursor === undefined) return;
			const pull: Pull = { mapVersion, to: config.shard, cursor };
			const deadlineUs = ctx.monoUs() + 2 * (config.replicaTimeoutUs + keysPerBatch * config.copyWorkUs);
			const { reply } = yield* search.ask<PullReply>(pullMessage, pull, deadlineUs);
			if (reply?.kind !== "batch") {
				yield* backOff(ctx);
				continue;
			}
			yield* ctx.compute(config.workUs + reply.keys.length * config.copyWorkUs);
			if (this.#isCurrent(mapVersion)) this.#store(from, reply);
		}
	}

	#store(from: string, batch: Batch): void {
		const { ctx, config, copy } = this.#host;
		this.#primary.append({ kind: "arrive", from, batch });
		const move = { from, to: config.shard, sourceLog: batch.sourceLog, arrival: copy.log.last };
		for (const { key } of batch.keys) ctx.fact(keyArrived, { ...move, key });
		if (copy.log.state.awaited.size === 0) this.resume();
	}

	*answer({ mapVersion, to, cursor }: Pull): Task<PullReply> {
		const { ctx, config, copy } = this.#host;
		const { state } = copy.log;
		if (state.map.version !== mapVersion) return this.refuse(mapVersion);
		const leaving = state.data.keys.filter((key) => state.ownerOf(key) === to);
		const confirmed = leaving.filter((key) => key <= cursor.after);
		if (confirmed.length > 0) {
			this.#primary.append({ kind: "release", keys: confirmed });
			const { sourceLog, arrival } = cursor;
			const move = { from: config.shard, to, sourceLog, arrival, release: copy.log.last };
			for (const key of confirmed) ctx.fact(keyReleased, { ...move, key });
		}
		const next = leaving.slice(confirmed.length, confirmed.length + keysPerBatch);
		const keys = takeBatch(
			next.flatMap((key) => state.data.read({ do: "get", key })),
			keysPerBatch,
		);
		const last = keys.at(-1)?.key;
		const isInBatch = (key: string): boolean => key > cursor.after && (last === undefined || key <= last);
		const answers = encode(state.listAnswers().filter(({ key }) => isInBatch(key) && state.ownerOf(key) === to));
		const batch: Batch = { kind: "batch", keys, answers, version: state.data.version, sourceLog: copy.log.history };
		if (keys.length > 0) yield* ctx.compute(keys.length * config.copyWorkUs);
		return (yield* this.#primary.commit()) ? batch : { kind: "unknown" };
	}
}
