/** The settings of `db-server` and `db-monitor`, and the layout of the database that follows from them. Pure. */
import type { NodeContext, PlainValue } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { PlacementRule } from "../../shared/hashing/key-placement.ts";
import { type LabContext, settingsOf } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { settingsOfOthers } from "../common/config/agreement.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import {
	layoutDefaults,
	monitorService,
	pointsMax,
	type ShardMap,
	serverDefaults,
	serverService,
	type View,
} from "./fact-names.ts";

export const onOff = { kind: "choice", choices: ["on", "off"] } as const;

export const serverSettings = [
	{
		key: "acknowledge",
		label: "Acknowledge a write",
		help: "Which servers must have a write on disk before the primary acknowledges it.",
		type: {
			kind: "choice",
			choices: ["primary", "one-replica", "in-sync"],
			labels: {
				primary: "when the primary has it",
				"one-replica": "when one replica has it too",
				"in-sync": "when all replicas in sync have it",
			},
		},
		default: "primary",
		isBasic: true,
	},
	{
		key: "replicasMin",
		label: "Replicas needed",
		help: "The primary refuses writes if fewer replicas have answered within the replica timeout.",
		type: { kind: "integer", from: 0, to: 100, unit: "replicas" },
		default: 0,
		isBasic: true,
	},
	{
		key: "replicaTimeout",
		label: "Replica timeout",
		help: "A replica that has not kept up for this long is no longer in sync.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "shard",
		label: "Shard",
		help: "Servers with the same shard keep copies of the same keys. The first of them starts as the primary.",
		type: { kind: "text" },
		default: layoutDefaults.shard,
		isBasic: true,
	},
	{
		key: "confirmReads",
		label: "Confirm reads",
		help: "Reads return only writes that enough replicas have, and the primary first checks that it still leads.",
		onlyWith: { key: "acknowledge", choices: ["one-replica", "in-sync"] },
		type: onOff,
		default: "on",
	},
	{
		key: "deduplicate",
		label: "Deduplicate",
		help: "A repeated write only gets the stored answer.",
		type: onOff,
		default: "on",
	},
	{
		key: "period",
		label: "Heartbeat every",
		help: "The time between two heartbeats of the primary. Writes are sent at once.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "100ms",
	},
	{
		key: "logKept",
		label: "Log length",
		help: "The entries that a server keeps. A replica further behind needs a full copy.",
		type: { kind: "integer", from: 1, to: 10_000, unit: "entries" },
		default: 1_000,
	},
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of a request, and of an entry on a replica.",
		type: { kind: "duration", from: "1us", to: "1min" },
		default: serverDefaults.work,
	},
	{
		key: "copyWork",
		label: "CPU time to copy a key",
		help: "What a key costs both sender and receiver, in a full copy or a move between shards.",
		type: { kind: "duration", from: "1us", to: "1s" },
		default: "1ms",
	},
] as const satisfies readonly Setting[];

export type ServerConfig = ConfigOf<typeof serverSettings>;

const shardPattern = /^[\w-]{1,20}$/;

export function readServerConfig(given: PlainValue, lab?: LabContext): ServerConfig {
	const { config, refuse } = readSettings(serverService, serverSettings, given, lab);
	if (!shardPattern.test(config.shard)) refuse("shard", "a name of up to 20 letters, digits and hyphens");
	if (config.periodUs >= config.replicaTimeoutUs) refuse("replicaTimeout", "longer than period");
	if (lab === undefined) return config;
	const others = settingsOfOthers(lab, serverService, readServerConfig);
	const replicas = others.filter((other) => other.config.shard === config.shard);
	if (replicas.length < config.replicasMin)
		lab.remark("replicasMin", "there are fewer replicas than replicasMin, so the primary refuses every write");
	const firstServer = lab.nodes.find(({ name }) => name === lab.self || replicas.some(({ node }) => node === name));
	if (replicas.length > 0 && firstServer?.name === lab.self && settingsOf(monitorService, lab) === undefined)
		lab.warnOfWeakness?.(
			`${lab.self} has replicas, but no node runs ${monitorService}, so no replica takes over if it fails`,
		);
	const laxer = replicas.find((other) => other.config.acknowledge !== "in-sync");
	if (config.acknowledge === "in-sync" && laxer !== undefined) {
		const {
			node,
			config: { acknowledge },
		} = laxer;
		lab.remark(
			"acknowledge",
			`acknowledge is ${acknowledge} on ${node}, so writes can be lost once that is the primary`,
		);
	}
	return config;
}

export const monitorSettings = [
	{
		key: "promote",
		label: "Promote",
		help: "Which reachable server becomes the primary after a failure.",
		type: {
			kind: "choice",
			choices: ["most-advanced", "in-sync", "first"],
			labels: {
				"most-advanced": "the most advanced one",
				"in-sync": "the most advanced one that is in sync",
				first: "the first one in the lab",
			},
		},
		default: "most-advanced",
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "A replica is promoted once the primary is silent this long.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "acrossRegions",
		label: "Promote across regions",
		help: "A replica outside the first primary's region can be promoted.",
		type: onOff,
		default: "on",
		neverCures: ["on"],
	},
	{
		key: "period",
		label: "Probe every",
		help: "The time between two probes of each server.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "200ms",
	},
	{
		key: "placement",
		label: "Placement of keys",
		help: "How a key's hash selects its shard.",
		type: {
			kind: "choice",
			choices: ["consistent", "modulo"],
			labels: { consistent: "consistent hashing", modulo: "the hash modulo the number of shards" },
		},
		default: layoutDefaults.placement,
		isBasic: true,
	},
	{
		key: "points",
		label: "Virtual nodes",
		help: "The points of each shard on the ring.",
		onlyWith: { key: "placement", choices: ["consistent"] },
		type: { kind: "integer", from: 1, to: pointsMax, unit: "points" },
		default: layoutDefaults.points,
	},
	{
		key: "spare",
		label: "Spare shards",
		help: "The shards that get no keys until they are added.",
		type: { kind: "texts" },
		defaultText: "none",
		isBasic: true,
	},
] as const satisfies readonly Setting[];

export type MonitorConfig = ConfigOf<typeof monitorSettings>;

export function readMonitorConfig(given: PlainValue, lab?: LabContext): MonitorConfig {
	const { config, refuse, refuseUnknown } = readSettings(monitorService, monitorSettings, given, lab);
	if (config.periodUs >= config.timeoutUs) refuse("timeout", "longer than period");
	if (lab === undefined) return config;
	const [first] = lab.nodes.filter(({ services }) => services.some(({ service }) => service === monitorService));
	if (first !== undefined && first.name !== lab.self)
		lab.remark("promote", `a database has one monitor, which is ${first.name}, so this one does nothing`);
	const servers = settingsOfOthers({ ...lab, self: "" }, serverService, readServerConfig);
	const shards = [...new Set(servers.map((server) => server.config.shard))];
	if (config.spare === undefined || shards.length === 0) return config;
	refuseUnknown("spare", "a shard of the database", shards);
	if (shards.every((shard) => config.spare?.includes(shard)))
		refuse("spare", "a list that leaves at least one shard in use");
	return config;
}

/** What every node knows about the database from the lab. */
export class Layout {
	readonly monitor: string | null;
	readonly rule: PlacementRule;
	/** All shards, including the spare ones, in the order of their first servers. */
	readonly shards: readonly string[];
	readonly firstMap: ShardMap;
	readonly #servers = new Map<string, readonly string[]>();

	constructor(cluster: Pick<NodeContext, "nodesWith">) {
		for (const { name, config } of cluster.nodesWith(serverService)) {
			const { shard } = readServerConfig(config);
			this.#servers.set(shard, [...(this.#servers.get(shard) ?? []), name]);
		}
		const [monitor] = cluster.nodesWith(monitorService);
		const { placement, points, spare } = readMonitorConfig(monitor?.config ?? null);
		this.monitor = monitor?.name ?? null;
		this.rule = { placement, points };
		this.shards = [...this.#servers.keys()];
		const shards = this.shards.filter((shard) => spare?.includes(shard) !== true);
		this.firstMap = { version: 1, shards, before: shards };
	}

	get isSharded(): boolean {
		return this.shards.length > 1;
	}

	serversOf(shard: string): readonly string[] {
		return required(this.#servers.get(shard), "the servers of a shard");
	}

	firstPrimaryOf(shard: string): string {
		return required(this.serversOf(shard)[0], "a server of a shard");
	}

	firstViewOf(shard: string): View {
		return { epoch: 1, version: 1, primary: this.firstPrimaryOf(shard), inSync: this.serversOf(shard) };
	}
}
