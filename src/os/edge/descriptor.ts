/** Describes this folder's services to the rest of Quorate. Node threads never load it. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceDescriptor } from "../../shared/service/descriptor.ts";
import type { Quantity } from "../../shared/service/quantity.ts";
import { anyFault } from "../common/fault-groups.ts";
import { requestBacklog } from "../common/quantities.ts";
import { choice, switchedOff } from "../common/unsafe-values.ts";
import { servesOthers } from "../common/work.ts";
import { audienceDefinition } from "./audience.ts";
import { edgeDefinition } from "./edge-server.ts";
import { nameServiceDefinition } from "./name-service.ts";
import { edgeNarrator } from "./narrator.ts";
import { originDefinition } from "./origin.ts";
import { playerDefinition } from "./player.ts";
import { profiles } from "./profile.ts";
import { edgeStoryteller } from "./story.ts";
import { viewerWork } from "./work.ts";

const downloadRetries: Quantity = {
	signal: { kind: "timers", name: "player.again" },
	verb: "made",
	unit: ["further attempt", "further attempts"],
	rest: "to download the film",
};

export const descriptor: ServiceDescriptor<typeof profiles, ServiceDefinition> = {
	profiles,
	storyteller: edgeStoryteller,
	services: {
		audience: {
			definition: audienceDefinition,
			narrator: edgeNarrator,
			work: viewerWork,
			unsafeSettings: [],
			protectiveSettings: [switchedOff("failover"), switchedOff("adapt")],
			quantities: [downloadRetries],
		},
		edge: {
			definition: edgeDefinition,
			narrator: edgeNarrator,
			work: servesOthers,
			unsafeSettings: [],
			protectiveSettings: [switchedOff("coalesce"), choice("serveStale", { unsafe: "off", safe: "on-error" })],
			quantities: [
				{
					signal: { kind: "spans", name: "edge.fetch" },
					verb: "made",
					unit: ["request", "requests"],
					rest: "to the origin after cache misses",
				},
				{
					signal: { kind: "failedSpans", name: "edge.fetch" },
					verb: "had",
					unit: ["failed download", "failed downloads"],
					rest: "from the origin",
				},
				requestBacklog,
			],
		},
		"name-service": {
			definition: nameServiceDefinition,
			narrator: edgeNarrator,
			work: servesOthers,
			unsafeSettings: [],
			protectiveSettings: [switchedOff("healthChecks")],
			quantities: [],
		},
		origin: {
			definition: originDefinition,
			narrator: { silentBecause: "only answers requests; its clients tell how they fare" },
			work: servesOthers,
			unsafeSettings: [],
			protectiveSettings: [],
			quantities: [requestBacklog],
		},
		player: {
			definition: playerDefinition,
			narrator: edgeNarrator,
			work: viewerWork,
			unsafeSettings: [],
			protectiveSettings: [switchedOff("failover"), switchedOff("adapt")],
			quantities: [downloadRetries],
		},
	},
	faultModels: {
		"player.trueFilm": anyFault,
	},
};
