/** The words, measures and recipe of `quorum-client` and `quorum-store`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, noErrors, type ReadyPart } from "../../shared/service/recipe.ts";

const quorumStore: ReadyPart = {
	id: "quorum-store",
	rank: 5,
	title: "Quorum store",
	summary: "Five servers without a leader keep three replicas of each cart. Reads and writes need two.",
	keywords: ["Dynamo", "Cassandra", "leaderless replication", "eventual consistency", "key-value", "database", "CAP"],
	members: [
		{
			stem: "buyers",
			role: "client",
			services: [{ service: "quorum-client", config: { shoppers: 3, adds: 200 } }],
		},
		{ stem: "store", count: 5, role: "store", services: [{ service: "quorum-store" }] },
	],
	main: "store",
	joinNote: "A lab has one quorum store. The new servers and their client joined it.",
	checks: [
		holds("reads-see-writes", "quorum.readsSeeWrites"),
		holds("nothing-lost", "quorum.nothingLost"),
		noErrors("written", "quorum-client.add"),
	],
};

export const profiles = {
	"quorum-client": {
		title: "Quorum store client",
		category: "replication",
		workloadSettings: "all",
		keywords: ["Dynamo", "workload"],
		summary: "Shoppers that add items to carts in the quorum store, and record which ones were acknowledged.",
		measures: {
			spans: [
				{ name: "quorum-client.add", one: "cart update", many: "cart updates", canFail: true, isRequest: true },
				{ name: "quorum-client.look", one: "cart read", many: "cart reads", canFail: true, isRequest: true },
			],
		},
		recipe: quorumStore,
		traffic: { calls: [{ service: "quorum-store" }], rate: { setting: "think", default: "200ms" } },
		readsTimeOfDay: false,
		view: null,
	},
	"quorum-store": {
		title: "Quorum store server",
		category: "replication",
		keywords: [
			"Dynamo",
			"Cassandra",
			"eventual consistency",
			"consistent hashing",
			"hinted handoff",
			"read repair",
			"anti-entropy",
			"CAP",
		],
		summary:
			"A database without a leader. It has N copies, a read needs R answers and a write W. Versions are reconciled by vectors or clocks.",
		measures: {},
		violations: {
			"quorum.readsSeeWrites": "a read missed an acknowledged write",
			"quorum.nothingLost": { one: "an acknowledged item was lost", many: "acknowledged items were lost" },
			"quorum.converges": "the replicas of a key still differed at the end",
		},
		recipe: quorumStore,
		timers: [
			{ name: "quorum.fetch", label: "replica timeout" },
			{ name: "quorum.store", label: "replica timeout" },
		],
		traffic: { members: "peers", routineNames: ["quorum.compare"] },
		view: "quorum-store",
	},
	"register-client": {
		title: "Register client",
		category: "internal",
		keywords: [],
		summary: "Reads and writes one key of a database, and checks the history of its requests.",
		measures: {
			spans: [{ name: "register-client.request", one: "request", many: "requests", canFail: true, isRequest: true }],
		},
		violations: { "history.linearizable": "the clients got answers that a single copy could not have given" },
		recipe: null,
		traffic: { calls: [{ setting: "server" }, { service: "store", orElse: "db-server", unlessGiven: "server" }] },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
