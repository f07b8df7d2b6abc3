/** The words, measures and recipe of `time-sync`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";
import { clockSet } from "./fact-names.ts";

const recipe: Recipe = {
	members: [
		{ ...singleNode("timekeeper", "server", "time-sync"), isShared: true },
		{
			...singleNode("clock", "member", "time-sync"),
			count: 3,
			hardware: { clock: { offset: "400ms", drift: "50ppm" } },
		},
	],
	main: "clock",
	checks: [holds("clocks-agree", "time.skewLimited")],
};

export const profiles = {
	"time-sync": {
		title: "Clock synchronisation",
		category: "time",
		workloadSettings: ["limit", "settle"],
		keywords: ["synchronization", "skew", "drift"],
		summary:
			"Synchronises clocks with a server (Cristian's algorithm or NTP), or with the mean of all clocks (Berkeley algorithm).",
		measures: { measurements: [{ name: "time.roundTripUs", noun: "round trip to the time server (µs)" }] },
		violations: {
			"time.boundKept": "a clock was set less accurately than its node had computed",
			"time.skewLimited": "two clocks were further apart than the lab allows",
		},
		recipe,
		roleFacts: { clockCorrections: [clockSet] },
		traffic: { members: "othersCallFirst" },
		view: "clocks",
	},
} satisfies ServiceProfiles;
