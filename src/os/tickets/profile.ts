/** The words, measures and recipe of `ticket-client` and `ticket-server`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [
		{ ...singleNode("taker", "client", "ticket-client", { server: "<tickets>" }), count: 2 },
		{ ...singleNode("tickets", "server", "ticket-server"), isShared: true },
	],
	main: "tickets",
	links: [["taker", "tickets"]],
	checks: [holds("unique-tickets", "tickets.unique")],
};

export const profiles = {
	"ticket-client": {
		title: "Ticket client",
		category: "coordination",
		workloadSettings: "all",
		keywords: ["sequencer", "unique ids"],
		summary: "Takes a ticket every period.",
		measures: {
			spans: [{ name: "ticket", one: "ticket request", many: "ticket requests", canFail: true, isRequest: true }],
		},
		violations: {
			"tickets.unique": "the same ticket was handed out twice",
		},
		recipe,
		serverSetting: { key: "server", services: ["ticket-server"] },
		traffic: { calls: [{ setting: "server" }], rate: { setting: "period", default: "1s" } },
		readsTimeOfDay: false,
		view: "tickets",
	},
	"ticket-server": {
		title: "Ticket server",
		category: "coordination",
		keywords: ["sequencer", "counter", "unique ids"],
		summary: "Gives tickets to clients, and never the same one twice.",
		measures: {},
		recipe,
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
