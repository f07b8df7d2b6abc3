/** Describes `web-server` to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import { requestMessage } from "../common/http/contract.ts";
import { requestBacklog, responseTime } from "../common/quantities.ts";
import { servesOthers } from "../common/work.ts";
import { profiles } from "./profile.ts";
import { webServerStoryteller } from "./story.ts";
import { webServerDefinition } from "./web-server.ts";

const shortQueueLimit = 10;

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	storyteller: webServerStoryteller,
	services: {
		"web-server": {
			definition: webServerDefinition,
			narrator: { silentBecause: "only answers requests; its clients tell how they fare" },
			work: servesOthers,
			unsafeSettings: [],
			protectiveSettings: [
				// A short queue sheds load, instead of working for clients that have given up.
				{
					key: "queueLimit",
					safeValue: ({ queueLimit }) => (Number(queueLimit) > shortQueueLimit ? shortQueueLimit : null),
				},
			],
			quantities: [
				requestBacklog,
				responseTime(requestMessage),
				{
					signal: { kind: "replies", name: requestMessage },
					verb: "answered",
					unit: ["request", "requests"],
					isProgress: true,
				},
			],
		},
	},
	faultModels: {},
};
