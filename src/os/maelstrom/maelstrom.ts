/**
 * The client of Maelstrom's workloads, and the four services that Maelstrom offers to programs. See
 * docs/reference/os/maelstrom.md.
 */
import type { NodeContext, ServiceDefinition } from "../../core/node-api.ts";
import { programMessageName } from "../../shared/program/message.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { pauseTimer, requestSpan, WorkloadClient } from "./client.ts";
import { type ClientConfig, clientService, clientSettings, readClientConfig } from "./config.ts";
import { historyFacts } from "./fact-names.ts";
import { workloadInvariants } from "./invariants.ts";
import { rpcNames } from "./rpc.ts";
import { StoreServer } from "./store-server.ts";
import {
	gossipTimer,
	lastWriteWinsStore,
	linearizableStore,
	type Store,
	sequentialStore,
	timestampOracle,
} from "./stores.ts";

const invariants = Object.values(workloadInvariants);

export const maelstromClientDefinition: ServiceDefinition = {
	name: clientService,
	version: 2,
	names: [...rpcNames, ...historyFacts, pauseTimer, requestSpan, ...invariants.map(({ name }) => name)],
	invariants,
	settings: clientSettings,
	configure: readClientConfig,
	start: (ctx, config: ClientConfig) => new WorkloadClient(ctx, config),
};

function storeDefinition(name: string, createStore: (ctx: NodeContext) => Store): ServiceDefinition {
	return {
		name,
		version: 2,
		names: [programMessageName, gossipTimer],
		settings: [],
		needs: { needsDrive: true },
		configure: (config) => readSettings(name, [], config).config,
		start: (ctx) => new StoreServer(ctx, createStore(ctx)),
	};
}

export const linKvDefinition = storeDefinition("lin-kv", linearizableStore);

export const seqKvDefinition = storeDefinition("seq-kv", sequentialStore);

export const lwwKvDefinition = storeDefinition("lww-kv", lastWriteWinsStore);

export const linTsoDefinition = storeDefinition("lin-tso", timestampOracle);
