/** The messages of a look-aside cache, and the client that spreads the items over several caches. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { KeyPlacement } from "../../shared/hashing/key-placement.ts";
import { selectTargets } from "../common/http/targets.ts";
import { itemWritten } from "./fact-names.ts";

/** `cache.get`: answered with a Lookup. */
export const getMessage = "cache.get";
/** `cache.set`: not answered. */
export const setMessage = "cache.set";
/** `cache.invalidate`: answered with null. */
export const invalidateMessage = "cache.invalidate";

/** To add to the `names` of every service with a client. */
export const cacheClientNames: readonly string[] = [getMessage, setMessage, invalidateMessage, itemWritten];

/** Identifies a miss, on the cache's clock. The client returns it with the value that it has read. */
export type Miss = { readonly incarnation: number; readonly atUs: number; readonly lease: number | null };
export type Lookup =
	{ readonly kind: "hit"; readonly version: number } | { readonly kind: "miss"; readonly miss: Miss };
export type ItemRequest = { readonly item: string };
export type SetRequest = ItemRequest & { readonly version: number; readonly miss: Miss };

const ringPoints = 128;

export class CacheClient {
	readonly #ctx: NodeContext;
	readonly #placement: KeyPlacement;
	readonly #options: { readonly timeoutUs: number };

	constructor(ctx: NodeContext, patterns: readonly string[], timeoutUs: number) {
		const caches = selectTargets("web-server", ctx.peers, patterns);
		this.#ctx = ctx;
		this.#placement = new KeyPlacement(caches, { placement: "consistent", points: ringPoints });
		this.#options = { timeoutUs };
	}

	/** @returns null if the cache did not answer in time */
	*get(item: string): Task<Lookup | null> {
		const result = yield* this.#ctx.call<Lookup>(this.#placement.shardOf(item), getMessage, { item }, this.#options);
		return result.ok ? result.body : null;
	}

	set(item: string, version: number, miss: Miss): void {
		this.#ctx.send(this.#placement.shardOf(item), setMessage, { item, version, miss } satisfies SetRequest);
	}

	/** @returns whether the cache has confirmed it in time */
	*invalidate(item: string): Task<boolean> {
		return (yield* this.#ctx.call(this.#placement.shardOf(item), invalidateMessage, { item }, this.#options)).ok;
	}
}
