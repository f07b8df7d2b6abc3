/** The words, measures and recipe of `balancer`. Data only: the window loads it. */

import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { webTier } from "../crowd/profile.ts";

export const profiles = {
	balancer: {
		title: "Load balancer",
		category: "web",
		keywords: ["reverse proxy", "round robin", "least connections", "consistent hashing", "health check"],
		summary:
			"Distributes requests among servers, avoids servers that do not answer, and limits the utilisation of each server.",
		measures: {
			measurements: [
				{ name: "balancer.waiting", noun: "length of the balancer’s queue" },
				{ name: "balancer.refused", noun: "number of refused requests per second" },
			],
		},
		recipe: webTier,
		timers: [{ name: "balancer.health", label: "health check" }],
		traffic: { calls: [{ setting: "servers", default: "role:web" }], routineNames: ["http.health"] },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
