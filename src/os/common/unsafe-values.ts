/** The common kinds of unsafe settings, for the services' descriptors. Pure. */
import type { UnsafeSetting } from "../../shared/service/descriptor.ts";

interface Choice {
	readonly unsafe: string;
	readonly safe: string;
	readonly action?: string | undefined;
}

export function choice(key: string, { unsafe, safe, action }: Choice): UnsafeSetting {
	return { key, action, safeValue: (config) => (config[key] === unsafe ? safe : null) };
}

export const switchedOff = (key: string, action?: string): UnsafeSetting =>
	choice(key, { unsafe: "off", safe: "on", action });

/** @param actions by mistake: the action that corrects it */
export function mistakes(actions: { readonly [mistake: string]: string }): UnsafeSetting {
	return {
		key: "mistake",
		action: (config) => actions[String(config.mistake)],
		safeValue: (config) => (config.mistake === "none" ? null : "none"),
	};
}

export const timeOfDay: UnsafeSetting = {
	...choice("clock", { unsafe: "time-of-day", safe: "stopwatch", action: "Measure time with a stopwatch" }),
	under: ["clock", "drift"],
};

/** A number of votes, where 0 stands for a majority. */
export function minority(key: string): UnsafeSetting {
	return {
		key,
		action: "Require a majority",
		meaning: "a majority",
		safeValue: (config, nodeCount) => (config[key] !== 0 && 2 * Number(config[key]) <= nodeCount ? 0 : null),
	};
}

/** Both of the cache's invariants assume that the database never returns an old version. */
export const cacheGuarantees: readonly string[] = ["cache.freshReads", "cache.boundedStaleness"];
