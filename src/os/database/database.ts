/** A key-value database with a primary and replicas for each shard: the definitions of its three services. */

import type { ServiceDefinition } from "../../core/node-api.ts";
import { endlessConfig } from "../common/config/endless.ts";
import { storeClientNames } from "../store/client-names.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";
import {
	Client,
	type ClientConfig,
	clientSettings,
	periodTimer,
	readClientConfig,
	readSpan,
	writeSpan,
} from "./client.ts";
import {
	type MonitorConfig,
	monitorSettings,
	readMonitorConfig,
	readServerConfig,
	type ServerConfig,
	serverSettings,
} from "./config.ts";
import {
	clientService,
	entriesDropped,
	entryAppended,
	fullCopy,
	keyArrived,
	keyMissing,
	keyReleased,
	keysAudited,
	keysHeld,
	logChanged,
	mapStored,
	monitorService,
	requestEnded,
	roleChanged,
	serverService,
	viewStored,
	writeAcknowledged,
} from "./fact-names.ts";
import { databaseInvariants } from "./invariants.ts";
import { Monitor, probeTimer } from "./monitor.ts";
import { heartbeatTimer, lagMeasure } from "./primary.ts";
import { databaseBodies, inSyncMessage, messageNames, probeMessage } from "./protocol.ts";
import { Server, serveSpan } from "./server.ts";

export const serverDefinition: ServiceDefinition = {
	name: serverService,
	version: 2,
	names: [
		...messageNames,
		...storeClientNames,
		...databaseInvariants.map(({ name }) => name),
		heartbeatTimer,
		lagMeasure,
		serveSpan,
		roleChanged,
		logChanged,
		entryAppended,
		entriesDropped,
		fullCopy,
		keysHeld,
		keyArrived,
		keyReleased,
		writeAcknowledged,
		requestSent,
		answerReceived,
	],
	invariants: databaseInvariants,
	bodies: databaseBodies,
	settings: serverSettings,
	needs: {
		needsDrive: true,
		isPassive: true,
		isCluster: true,
		clusterSetting: "shard",
		sendsTo: [{ service: serverService }, { service: monitorService, nodes: "first" }],
	},
	configure: readServerConfig,
	start: (ctx, config: ServerConfig) => new Server(ctx, config).service(),
};

export const monitorDefinition: ServiceDefinition = {
	name: monitorService,
	version: 1,
	names: [probeMessage, inSyncMessage, probeTimer, viewStored, mapStored],
	settings: monitorSettings,
	needs: {
		needsDrive: true,
		isPassive: true,
		requires: [{ service: serverService }],
		sendsTo: [{ service: serverService }],
		linksTo: [{ to: serverService }],
	},
	configure: readMonitorConfig,
	start: (ctx, config: MonitorConfig) => new Monitor(ctx, config).service(),
};

export const clientDefinition: ServiceDefinition = {
	name: clientService,
	version: 1,
	names: [
		...storeClientNames,
		periodTimer,
		readSpan,
		writeSpan,
		requestSent,
		answerReceived,
		requestEnded,
		keysAudited,
		keyMissing,
	],
	settings: clientSettings,
	needs: {
		requires: [{ service: serverService, atBoot: "anyNode" }],
		sendsTo: [{ service: serverService }],
		linksTo: [{ to: serverService }],
	},
	freePlay: {
		config: endlessConfig,
		actions: [
			{ title: "Write a value", request: "write" },
			{ title: "Read the value", request: "read" },
		],
	},
	configure: readClientConfig,
	start: (ctx, config: ClientConfig) => new Client(ctx, config).service(),
};
