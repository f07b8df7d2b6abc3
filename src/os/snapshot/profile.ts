/** The words, measures and recipe of `snapshot`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	snapshot: {
		title: "Global snapshot",
		category: "time",
		workloadSettings: ["balance", "transfers", "transferPeriod", "snapshots", "snapshotPeriod"],
		keywords: ["Chandy-Lamport", "consistent cut", "global state", "markers"],
		summary: "Bank branches transfer money to each other. Snapshots record the total while transfers continue.",
		measures: { spans: [{ name: "snapshot", one: "snapshot", many: "snapshots", canFail: false, isRequest: false }] },
		violations: {
			"snapshot.totalConstant": "a snapshot differed from the opening total",
			"snapshot.allFinish": { one: "a snapshot never finished", many: "snapshots never finished" },
			"snapshot.markersAsInTheBook": "a snapshot used an unexpected number of markers",
		},
		recipe: fourPeers("snapshot", [holds("right-total", "snapshot.totalConstant")]),
		traffic: { members: "peers" },
		view: "snapshot",
	},
} satisfies ServiceProfiles;
