/** Describes `store` to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import { judgedByKind, type RequestRule } from "../../shared/projection/traffic/request-rule.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import { disksSurvive, memoryLosses } from "../common/fault-groups.ts";
import { choice, minority, switchedOff } from "../common/unsafe-values.ts";
import { servesOthers } from "../common/work.ts";
import { raftNarrator } from "../raft/narrator.ts";
import { openMessage, readMessage, runMessage } from "./contract.ts";
import { storeDecisions } from "./decisions.ts";
import { profiles } from "./profile.ts";
import { storeDefinition } from "./store.ts";
import { storeStoryteller } from "./story.ts";

/** A client doubles its timeout with each round of tries. */
const storeRule = (served: string): RequestRule => ({
	...judgedByKind({ served: [served], redirected: ["notLeader"] }),
	hasMixedTimeouts: true,
});

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	decisions: storeDecisions,
	storyteller: storeStoryteller,
	requestRules: {
		[openMessage]: storeRule("opened"),
		[runMessage]: storeRule("ran"),
		[readMessage]: storeRule("read"),
	},
	services: {
		store: {
			definition: storeDefinition,
			narrator: raftNarrator,
			work: servesOthers,
			unsafeSettings: [
				{ ...switchedOff("sync", "Sync to disk before answering"), under: memoryLosses },
				minority("quorum"),
				choice("commitOldTerms", { unsafe: "yes", safe: "no", action: "Count copies only for the current term" }),
				{
					...choice("reads", { unsafe: "unchecked", safe: "index", action: "Confirm each read with a majority" }),
					givesUp: ["store.linearizable"],
				},
				{
					...choice("reads", { unsafe: "lease", safe: "index", action: "Confirm each read with a majority" }),
					givesUp: ["store.linearizable"],
					under: ["drift"],
				},
			],
			protectiveSettings: [
				switchedOff("preVote", "Ask before starting an election"),
				switchedOff("stickiness", "Stay with a working leader"),
				switchedOff("checkQuorum", "Step down without a majority"),
			],
		},
	},
	faultModels: {
		"raft.electionSafety": disksSurvive,
		"raft.leaderAppendOnly": disksSurvive,
		"raft.leaderCompleteness": disksSurvive,
		"raft.logMatching": disksSurvive,
		"raft.stateMachineSafety": disksSurvive,
		"store.linearizable": disksSurvive,
	},
};
