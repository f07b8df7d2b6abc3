/** The words, measures and recipes of this folder's services. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

/** Programs send to such a store by the name of its node. */
function programStore(service: string): Recipe {
	return { members: [{ ...singleNode(service, "store", service), isShared: true }], main: service, checks: [] };
}

const workloadWithStore: Recipe = {
	members: [
		singleNode("workload", "client", "maelstrom-client", { workload: "lin-kv", servers: "<lin-kv>" }),
		{ ...singleNode("lin-kv", "store", "lin-kv"), isShared: true },
	],
	main: "workload",
	links: [["workload", "lin-kv"]],
	checks: [holds("consistent", "maelstrom.consistent")],
};

export const profiles = {
	"lin-kv": {
		title: "Linearizable store",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "A linearizable key-value store for programs.",
		measures: {},
		recipe: programStore("lin-kv"),
		traffic: { isCalledByPrograms: true },
		readsTimeOfDay: false,
		view: null,
	},
	"lin-tso": {
		title: "Timestamp oracle",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "Gives programs increasing timestamps.",
		measures: {},
		recipe: programStore("lin-tso"),
		traffic: { isCalledByPrograms: true },
		readsTimeOfDay: false,
		view: null,
	},
	"lww-kv": {
		title: "Last-write-wins store",
		category: "programs",
		keywords: ["Maelstrom", "LWW"],
		summary: "An eventually consistent key-value store for programs. The last write wins.",
		measures: {},
		recipe: programStore("lww-kv"),
		traffic: { isCalledByPrograms: true },
		readsTimeOfDay: false,
		view: null,
	},
	"maelstrom-client": {
		title: "Maelstrom client",
		category: "programs",
		workloadSettings: "all",
		keywords: ["Jepsen", "Gossip Glomers"],
		summary: "Sends the requests of a Maelstrom workload to programs, and checks their replies.",
		measures: {
			spans: [
				{ name: "maelstrom.request", one: "client request", many: "client requests", canFail: true, isRequest: false },
			],
		},
		violations: {
			"maelstrom.validReplies": "a client received an invalid reply",
			"maelstrom.progress": "too few requests succeeded",
			"maelstrom.consistent": "the clients received inconsistent replies",
		},
		recipe: workloadWithStore,
		traffic: { calls: [{ setting: "servers", default: "role:server" }], rate: { setting: "rate", default: 5 } },
		readsTimeOfDay: false,
		view: null,
	},
	"seq-kv": {
		title: "Sequential store",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "A sequentially consistent key-value store for programs. Its reads can be stale.",
		measures: {},
		recipe: programStore("seq-kv"),
		traffic: { isCalledByPrograms: true },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
