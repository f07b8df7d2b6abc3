/** A queue whose messages are in the database with a primary: the definitions of its two services. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import type { ServiceNeeds } from "../../shared/lab/service-needs.ts";
import { requestMessage } from "../common/http/contract.ts";
import { entryAppended, serverService } from "../database/fact-names.ts";
import { storeClientNames } from "../store/client-names.ts";
import { Broker, deadMeasure, pollTimer, visibilityTimer, waitingMeasure } from "./broker.ts";
import {
	type QueueConfig,
	queueSettings,
	readQueueConfig,
	readWorkerConfig,
	type WorkerConfig,
	workerSettings,
} from "./config.ts";
import { acknowledgeMessage, appendMessage, receiveMessage } from "./contract.ts";
import { effectCounted, queueChanged, queueLoaded, queueService, workerService, workerStepped } from "./fact-names.ts";
import { queueInvariants } from "./invariants.ts";
import { processSpan, Worker } from "./worker.ts";

const databaseNeeds: ServiceNeeds = {
	requires: [{ service: serverService, atBoot: "anyNode" }],
	sendsTo: [{ service: serverService }],
	linksTo: [{ to: serverService }],
};

export const queueDefinition: ServiceDefinition = {
	name: queueService,
	version: 2,
	names: [
		...storeClientNames,
		...queueInvariants.map(({ name }) => name),
		appendMessage,
		receiveMessage,
		acknowledgeMessage,
		visibilityTimer,
		pollTimer,
		waitingMeasure,
		deadMeasure,
		queueChanged,
		queueLoaded,
		workerStepped,
		entryAppended,
	],
	invariants: queueInvariants,
	faultRequests: [{ word: "poison" }],
	settings: queueSettings,
	needs: { ...databaseNeeds, isPassive: true, answers: [{ message: appendMessage }, { message: receiveMessage }] },
	freePlay: {
		actions: [
			{ title: "Append a message", request: "append" },
			{ title: "Append a poison message", request: "poison" },
			{ title: "Return the dead letters", request: "redrive" },
		],
	},
	configure: readQueueConfig,
	start: (ctx, config: QueueConfig) => new Broker(ctx, config).service(),
};

export const workerDefinition: ServiceDefinition = {
	name: workerService,
	version: 2,
	names: [
		...storeClientNames,
		receiveMessage,
		acknowledgeMessage,
		requestMessage,
		processSpan,
		workerStepped,
		effectCounted,
	],
	settings: workerSettings,
	needs: {
		...databaseNeeds,
		calls: [
			{ message: receiveMessage, settings: ["queue"] },
			{ message: requestMessage, settings: ["calls"] },
		],
	},
	configure: readWorkerConfig,
	start: (ctx, config: WorkerConfig) => new Worker(ctx, config).service(),
};
