/** The words, measures and recipe of `cache`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type ReadyPart, singleNode } from "../../shared/service/recipe.ts";

const cachedDatabase: ReadyPart = {
	id: "cached-database",
	rank: 10,
	title: "Database with a cache",
	summary: "A web server looks in a cache first, and reads the database only after a miss.",
	keywords: ["look-aside", "cache-aside", "memcached", "Redis", "invalidation", "metastable"],
	members: [
		singleNode("visitors", "client", "crowd", { target: "<app>", ratePerSecond: 100, idempotentRatio: 0.95 }),
		singleNode("app", "app", "web-server", { meanWork: "1ms", database: "primary", cache: "<cache>" }),
		singleNode("cache", "cache", "cache"),
		{ ...singleNode("db", "database", "db-server"), isShared: true, isBelowPrevious: true },
	],
	main: "app",
	links: [
		["visitors", "app"],
		["app", "cache"],
		["app", "db"],
	],
	checks: [
		{ id: "served", expression: "errors of visit at <visitors> == 0" },
		holds("not-too-old", "cache.boundedStaleness"),
	],
	joinNote:
		"The new web server has visitors and a cache of its own. It shares the database, so its writes leave stale copies in other caches.",
};

export const profiles = {
	cache: {
		title: "Look-aside cache",
		category: "web",
		workloadSettings: ["warm", "staleLimit", "work"],
		keywords: ["cache-aside", "memcached", "Redis", "TTL", "invalidation", "lease"],
		summary:
			"Keeps items of the database in memory. Web servers fill it after a miss, and invalidate it after a write.",
		measures: {},
		violations: {
			"cache.freshReads": { one: "a read got a stale version", many: "reads got a stale version" },
			"cache.boundedStaleness": {
				one: "a read got a version that had been stale for too long",
				many: "reads got a version that had been stale for too long",
			},
		},
		recipe: cachedDatabase,
		readsTimeOfDay: false,
		view: "cache",
	},
} satisfies ServiceProfiles;
