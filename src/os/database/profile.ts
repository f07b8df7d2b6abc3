/** The words, measures and recipes of the database's services. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Member, noErrors, type ReadyPart, type Recipe, singleNode } from "../../shared/service/recipe.ts";
import { layoutDefaults, roleChanged } from "./fact-names.ts";

const client = singleNode("client", "client", "db-client");
const monitor: Member = { ...singleNode("monitor", "monitor", "db-monitor", { promote: "in-sync" }), isShared: true };
const checks = [holds("no-lost-write", "db.noLostWrite"), noErrors("written", "db-client.write")];

const shard = (stem: string, name: string): Member => ({
	...singleNode(stem, "database", "db-server", { shard: name, acknowledge: "in-sync" }),
	count: 2,
});

const oneServer: Recipe = {
	members: [client, singleNode("db", "database", "db-server")],
	main: "db",
	joinsHub: true,
	checks,
};

const primaryWithReplicas: ReadyPart = {
	id: "primary-replicas",
	rank: 8,
	title: "Primary with replicas",
	summary: "A primary sends its log to two replicas, and a monitor promotes one of them if it fails.",
	keywords: ["database", "failover", "replication lag", "leader", "follower", "PostgreSQL", "MySQL", "Redis"],
	members: [client, { ...monitor, isBelowPrevious: true }, { ...shard("db", layoutDefaults.shard), count: 3 }],
	main: "db",
	joinsHub: true,
	joinNote: "A lab has one such database. The new servers are a further shard of it.",
	checks,
};

const shardedDatabase: ReadyPart = {
	id: "sharded-database",
	rank: 9,
	title: "Sharded database",
	summary: "Three shards share the keys. Each of them has a primary and a replica.",
	keywords: ["sharding", "partitioning", "consistent hashing", "virtual nodes", "Redis Cluster", "MongoDB"],
	members: [
		client,
		monitor,
		shard("a", "a"),
		{ ...shard("b", "b"), isBelowPrevious: true },
		{ ...shard("c", "c"), isBelowPrevious: true },
	],
	main: "a",
	hub: "network",
	joinNote: "A lab has one such database. The new servers are three further shards of it.",
	checks,
};

export const profiles = {
	"db-server": {
		title: "Primary or replica",
		category: "replication",
		workloadSettings: ["work", "copyWork", "shard"],
		keywords: ["database", "primary-backup", "asynchronous", "synchronous", "in-sync replicas", "shard", "Kafka"],
		summary: "A server of a key-value database. The primary takes the writes, and the replicas apply its log.",
		measures: {
			measurements: [{ name: "db.lag", noun: "replication lag in entries" }],
			factCounts: [
				{
					name: "db.arrived",
					none: "no key moved to another shard",
					one: "a key moved to another shard",
					many: "{count} keys moved to another shard",
				},
			],
		},
		violations: {
			"db.noLostWrite": { one: "an acknowledged write was lost", many: "acknowledged writes were lost" },
			"db.readOwnWrites": "a client did not see its own write",
			"db.monotonicReads": "a client read an older value than it had read before",
			"db.linearizable": "the database gave answers that a single copy could not have given",
		},
		recipe: oneServer,
		roleFacts: { roles: [roleChanged] },
		traffic: { routineNames: ["db.append", "db.ack"] },
		readsTimeOfDay: false,
		view: "database",
	},
	"db-monitor": {
		title: "Database monitor",
		category: "replication",
		workloadSettings: ["spare"],
		keywords: ["failover", "promotion", "Sentinel", "sharding", "consistent hashing"],
		summary: "Promotes a replica when a primary stops answering, and adds or removes shards.",
		measures: {},
		recipe: shardedDatabase,
		traffic: { calls: [{ service: "db-server" }], routineNames: ["db.probe"] },
		readsTimeOfDay: false,
		view: "keys",
	},
	"db-client": {
		title: "Database client",
		category: "replication",
		workloadSettings: ["period", "readRatio", "keys", "fill", "readBack", "timeout", "lasts", "endless"],
		keywords: ["workload", "read your writes", "monotonic reads"],
		summary: "Reads and writes keys of the database with a primary, and records the answers.",
		measures: {
			factCounts: [
				{
					name: "db.missing",
					none: "no acknowledged write was lost",
					one: "an acknowledged write was lost",
					many: "{count} acknowledged writes were lost",
				},
				{
					name: "db.audited with unreadable=0",
					none: "no client could read back all the keys that it had written",
					one: "one client could read back all the keys that it had written",
					many: "{count} clients could read back all the keys that they had written",
				},
			],
			spans: [
				{ name: "db-client.write", one: "write", many: "writes", canFail: true, isRequest: true },
				{ name: "db-client.read", one: "read", many: "reads", canFail: true, isRequest: true },
			],
		},
		recipe: primaryWithReplicas,
		traffic: { calls: [{ service: "db-server" }], rate: { setting: "period", default: "100ms" } },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
