/** The words, measures and recipe of `balancer`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import type { ReadyPart } from "../../shared/service/recipe.ts";

/**
 * The visitors bring 1.7 cores of work: two servers are too few, so one of the four may crash. They last for the 10 s of
 * a new lab, so that a late fault meets requests too.
 */
export const webTier: ReadyPart = {
	id: "web-tier",
	rank: 3,
	title: "Balanced web tier",
	summary: "A load balancer shares the requests of visitors among four web servers.",
	keywords: ["load balancing", "horizontal scaling", "scale out", "server farm", "capacity", "utilisation"],
	members: [
		{
			stem: "visitors",
			role: "client",
			services: [{ service: "crowd", config: { target: "<balancer>", visitors: 1_700, ratePerSecond: 170 } }],
		},
		{
			stem: "balancer",
			role: "balancer",
			// With its own limit, the balancer would refuse requests and the check of the load could never fail.
			services: [{ service: "balancer", config: { servers: "<web>", maxUtilisation: "off" } }],
		},
		{
			stem: "web",
			count: 4,
			role: "web",
			services: [{ service: "web-server", config: { meanWork: "10ms", shape: "constant" } }],
		},
	],
	main: "web",
	links: [
		["visitors", "balancer"],
		["balancer", "web"],
	],
	checks: [
		{ id: "served", expression: "errors of visit at <visitors> == 0" },
		{ id: "load", expression: "maxUtilisation of <web> <= 0.8" },
	],
	isSeparate: true,
};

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
		view: null,
	},
} satisfies ServiceProfiles;
