/** The words, measures and recipe of `store`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Member, noErrors, type ReadyPart } from "../../shared/service/recipe.ts";
import { leaderElected, serverState } from "../raft/fact-names.ts";

export const raftServers: Member = { stem: "raft", count: 3, role: "database", services: [{ service: "store" }] };

export const raftCluster: ReadyPart = {
	id: "raft-cluster",
	rank: 1,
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

export const profiles = {
	store: {
		title: "Raft server",
		category: "replication",
		workloadSettings: ["work"],
		keywords: [
			"database",
			"consensus",
			"replicated log",
			"state machine replication",
			"linearizability",
			"etcd",
			"Paxos",
		],
		summary:
			"A replicated key-value store that uses Raft. It behaves like a single copy and works while a majority of its servers is available.",
		measures: {
			measurements: [{ name: "raft.term", noun: "Raft term" }],
			milestones: [{ name: "raft.leader", occurrence: "first", noun: "a new leader", isSuccession: true }],
			factCounts: [
				{
					name: "raft.leader",
					none: "no leader was elected",
					one: "a leader was elected once",
					many: "a leader was elected {count} times",
				},
			],
		},
		violations: {
			"raft.electionSafety": "two servers were leaders in the same term",
			"raft.leaderAppendOnly": "a leader changed an entry of its own log",
			"raft.logMatching": "two logs had the same entry, but differed before it",
			"raft.leaderCompleteness": "a server became leader without a committed entry",
			"raft.stateMachineSafety": "two servers applied different entries at the same index",
			"store.linearizable": "the store gave answers that a single copy could not have given",
		},
		recipe: raftCluster,
		roleFacts: { elected: [leaderElected], roles: [serverState] },
		timers: [{ name: "raft.clock", label: "election timeout", leaderLabel: "heartbeat" }],
		traffic: { members: "peers", routineNames: ["raft.append", "raft.appendReply"] },
		readsTimeOfDay: false,
		view: "raft",
	},
} satisfies ServiceProfiles;
