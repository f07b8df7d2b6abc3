/** The words, measures and recipes of this folder's services. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const checks = [holds("right-answer", "coupling.rightAnswer"), holds("finishes", "coupling.finishes")];

const oneBox: Recipe = {
	members: [{ ...singleNode("computer", "server", "coupling-box"), hardware: { cores: 4 } }],
	main: "computer",
	checks,
};

const leadWithWorkers: Recipe = {
	members: [
		{ ...singleNode("lead", "coordinator", "coupling-lead"), isShared: true },
		{ ...singleNode("worker", "worker", "coupling-worker", { lead: "<lead>" }), count: 4 },
	],
	main: "worker",
	checks,
};

export const profiles = {
	"coupling-box": {
		title: "Shared-memory computer",
		category: "computing",
		workloadSettings: ["increments", "items", "order", "parts", "partWork", "access", "atomic"],
		keywords: ["multiprocessor", "tightly coupled", "race condition"],
		summary:
			"One node whose threads share memory. They compute a counter, a sum and a matrix product, with or without atomic operations.",
		measures: {},
		violations: {
			"coupling.rightAnswer": "a computation gave the wrong result",
			"coupling.finishes": "a computation never finished",
			"coupling.littleRedone": "more work was done again than the crashes had destroyed",
		},
		recipe: oneBox,
		readsTimeOfDay: false,
		view: "coupling",
	},
	"coupling-lead": {
		title: "Computation lead",
		category: "computing",
		workloadSettings: ["increments", "items", "order", "parts", "partWork"],
		keywords: ["master-worker", "loosely coupled", "message passing"],
		summary:
			"Distributes a computation to nodes without shared memory. If a worker crashes, other workers do its parts.",
		measures: {},
		recipe: leadWithWorkers,
		traffic: { calls: [{ service: "coupling-worker" }] },
		readsTimeOfDay: false,
		view: "coupling",
	},
	"coupling-worker": {
		title: "Computation worker",
		category: "computing",
		keywords: ["master-worker", "loosely coupled", "message passing"],
		summary: "A worker without shared memory. It receives parts of a computation and returns the results.",
		measures: {},
		recipe: leadWithWorkers,
		serverSetting: { key: "lead", services: ["coupling-lead"] },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
