/** The common kinds of unsafe settings, for the services' descriptors. Pure. */
import type { UnsafeSetting } from "../../shared/service/descriptor.ts";

export function choice(
	key: string,
	{ unsafe, safe }: { readonly unsafe: string; readonly safe: string },
): UnsafeSetting {
	return { key, safeValue: (config) => (config[key] === unsafe ? safe : null) };
}

export const switchedOff = (key: string): UnsafeSetting => choice(key, { unsafe: "off", safe: "on" });

export const timeOfDay: UnsafeSetting = {
	...choice("clock", { unsafe: "time-of-day", safe: "stopwatch" }),
	under: ["clock", "drift"],
};

export const mistake: UnsafeSetting = {
	key: "mistake",
	safeValue: (config) => (config.mistake === "none" ? null : "none"),
};

/** A number of votes, where 0 stands for a majority. */
export function minority(key: string): UnsafeSetting {
	return {
		key,
		meaning: "a majority",
		safeValue: (config, nodeCount) => (config[key] !== 0 && 2 * Number(config[key]) <= nodeCount ? 0 : null),
	};
}

/** Both of the cache's invariants assume that the database never returns an old version. */
export const cacheGuarantees: readonly string[] = ["cache.freshReads", "cache.boundedStaleness"];
