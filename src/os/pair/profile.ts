/** The words, measures and recipes of this folder's services. Data only: the window loads it. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Member, noErrors, type ReadyPart, type Recipe, singleNode } from "../../shared/service/recipe.ts";
import { roleChanged } from "./fact-names.ts";

/** One for each server, because a split brain does harm only if both servers get orders. */
const pairCustomers: readonly Member[] = [1, 2].map((prefers) => ({
	stem: prefers === 1 ? "ann" : "bob",
	role: "client",
	services: [{ service: "pair-customer", config: { prefers, think: "200ms" } }],
	isBelowPrevious: prefers === 2,
}));

/** Without fencing tokens, so that the guard alone decides whether orders are lost. */
const pairDatabase: Member = {
	stem: "database",
	role: "database",
	services: [{ service: "pair-database", config: { tokens: "ignored" } }],
	isShared: true,
};

const pairChecks: Recipe["checks"] = [
	{ id: "one-active", expression: "nodes pair.role with role=active <= 1" },
	holds("no-order-lost", "pair.noLostOrder"),
	noErrors("orders-accepted", "pair-customer.order"),
];

const failoverPair: ReadyPart = {
	id: "failover-pair",
	rank: 2,
	title: "Failover pair with witness",
	summary: "A standby server takes over from the active one. The witness's vote prevents a split brain.",
	keywords: ["split-brain", "primary-backup", "active-passive", "high availability", "heartbeat", "quorum", "fencing"],
	members: [
		...pairCustomers,
		{
			stem: "server",
			count: 2,
			role: "server",
			services: [{ service: "pair", config: { guard: "quorum" } }],
			isShared: true,
		},
		pairDatabase,
		{
			stem: "witness",
			role: "witness",
			services: [{ service: "pair-witness" }],
			isBelowPrevious: true,
			isShared: true,
		},
	],
	main: "server",
	joinNote: "A lab has one failover pair. It got two more customers.",
	checks: pairChecks,
};

const fencedPair: Recipe = {
	members: [
		...pairCustomers,
		{
			stem: "server",
			count: 2,
			role: "server",
			services: [{ service: "pair", config: { guard: "stonith" } }, { service: "power-supply" }],
			isShared: true,
		},
		pairDatabase,
		{ ...singleNode("power", "power", "power-switch"), isShared: true, isBelowPrevious: true },
		{ ...singleNode("board", "power", "bmc"), count: 2, isShared: true },
	],
	main: "server",
	checks: pairChecks,
};

export const profiles = {
	bmc: {
		title: "Power controller (BMC)",
		category: "failover",
		keywords: ["STONITH", "fencing", "IPMI"],
		summary: "Controls the power of one server, and switches it off when the power switch requests it.",
		measures: {},
		recipe: fencedPair,
		readsTimeOfDay: false,
		view: null,
	},
	pair: {
		title: "Failover server",
		category: "failover",
		workloadSettings: ["work"],
		keywords: [
			"primary-backup",
			"active-passive",
			"standby",
			"high availability",
			"split-brain",
			"fencing",
			"clock skew",
		],
		summary: "Two servers, one of them active. They exchange heartbeats, and a guard can prevent that both are active.",
		measures: {
			factCounts: [
				{
					name: "pair.role with role=active",
					none: "no server became active",
					one: "a server became active once",
					many: "the active role was taken {count} times",
				},
			],
			milestones: [
				{
					name: "pair.role with role=active",
					occurrence: "first",
					noun: "a new active server",
					isSuccession: true,
					state: "active",
				},
			],
		},
		violations: {
			"pair.oneWriter": "two servers wrote to the database as the active server",
			"pair.noLostOrder": { one: "a confirmed order was lost", many: "confirmed orders were lost" },
			"pair.oneLeader": "two servers were active in the same term",
		},
		recipe: failoverPair,
		roleFacts: { roles: [roleChanged] },
		timers: [
			{ name: "pair.silence", label: "heartbeat timeout" },
			{ name: "pair.leaseEnd", label: "lease ends" },
			{ name: "pair.majority", label: "quorum timeout" },
			{ name: "pair.heartbeatPeriod", label: "heartbeat" },
		],
		traffic: {
			calls: [{ service: "pair-database" }, { service: "pair-witness" }, { service: "power-switch" }],
			members: "peers",
			routineNames: ["pair.heartbeat", "pair.renew", "pair.lease"],
		},
		readsTimeOfDay: (config) => asMap(config).clock === "time-of-day",
		view: "pair",
	},
	"pair-customer": {
		title: "Customer of a pair",
		category: "failover",
		workloadSettings: "all",
		keywords: ["client", "workload"],
		summary: "A customer of the pair: sends orders and records the answers.",
		measures: {
			spans: [{ name: "pair-customer.order", one: "order", many: "orders", canFail: true, isRequest: true }],
		},
		recipe: failoverPair,
		traffic: { calls: [{ service: "pair" }], rate: { setting: "think", default: "400ms" } },
		readsTimeOfDay: false,
		view: null,
	},
	"pair-database": {
		title: "Shared database of a pair",
		category: "failover",
		keywords: ["shared storage", "split-brain"],
		summary: "The database of two servers. It can check fencing tokens.",
		measures: {},
		recipe: failoverPair,
		readsTimeOfDay: false,
		view: null,
	},
	"pair-witness": {
		title: "Witness",
		category: "failover",
		keywords: ["arbiter", "tiebreaker", "quorum", "split-brain"],
		summary: "The third voter of a pair. It can also grant a lease.",
		measures: {},
		recipe: failoverPair,
		readsTimeOfDay: false,
		view: null,
	},
	"power-supply": {
		title: "Power supply",
		category: "failover",
		keywords: ["STONITH", "fencing"],
		summary: "The power supply of a server. The server crashes when its BMC switches it off.",
		measures: {},
		recipe: fencedPair,
		readsTimeOfDay: false,
		view: null,
	},
	"power-switch": {
		title: "Power switch",
		category: "failover",
		keywords: ["STONITH", "fencing"],
		summary: "Switches off a server at the request of another one, and confirms it.",
		measures: {},
		recipe: fencedPair,
		traffic: { calls: [{ service: "bmc" }] },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
