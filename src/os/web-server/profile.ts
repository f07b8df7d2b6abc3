/** The words, measures and recipe of `web-server`. Data only: the window loads it. */

import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { webTier } from "../crowd/profile.ts";

export const profiles = {
	"web-server": {
		title: "Web server",
		category: "web",
		workloadSettings: ["meanWork", "shape", "healthWork", "items"],
		keywords: [
			"backend",
			"HTTP",
			"queueing",
			"application server",
			"microservice",
			"connection pool",
			"circuit breaker",
		],
		summary:
			"Answers requests, a few at a time. Each one needs CPU time, and can call other services, a database and a queue.",
		measures: {
			factCounts: [
				{
					name: "web.queue with executed=2",
					none: "no server executed a second call",
					one: "the server executed a second call",
					many: "the server executed a second call",
				},
			],
		},
		recipe: webTier,
		traffic: {
			calls: [
				{ setting: "calls" },
				{ setting: "optionalCalls" },
				{ setting: "cache" },
				{ setting: "queue" },
				{ service: "db-server", onlyWith: { key: "database", choices: ["primary", "replica"] } },
			],
		},
		readsTimeOfDay: false,
		view: "calls",
	},
} satisfies ServiceProfiles;
