/**
 * A look-aside cache: it holds versions of items in memory, and knows nothing of the database. Web servers fill it after
 * a miss, and invalidate an item after a write.
 *
 * A reader can fetch a version, be overtaken by a write and its invalidation, and then store the old version. So a miss
 * hands out a lease, an invalidation revokes it, and the cache refuses a value whose lease is revoked.
 *
 * @source Nishtala and others, Scaling Memcache at Facebook (NSDI 2013), 3.2.1
 */

import type { Message, NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import type { Inspected } from "../common/inspection.ts";
import { Cache } from "../edge/cache.ts";
import {
	cacheClientNames,
	getMessage,
	type ItemRequest,
	invalidateMessage,
	type Lookup,
	type SetRequest,
	setMessage,
} from "./client.ts";
import { type CacheConfig, cacheSettings, readCacheConfig } from "./config.ts";
import { type cacheInspection, cacheService, cacheUsed, firstVersion, itemName, listedItemsMax } from "./fact-names.ts";
import { cacheInvariants } from "./invariants.ts";

const versionBytes = 4;

function packVersion(version: number): Uint8Array {
	const data = new Uint8Array(versionBytes);
	new DataView(data.buffer).setUint32(0, version);
	return data;
}

const unpackVersion = (data: Uint8Array): number => new DataView(data.buffer).getUint32(0);

class LookAsideCache {
	readonly #ctx: NodeContext;
	readonly #config: CacheConfig;
	readonly #items: Cache;
	/** The valid lease of each item. All misses between two invalidations share it. Forgetting one is safe. */
	readonly #leases = new RecentMap<string, number>();
	#lastLease = 0;
	readonly #tally = { hits: 0, misses: 0, refused: 0 };

	constructor(ctx: NodeContext, config: CacheConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#items = new Cache({ policy: "lru", capacityBytes: config.size * versionBytes, freshUs: config.ttlUs });
	}

	/** The ages of the first items are spread over the TTL, as in a cache that has run for a long time. */
	boot(): void {
		const { warm, ttlUs } = this.#config;
		const count = this.#ctx.incarnation === 1 ? warm : 0;
		for (let index = 0; index < count; index++)
			this.#items.put(itemName(index + 1), packVersion(firstVersion), -Math.floor((ttlUs * index) / count));
		this.#publish("start", null, null);
	}

	*serve<Request>(message: Message<Request>, handle: (request: Request) => Lookup | null): Task {
		if (message.copy > 0) return;
		yield* this.#ctx.compute(this.#config.workUs);
		this.#ctx.reply(message, handle(message.body));
	}

	get({ item }: ItemRequest): Lookup {
		const atUs = this.#ctx.monoUs();
		const data = this.#items.get(item, atUs);
		if (data !== undefined) {
			const version = unpackVersion(data);
			this.#tally.hits++;
			this.#publish("hit", item, version);
			return { kind: "hit", version };
		}
		this.#tally.misses++;
		if (this.#config.leases && !this.#leases.has(item)) this.#leases.set(item, ++this.#lastLease);
		this.#publish("miss", item, null);
		return { kind: "miss", miss: { incarnation: this.#ctx.incarnation, atUs, lease: this.#leases.get(item) ?? null } };
	}

	/**
	 * The TTL counts from the miss, because the value can be that old. So it bounds the staleness however late the value
	 * arrives. After a restart, that time is unknown.
	 */
	set({ item, version, miss }: SetRequest): null {
		const isValid = miss.incarnation === this.#ctx.incarnation && miss.lease === (this.#leases.get(item) ?? null);
		if (isValid) this.#items.put(item, packVersion(version), miss.atUs);
		else this.#tally.refused++;
		this.#publish(isValid ? "store" : "refuse", item, version);
		return null;
	}

	invalidate({ item }: ItemRequest): null {
		this.#items.delete(item);
		this.#leases.delete(item);
		this.#publish("invalidate", item, null);
		return null;
	}

	#publish(did: FactValue<typeof cacheUsed>["did"], item: string | null, version: number | null): void {
		const { size } = this.#items;
		const nowUs = this.#ctx.monoUs();
		const listed = (size > listedItemsMax ? [] : this.#items.entries())
			.filter(({ expiresAtUs }) => expiresAtUs > nowUs)
			.map(({ key, data, expiresAtUs }) => ({ item: key, version: unpackVersion(data), leftUs: expiresAtUs - nowUs }));
		this.#ctx.fact(cacheUsed, { did, item, version, ...this.#tally, size, capacity: this.#config.size, listed });
	}

	inspect(): Inspected<typeof cacheInspection> {
		return { items: this.#items.size, size: this.#config.size, ...this.#tally, evicted: this.#items.evicted };
	}
}

export const cacheDefinition: ServiceDefinition = {
	name: cacheService,
	version: 1,
	names: [...cacheClientNames, cacheUsed, ...cacheInvariants.map(({ name }) => name)],
	invariants: cacheInvariants,
	settings: cacheSettings,
	needs: { isPassive: true, answers: [{ message: getMessage }] },
	configure: readCacheConfig,
	start(ctx, config: CacheConfig): Service {
		const cache = new LookAsideCache(ctx, config);
		return {
			boot: () => cache.boot(),
			on: {
				[getMessage]: (message: Message<ItemRequest>) => cache.serve(message, (body) => cache.get(body)),
				[setMessage]: (message: Message<SetRequest>) => cache.serve(message, (body) => cache.set(body)),
				[invalidateMessage]: (message: Message<ItemRequest>) => cache.serve(message, (body) => cache.invalidate(body)),
			},
			inspect: () => cache.inspect(),
		};
	},
};
