/** The words, measures and recipe of `crowd`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { webTier } from "../balancer/profile.ts";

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
		traffic: { calls: [{ setting: "target" }], rate: { setting: "ratePerSecond", default: 100 } },
		view: null,
	},
} satisfies ServiceProfiles;
