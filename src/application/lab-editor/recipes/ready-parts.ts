/** The palette's ready-wired parts: complete systems with their clients, links and checks. Pure. */
import { holds, type Member, noErrors, type Recipe } from "./recipe.ts";

export interface ReadyPart extends Recipe {
	readonly id: string;
	readonly title: string;
	readonly summary: string;
	/** Further terms by which the palette finds the part. */
	readonly keywords: readonly string[];
	/** What a second copy does, unless it is separate: these services find each other anywhere in a lab. */
	readonly joinNote?: string;
}

export const raftServers: Member = { stem: "raft", count: 3, role: "database", services: [{ service: "store" }] };

const raftCluster: ReadyPart = {
	id: "raft-cluster",
	title: "Raft cluster",
	summary: "Three servers elect a leader and replicate a log. A client reads and writes.",
	keywords: ["consensus", "database", "state machine replication", "linearizability", "majority", "etcd", "Paxos"],
	members: [
		{ stem: "client", role: "client", services: [{ service: "store-load", config: { think: "100ms" } }] },
		raftServers,
	],
	main: "raft",
	joinNote: "A lab has one Raft cluster. The new servers and their client joined it.",
	checks: [
		holds("linearizable", "store.linearizable"),
		holds("one-leader", "raft.electionSafety"),
		noErrors("answered", "store-load.request"),
	],
};

/** One for each server, because a split brain does harm only if both servers get orders. */
export const pairCustomers: readonly Member[] = [1, 2].map((prefers) => ({
	stem: prefers === 1 ? "ann" : "bob",
	role: "client",
	services: [{ service: "pair-customer", config: { prefers, think: "200ms" } }],
	isBelowPrevious: prefers === 2,
}));

/** Without fencing tokens, so that the guard alone decides whether orders are lost. */
export const pairDatabase: Member = {
	stem: "database",
	role: "database",
	services: [{ service: "pair-database", config: { tokens: "ignored" } }],
	isShared: true,
};

export const pairChecks: Recipe["checks"] = [
	{ id: "one-active", expression: "nodes pair.role with role=active <= 1" },
	holds("no-order-lost", "pair.noLostOrder"),
	noErrors("orders-accepted", "pair-customer.order"),
];

const failoverPair: ReadyPart = {
	id: "failover-pair",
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

/**
 * The visitors bring 1.7 cores of work: two servers are too few, so one of the four may crash. They last for the 10 s of
 * a new lab, so that a late fault meets requests too.
 */
const webTier: ReadyPart = {
	id: "web-tier",
	title: "Balanced web tier",
	summary: "A load balancer shares the requests of visitors among four web servers.",
	keywords: ["load balancing", "horizontal scaling", "scale out", "server farm", "capacity", "utilisation"],
	members: [
		{
			stem: "visitors",
			role: "client",
			services: [{ service: "crowd", config: { target: "<balancer>", visitors: 1_700, ratePerSecond: 170 } }],
		},
		{
			stem: "balancer",
			role: "balancer",
			// With its own limit, the balancer would refuse requests and the check of the load could never fail.
			services: [{ service: "balancer", config: { servers: "<web>", maxUtilisation: "off" } }],
		},
		{
			stem: "web",
			count: 4,
			role: "web",
			services: [{ service: "web-server", config: { meanWork: "10ms", shape: "constant" } }],
		},
	],
	main: "web",
	links: [
		["visitors", "balancer"],
		["balancer", "web"],
	],
	checks: [
		{ id: "served", expression: "errors of visit at <visitors> == 0" },
		{ id: "load", expression: "maxUtilisation of <web> <= 0.8" },
	],
	isSeparate: true,
};

const fileSystem: ReadyPart = {
	id: "file-system",
	title: "Replicated file system",
	summary: "Block servers keep three replicas of every file. Stewards store the names and restore missing replicas.",
	keywords: ["distributed file system", "GFS", "HDFS", "name node", "data node", "storage", "replication"],
	members: [
		{
			stem: "steward",
			count: 3,
			role: "names",
			services: [{ service: "files-steward" }, { service: "store" }],
			isShared: true,
		},
		// Two such nodes would save the same files, and one of two concurrent saves fails.
		{
			stem: "users",
			role: "client",
			services: [{ service: "files-user", config: { saveRatio: 0.6, patience: "5s" } }],
			isShared: true,
		},
		{ stem: "blocks", count: 4, role: "drives", services: [{ service: "files-blocks", config: { rack: "rack-{n}" } }] },
	],
	main: "blocks",
	hub: "network",
	joinNote: "A lab has one file system. The new block servers joined it.",
	checks: [
		holds("no-file-lost", "files.noneLost"),
		holds("right-bytes", "files.rightBytes"),
		noErrors("saved", "files.save"),
		// Reads of files that do not exist yet are errors, which `errors` and `answered` would count.
		{ id: "opens-in-time", expression: "p100 of files.open <= 3s" },
	],
};

const quorumStore: ReadyPart = {
	id: "quorum-store",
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

export const cdnServers: readonly Member[] = [
	// "nearest" works only in regions that are named after real places.
	{ stem: "dns", role: "names", services: [{ service: "name-service", config: { choose: "any" } }], isShared: true },
	{
		stem: "door",
		role: "door",
		isBelowPrevious: true,
		services: [
			{
				service: "balancer",
				config: { servers: "<edge>", algorithm: "consistent-hash", hashBy: "path", maxUtilisation: "off" },
			},
		],
	},
	{ stem: "edge", count: 2, role: "edge", services: [{ service: "edge" }] },
	{
		stem: "origin",
		role: "origin",
		services: [{ service: "origin", config: { filmSeconds: 300 } }],
		isShared: true,
	},
];

const cdn: ReadyPart = {
	id: "cdn",
	title: "CDN",
	summary: "Viewers watch a film from nearby edge caches, which spare the distant origin server.",
	keywords: ["content delivery network", "content distribution network", "caching", "DNS", "video streaming"],
	members: [
		{
			stem: "viewers",
			role: "client",
			services: [
				{ service: "audience", config: { viewers: 12, arrive: "2s", buffer: "3s", startAfter: "1s", patience: "5s" } },
			],
		},
		...cdnServers,
	],
	main: "edge",
	joinNote: "A lab has one CDN. Its new door and edge caches take over if the first ones fail.",
	links: [["door", "edge"]],
	checks: [
		noErrors("segments-arrive", "player.segment"),
		{ id: "film-plays", expression: "highest audience.stalledMs <= 1000" },
		{ id: "origin-spared", expression: "maxUtilisation of <origin> <= 0.2 over 2s" },
	],
};

const gossipGroup: ReadyPart = {
	id: "gossip-group",
	title: "Gossip group",
	summary: "Eight nodes spread a rumour by calling each other at random.",
	keywords: ["epidemic", "rumor", "anti-entropy", "dissemination", "peer-to-peer", "push-pull"],
	members: [{ stem: "peer", count: 8, role: "member", services: [{ service: "gossip", config: { rounds: 1_000 } }] }],
	main: "peer",
	joinNote: "A lab has one gossip group. The new nodes joined it.",
	checks: [holds("everyone-learns", "gossip.everyoneLearns")],
};

export const readyParts: readonly ReadyPart[] = [
	raftCluster,
	failoverPair,
	webTier,
	fileSystem,
	quorumStore,
	cdn,
	gossipGroup,
];
