/** The words, measures and recipe of `search` and `search-server`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [
		singleNode("search", "front", "search", { servers: "<index>" }),
		{ ...singleNode("index", "server", "search-server"), count: 4 },
	],
	main: "index",
	links: [["search", "index"]],
	checks: [holds("complete", "search.complete")],
	isSeparate: true,
};

export const profiles = {
	search: {
		title: "Search front end",
		category: "web",
		workloadSettings: ["period", "queries", "timeout", "slowFrom"],
		keywords: ["fan-out", "scatter-gather", "tail latency", "hedged requests", "sharding"],
		summary: "Answers queries about an index that is spread over many servers.",
		measures: { spans: [{ name: "query", one: "query", many: "queries", canFail: true, isRequest: true }] },
		violations: {
			"search.complete": "a query got a wrong number of pages",
		},
		recipe,
		traffic: { calls: [{ setting: "servers", default: "role:search" }], rate: { setting: "period", default: "100ms" } },
		readsTimeOfDay: false,
		view: "search",
	},
	"search-server": {
		title: "Search index server",
		category: "web",
		workloadSettings: "all",
		keywords: ["shard", "straggler", "tail latency"],
		summary: "Has a part of an index, and answers a few requests late.",
		measures: {},
		recipe,
		readsTimeOfDay: false,
		view: "search",
	},
} satisfies ServiceProfiles;
