/** The words, measures and recipe of `commit`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { fourPeers, holds } from "../../shared/service/recipe.ts";

export const profiles = {
	commit: {
		title: "Atomic commit",
		category: "coordination",
		workloadSettings: ["transactions", "period", "yesRatio"],
		keywords: ["2PC", "3PC", "distributed transaction"],
		summary:
			"Transactions that all nodes commit or all abort. Uses two-phase commit, three-phase commit or Paxos Commit.",
		measures: {
			spans: [
				{ name: "commit.transaction", one: "transaction", many: "transactions", canFail: true, isRequest: false },
			],
			measurements: [
				{ name: "commit.messages", noun: "number of messages per transaction" },
				{ name: "commit.inDoubtUs", noun: "time in doubt (µs)" },
			],
		},
		violations: {
			"commit.atomic": "one node committed a transaction that another one aborted",
			"commit.votesCount": "a transaction was committed although not every participant had voted yes",
			"commit.allDecide": "a participant voted yes and never learned the decision",
		},
		recipe: fourPeers("commit", [holds("atomic", "commit.atomic"), holds("all-decide", "commit.allDecide")]),
		timers: [{ name: "commit.prepare", label: "vote timeout" }],
		traffic: { members: "firstCallsOthers" },
		readsTimeOfDay: false,
		view: "commit",
	},
} satisfies ServiceProfiles;
