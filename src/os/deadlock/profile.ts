/** The words, measures and recipe of `deadlock`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	deadlock: {
		title: "Deadlock detection",
		category: "coordination",
		workloadSettings: ["rounds", "resources", "think", "hold"],
		keywords: ["Chandy-Misra-Haas", "wait-for graph"],
		summary: "Nodes lock each other's resources, get into deadlocks, and detect them with edge chasing.",
		measures: {
			spans: [{ name: "deadlock.work", one: "task", many: "tasks", canFail: false, isRequest: false }],
			measurements: [{ name: "deadlock.probes", noun: "number of deadlock probes" }],
		},
		violations: {
			"deadlock.noneImagined": "a node reported a deadlock that it was not part of",
			"deadlock.noneLeft": "a deadlock was never resolved",
			"deadlock.probesAsInTheBook": "a deadlock was found with an unexpected number of probes",
		},
		recipe: fourPeers("deadlock", [holds("no-deadlock-left", "deadlock.noneLeft")]),
		timers: [{ name: "deadlock.patience", label: "deadlock check" }],
		traffic: { members: "peers" },
		readsTimeOfDay: false,
		view: "deadlock",
	},
} satisfies ServiceProfiles;
