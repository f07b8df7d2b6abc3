/** What a look-aside cache and the web servers that use it publish. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

export const cacheService = "cache";

/** The version of an item that has never been written. */
export const firstVersion = 1;

const itemPrefix = "item-";
export const itemName = (number: number): string => `${itemPrefix}${number}`;
export const isItemName = (key: string): boolean => key.startsWith(itemPrefix);

/** A cache that holds at most this many items lists them in its facts. */
export const listedItemsMax = 6;

/**
 * A cache has started, or has handled a request for `item`. `version` is the one that it has returned, stored or
 * refused. The counts begin at its start, and `size` can include items that have expired.
 */
export const cacheUsed = factName("cache.used", {
	did: is.literal("start", "hit", "miss", "store", "refuse", "invalidate"),
	item: is.nullable(is.string),
	version: is.nullable(is.number),
	hits: is.number,
	misses: is.number,
	refused: is.number,
	size: is.number,
	capacity: is.number,
	listed: is.list({ item: is.string, version: is.number, leftUs: is.number }),
});

/**
 * A web server writes the item `key`. After `saved` in the database, the write ends with `invalidated`, or with
 * `notInvalidated` if it sent no invalidation or the cache did not confirm it in time.
 */
export const itemWritten = factName("cache.written", {
	key: is.string,
	version: is.number,
	step: is.literal("saved", "invalidated", "notInvalidated"),
});

/** The defaults of the settings that the drawing needs too. */
export const cacheDefaults = { size: 1_000 } as const;

/** The fields of `inspect()` that stories read. */
export const cacheInspection = { items: is.number, hits: is.number, misses: is.number };
