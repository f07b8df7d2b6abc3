/** Describes `ticket-client` and `ticket-server` to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import { anyFault, memoryLosses } from "../common/fault-groups.ts";
import { choice } from "../common/unsafe-values.ts";
import { servesOthers } from "../common/work.ts";
import { ticketGiven } from "./fact-names.ts";
import { ticketsNarrator } from "./narrator.ts";
import { profiles } from "./profile.ts";
import { ticketsStoryteller } from "./story.ts";
import { ticketClientDefinition, ticketServerDefinition } from "./tickets.ts";
import { ticketsWork } from "./work.ts";

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	services: {
		"ticket-client": {
			definition: ticketClientDefinition,
			narrator: ticketsNarrator,
			work: ticketsWork,
			unsafeSettings: [],
			protectiveSettings: [],
			quantities: [],
		},
		"ticket-server": {
			definition: ticketServerDefinition,
			narrator: ticketsNarrator,
			work: servesOthers,
			unsafeSettings: [
				{ ...choice("storage", { unsafe: "memory", safe: "disk" }), givesUp: ["tickets.unique"], under: memoryLosses },
			],
			protectiveSettings: [],
			quantities: [
				{
					signal: { kind: "facts", name: ticketGiven },
					verb: "gave out",
					unit: ["ticket", "tickets"],
					isProgress: true,
				},
			],
		},
	},
	storyteller: ticketsStoryteller,
	faultModels: {
		"tickets.unique": anyFault,
	},
};
