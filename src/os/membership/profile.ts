/** The words, measures and recipe of `membership`. Data only: the window loads it. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";
import { opinionChanged } from "./fact-names.ts";

export const profiles = {
	membership: {
		title: "Failure detector",
		category: "groups",
		keywords: ["group membership", "clock skew"],
		summary:
			"Detects which nodes are alive, suspected or dead. Uses heartbeats with a fixed timeout, phi-accrual, or SWIM.",
		measures: {
			measurements: [
				{ name: "membership.alive", noun: "number of members considered alive" },
				{ name: "membership.suspected", noun: "number of suspected members" },
			],
		},
		violations: {
			"membership.noFalseDeath": "a live member was considered dead",
			"membership.ownWord": "a member was considered alive again without a message from it",
			"membership.agreement": "the members still disagreed at the end about who was alive",
		},
		recipe: fourPeers("membership", [
			holds("no-false-death", "membership.noFalseDeath"),
			holds("agreement", "membership.agreement"),
		]),
		roleFacts: { opinions: [opinionChanged] },
		timers: [
			{ name: "membership.suspicion", label: "suspicion timeout" },
			{ name: "membership.silence", label: "heartbeat timeout" },
		],
		traffic: { members: "peers", routineNames: ["membership.heartbeat", "membership.ping", "membership.ack"] },
		readsTimeOfDay: (config) => asMap(config).clock === "time-of-day",
		view: "membership",
	},
} satisfies ServiceProfiles;
