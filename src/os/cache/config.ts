/** Settings of `cache`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { cacheDefaults, cacheService } from "./fact-names.ts";

export const cacheSettings = [
	{
		key: "size",
		label: "Size",
		help: "How many items fit. A full cache removes the least recently used.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "items" },
		default: cacheDefaults.size,
		isBasic: true,
	},
	{
		key: "ttl",
		label: "Time to live",
		help: "How long the cache uses a copy, counted from the miss that loaded it.",
		type: { kind: "duration", from: "1ms", to: "1d" },
		default: "1min",
		isBasic: true,
	},
	{
		key: "leases",
		label: "Leases",
		help: "Whether the cache refuses a value requested before the item's last invalidation.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
		isBasic: true,
	},
	{
		key: "warm",
		label: "Items at the start",
		help: "The number of items cached when the run begins. A restart empties the cache.",
		type: { kind: "integer", from: 0, to: 100_000, unit: "items" },
		default: 0,
	},
	{
		key: "staleLimit",
		label: "Stale for at most",
		help: "How long after a write the check cache.boundedStaleness accepts the old version.",
		type: { kind: "duration", from: "1ms", to: "1d" },
		defaultText: "the time to live",
	},
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of a request.",
		type: { kind: "duration", from: "1us", to: "1min" },
		default: "50us",
	},
] as const satisfies readonly Setting[];

export type CacheConfig = ConfigOf<typeof cacheSettings>;

export function readCacheConfig(given: PlainValue): CacheConfig {
	const { config, refuse } = readSettings(cacheService, cacheSettings, given);
	if (config.warm > config.size) refuse("warm", "at most size");
	return config;
}
