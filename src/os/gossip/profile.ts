/** The words, measures and recipe of `gossip`. Data only: the window loads it. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type ReadyPart } from "../../shared/service/recipe.ts";

const gossipGroup: ReadyPart = {
	id: "gossip-group",
	rank: 7,
	title: "Gossip group",
	summary: "Eight nodes spread a rumour by calling each other at random.",
	keywords: ["epidemic", "rumor", "anti-entropy", "dissemination", "peer-to-peer", "push-pull"],
	members: [{ stem: "peer", count: 8, role: "member", services: [{ service: "gossip", config: { rounds: 1_000 } }] }],
	main: "peer",
	joinNote: "A lab has one gossip group. The new nodes joined it.",
	checks: [holds("everyone-learns", "gossip.everyoneLearns")],
};

export const profiles = {
	gossip: {
		title: "Gossip",
		category: "groups",
		workloadSettings: ["rounds"],
		keywords: ["epidemic", "rumor", "anti-entropy", "dissemination"],
		summary: "Spreads a rumour with calls between random nodes: push, pull, or both.",
		measures: {
			measurements: [{ name: "gossip.learnedInRound", noun: "round in which a member learns the rumour" }],
			milestones: [{ name: "gossip.learned", occurrence: "last", noun: "the last member that learns the rumour" }],
		},
		violations: {
			"gossip.spreadsInTime": "a rumour did not reach every running member in time",
			"gossip.everyoneLearns": { one: "a member never learned the rumour", many: "members never learned the rumour" },
		},
		recipe: gossipGroup,
		traffic: { members: "peers" },
		readsTimeOfDay: (config) => asMap(config).endless === "on",
		view: "gossip",
	},
} satisfies ServiceProfiles;
