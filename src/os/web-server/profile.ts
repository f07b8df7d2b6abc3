/** The words, measures and recipe of `web-server`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { webTier } from "../balancer/profile.ts";

export const profiles = {
	"web-server": {
		title: "Web server",
		category: "web",
		workloadSettings: ["meanWork", "shape", "healthWork"],
		keywords: ["backend", "HTTP", "queueing"],
		summary:
			"Answers requests, a few at a time. Each one needs CPU time. Requests that do not fit in the queue are refused.",
		measures: {},
		recipe: webTier,
		view: null,
	},
} satisfies ServiceProfiles;
