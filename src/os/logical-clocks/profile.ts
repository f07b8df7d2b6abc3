/** The words, measures and recipe of `logical-clocks`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	"logical-clocks": {
		title: "Logical clocks",
		category: "time",
		workloadSettings: ["writes", "period"],
		keywords: ["vector clocks", "happened-before", "causality", "timestamps", "last write wins", "clock skew"],
		summary:
			"A shared note that each node can overwrite. A wall clock, a Lamport clock or a hybrid clock decides which write is the last.",
		measures: { measurements: [{ name: "clock.discarded", noun: "number of writes that a node discards" }] },
		violations: {
			"clock.stampsFollowCauses": "a write got an earlier timestamp than the write that caused it",
			"clock.lamportCondition": "a write did not get a larger Lamport time than the write that caused it",
			"clock.vectorsExact": "a write's vector did not match the writes that its writer had seen",
			"clock.noUpdateLost": "a newer write was discarded in favour of an older one",
		},
		recipe: fourPeers("logical-clocks", [holds("no-update-lost", "clock.noUpdateLost")]),
		traffic: { members: "peers" },
		view: "clocks",
	},
} satisfies ServiceProfiles;
