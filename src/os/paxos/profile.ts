/** The words, measures and recipe of `paxos-proposer` and `paxos-acceptor`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [
		{ ...singleNode("proposer", "member", "paxos-proposer"), count: 2 },
		{ ...singleNode("acceptor", "server", "paxos-acceptor"), count: 3, isShared: true },
	],
	main: "acceptor",
	checks: [holds("one-value", "paxos.agreement")],
};

export const profiles = {
	"paxos-proposer": {
		title: "Paxos proposer",
		category: "coordination",
		workloadSettings: ["value", "proposes", "start", "period"],
		keywords: ["consensus", "synod", "ballot"],
		summary: "Proposes a value to the Paxos acceptors, and learns which value is chosen.",
		measures: {
			spans: [{ name: "paxos.proposal", one: "proposal", many: "proposals", canFail: false, isRequest: false }],
		},
		recipe,
		timers: [
			{ name: "paxos.backoff", label: "backoff" },
			{ name: "paxos.pause", label: "pause" },
		],
		traffic: { calls: [{ service: "paxos-acceptor" }] },
		readsTimeOfDay: false,
		view: "paxos",
	},
	"paxos-acceptor": {
		title: "Paxos acceptor",
		category: "coordination",
		keywords: ["consensus", "synod", "promise"],
		summary: "Votes on Paxos proposals. A value is chosen once a majority has accepted it in one ballot.",
		measures: {},
		violations: { "paxos.agreement": "two different values were chosen" },
		recipe,
		readsTimeOfDay: false,
		view: "paxos",
	},
} satisfies ServiceProfiles;
