/** The words, measures and recipe of `mutual-exclusion`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	"mutual-exclusion": {
		title: "Mutual exclusion",
		category: "coordination",
		workloadSettings: ["entries", "think", "hold"],
		keywords: ["mutex", "distributed lock", "Ricart-Agrawala", "Maekawa", "token ring"],
		summary:
			"Allows one node at a time in the critical section. Uses a coordinator, a token, the consent of all nodes, or a quorum.",
		measures: {
			spans: [
				{ name: "mutex.wait", one: "wait for the lock", many: "waits for the lock", canFail: false, isRequest: false },
			],
			measurements: [{ name: "mutex.messages", noun: "number of messages per entry" }],
		},
		violations: {
			"mutex.oneAtATime": "two members were in the critical section at the same time",
			"mutex.everyoneEnters": {
				one: "a waiting member never entered the critical section",
				many: "waiting members never entered the critical section",
			},
			"mutex.messagesAsInTheBook": "entering the critical section took an unexpected number of messages",
		},
		recipe: fourPeers("mutual-exclusion", [
			holds("one-at-a-time", "mutex.oneAtATime"),
			holds("everyone-enters", "mutex.everyoneEnters"),
		]),
		traffic: { members: "peers" },
		readsTimeOfDay: false,
		view: "mutual-exclusion",
	},
} satisfies ServiceProfiles;
