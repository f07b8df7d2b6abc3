/**
 * A web server's access to the items in the database, through a look-aside cache if it has one. An item's value is its
 * version: 1 until the first write.
 *
 * @source Nishtala and others, Scaling Memcache at Facebook (NSDI 2013), figure 1
 */

import type { NodeContext, Task } from "../../core/node-api.ts";
import { CacheClient } from "../cache/client.ts";
import { firstVersion, itemWritten } from "../cache/fact-names.ts";
import { databaseDependency } from "../common/fact-names.ts";
import type { AttemptResult } from "../common/http/upstream.ts";
import { primaryReads } from "../database/connection.ts";
import { StoreClient } from "../database/store-client.ts";
import type { Condition } from "../store/contract.ts";
import type { WebServerConfig } from "./config.ts";
import { type CallOutcome, Dependency } from "./dependency.ts";

export class Items {
	readonly database: Dependency;
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #cache: CacheClient | null;
	readonly #invalidates: boolean;

	constructor(ctx: NodeContext, config: WebServerConfig) {
		const { callTimeoutUs, cache, cacheTimeoutUs } = config;
		const readFrom = config.database === "replica" ? "replica" : "primary";
		this.database = new Dependency(ctx, config, databaseDependency);
		this.#ctx = ctx;
		// With equal times, the client sends no retry of its own after a timeout.
		this.#store = new StoreClient(ctx, {
			tryTimeoutUs: callTimeoutUs,
			patienceUs: callTimeoutUs,
			database: { ...primaryReads, readFrom },
		});
		this.#cache = cache === undefined ? null : new CacheClient(ctx, cache, cacheTimeoutUs);
		this.#invalidates = config.invalidation;
	}

	/** A cache that does not answer counts as a miss. */
	*read(item: string): Task<CallOutcome> {
		const lookup = this.#cache === null ? null : yield* this.#cache.get(item);
		if (lookup?.kind === "hit") return { result: "ok", mayHaveRun: true };
		const fill = (version: number): void => {
			if (lookup !== null) this.#cache?.set(item, version, lookup.miss);
		};
		return yield* this.database.call(() => this.query(item, fill), true);
	}

	/** One attempt to read an item from the database. */
	*query(item: string, onVersion?: (version: number) => void): Task<AttemptResult> {
		const result = yield* this.#store.get(item);
		if (!result.ok) return result.error === "unavailable" ? "timeout" : "error";
		onVersion?.(Number(result.value?.value ?? firstVersion));
		return "ok";
	}

	/** Writes the next version, and then deletes the cache's copy. A lost invalidation does not fail the write. */
	*write(item: string): Task<CallOutcome> {
		let version: number | undefined;
		const onSaved = (saved: number): void => {
			version = saved;
			if (this.#cache !== null) this.#ctx.fact(itemWritten, { key: item, version, step: "saved" });
		};
		const outcome = yield* this.database.call(() => this.#save(item, onSaved), true);
		if (this.#cache === null || !outcome.mayHaveRun) return outcome;
		const isConfirmed = this.#invalidates && (yield* this.#cache.invalidate(item));
		if (version !== undefined)
			this.#ctx.fact(itemWritten, { key: item, version, step: isConfirmed ? "invalidated" : "notInvalidated" });
		return outcome;
	}

	/**
	 * The first query assumes a new item, and otherwise returns the version. If the second finds another version again,
	 * a concurrent write has made it, and counts as having overwritten this one.
	 */
	*#save(item: string, onSaved: (version: number) => void): Task<AttemptResult> {
		let version = firstVersion;
		for (let queries = 1; queries <= 2; queries++) {
			const condition: Condition =
				version === firstVersion ? { key: item, is: "absent" } : { key: item, is: "value", value: version };
			const result = yield* this.#store.transact({
				when: [condition],
				run: [{ do: "put", key: item, value: version + 1 }],
				otherwise: [{ do: "get", key: item }],
			});
			if (!result.ok) return result.error === "unavailable" ? "timeout" : "error";
			const { held, results } = result.value;
			version = held ? version + 1 : Number(results[0]?.[0]?.value ?? firstVersion);
			if (held) break;
		}
		onSaved(version);
		return "ok";
	}
}
