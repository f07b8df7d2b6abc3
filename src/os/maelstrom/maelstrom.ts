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
	version: 1,
	title: "Maelstrom client",
	category: "programs",
	keywords: ["Jepsen", "Gossip Glomers"],
	summary: "Sends the requests of a Maelstrom workload to programs, and checks their replies.",
	names: [...rpcNames, ...historyFacts, pauseTimer, requestSpan, ...invariants.map(({ name }) => name)],
	invariants,
	settings: clientSettings,
	configure: readClientConfig,
	start: (ctx, config: ClientConfig) => new WorkloadClient(ctx, config),
};

function storeDefinition(
	{ name, ...description }: Pick<ServiceDefinition, "name" | "title" | "category" | "keywords" | "summary">,
	createStore: (ctx: NodeContext) => Store,
): ServiceDefinition {
	return {
		name,
		version: 2,
		...description,
		names: [programMessageName, gossipTimer],
		settings: [],
		configure: (config) => readSettings(name, [], config).config,
		start: (ctx) => new StoreServer(ctx, createStore(ctx)),
	};
}

export const linKvDefinition = storeDefinition(
	{
		name: "lin-kv",
		title: "Linearizable store",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "A linearizable key-value store for programs.",
	},
	linearizableStore,
);

export const seqKvDefinition = storeDefinition(
	{
		name: "seq-kv",
		title: "Sequential store",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "A sequentially consistent key-value store for programs. Its reads can be stale.",
	},
	sequentialStore,
);

export const lwwKvDefinition = storeDefinition(
	{
		name: "lww-kv",
		title: "Last-write-wins store",
		category: "programs",
		keywords: ["Maelstrom", "LWW"],
		summary: "An eventually consistent key-value store for programs. The last write wins.",
	},
	lastWriteWinsStore,
);

export const linTsoDefinition = storeDefinition(
	{
		name: "lin-tso",
		title: "Timestamp oracle",
		category: "programs",
		keywords: ["Maelstrom"],
		summary: "Gives programs increasing timestamps.",
	},
	timestampOracle,
);
