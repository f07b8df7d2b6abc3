/** Describes `commit` to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import { anyFault, disksSurvive, lateMessages, losses } from "../common/fault-groups.ts";
import { choice, mistake } from "../common/unsafe-values.ts";
import { commitDefinition } from "./commit.ts";
import { commitNarrator } from "./narrator.ts";
import { profiles } from "./profile.ts";
import { commitStoryteller } from "./story.ts";
import { commitWork } from "./work.ts";

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	services: {
		commit: {
			definition: commitDefinition,
			narrator: commitNarrator,
			work: commitWork,
			unsafeSettings: [
				mistake,
				{
					...choice("protocol", { unsafe: "three-phase", safe: "two-phase" }),
					givesUp: ["commit.atomic"],
					under: [...losses, ...lateMessages],
				},
			],
			protectiveSettings: [choice("protocol", { unsafe: "two-phase", safe: "paxos" })],
		},
	},
	storyteller: commitStoryteller,
	faultModels: {
		"commit.allDecide": disksSurvive,
		"commit.atomic": anyFault,
		"commit.votesCount": anyFault,
	},
};
