/** The words, measures and recipe of `crowd`. Data only: the window loads it. */

import { visitorRateDefault } from "../../shared/plan/visitor-rate.ts";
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
	crowd: {
		title: "Visitors",
		category: "web",
		workloadSettings: "all",
		keywords: ["client", "users", "load generator", "traffic", "workload"],
		summary: "Simulates up to a million visitors. Each one sends a request and waits for the answer.",
		measures: {
			spans: [{ name: "visit", one: "visit", many: "visits", canFail: true, isRequest: true }],
			measurements: [{ name: "crowd.waiting", noun: "number of waiting visitors" }],
		},
		recipe: webTier,
		serverSetting: { key: "target", services: ["balancer", "web-server"] },
		traffic: { calls: [{ setting: "target" }], rate: { setting: "ratePerSecond", default: visitorRateDefault } },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
