/** The words, measures and recipe of `echo` and `ping`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { noErrors, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [singleNode("monitor", "monitor", "ping", { peers: ["<host>"] }), singleNode("host", "server", "echo")],
	main: "monitor",
	links: [["monitor", "host"]],
	checks: [noErrors("pings-answered", "ping")],
	isSeparate: true,
};

export const profiles = {
	echo: {
		title: "Ping responder",
		category: "groups",
		keywords: [],
		summary: "Answers pings.",
		measures: {},
		recipe,
		readsTimeOfDay: false,
		view: null,
	},
	ping: {
		title: "Ping",
		category: "groups",
		workloadSettings: "all",
		keywords: ["monitor", "RTT", "latency"],
		summary: "Measures the round-trip time to other nodes, and answers their pings.",
		measures: { spans: [{ name: "ping", one: "ping", many: "pings", canFail: true, isRequest: true }] },
		recipe,
		timers: [
			{ name: "ping.echo", label: "timeout" },
			{ name: "ping.period", label: "next ping" },
		],
		traffic: { calls: [{ setting: "peer" }, { setting: "peers" }], rate: { setting: "period", default: "1s" } },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
