/** The words, measures and recipe of `broadcast`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	broadcast: {
		title: "Ordered broadcast",
		category: "groups",
		workloadSettings: ["posts", "period", "answerRatio"],
		keywords: ["multicast", "FIFO", "vector clocks", "group communication"],
		summary:
			"Nodes broadcast messages to a group. They are delivered in causal order, in the order of each sender, or as they arrive.",
		measures: { measurements: [{ name: "broadcast.heldBack", noun: "number of held-back messages" }] },
		violations: {
			"broadcast.causalOrder": "a message was delivered before one of its causes",
			"broadcast.everyoneIsTold": "a message did not reach every member exactly once",
		},
		recipe: fourPeers("broadcast", [
			holds("causal-order", "broadcast.causalOrder"),
			holds("all-delivered", "broadcast.everyoneIsTold"),
		]),
		traffic: { members: "peers", routineNames: ["broadcast.status"] },
		readsTimeOfDay: false,
		view: "broadcast",
	},
} satisfies ServiceProfiles;
