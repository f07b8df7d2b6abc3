/** Describes `shell` to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import { storeDisksSurvive } from "../common/fault-groups.ts";
import { shellDecisions } from "./decisions.ts";
import { shellDefinition } from "./definition.ts";
import { shellNarrator } from "./narrator.ts";
import { profiles } from "./profile.ts";
import { shellStoryteller } from "./story.ts";
import { shellWork } from "./work.ts";

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	decisions: shellDecisions,
	storyteller: shellStoryteller,
	services: {
		shell: {
			definition: shellDefinition,
			narrator: shellNarrator,
			work: shellWork,
			unsafeSettings: [],
			protectiveSettings: [],
		},
	},
	faultModels: { "shell.oneComputer": storeDisksSurvive },
};
