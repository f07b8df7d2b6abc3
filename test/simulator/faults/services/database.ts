/** The database with its safe settings: one shard of three servers, or three shards that are added and removed. */
import { mapStored, writeAcknowledged } from "../../../../src/os/database/fact-names.ts";
import { registry } from "../../../../src/os/registry.ts";
import type { PlainValue } from "../../../../src/shared/codec.ts";
import { plainDisk, type TinyNode, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

type Config = { readonly [key: string]: PlainValue };

const healUs = 2_500_000;
const untilUs = healUs + 1_500_000;
const shardChanges = ["add C", "remove A", "add A", "remove B"];

/** @param changes replace safe settings, to plant a bug */
export function databaseCluster(
	seed: number,
	changes: { readonly server?: Config; readonly monitor?: Config } = {},
): ClusterUnderTest {
	const isSharded = seed % 2 === 1;
	const layout = isSharded ? { A: 2, B: 2, C: 1 } : { A: 3 };
	const disk = { ...plainDisk, tornRatio: (seed % 3) / 2, syncUs: seed % 4 < 2 ? 1_000 : 5_000 };
	const timing = {
		period: "50ms",
		replicaTimeout: seed % 7 < 3 ? "120ms" : "300ms",
		logKept: seed % 3 === 0 ? 3 : 100,
	};
	const servers = Object.entries(layout).flatMap(([shard, count]) =>
		Array.from({ length: count }, (_, index): [string, TinyNode] => {
			const config = { ...timing, shard, acknowledge: "in-sync", ...changes.server };
			return [`${shard.toLowerCase()}${index + 1}`, { services: [{ service: "db-server", config }], disk }];
		}),
	);
	const placement = seed % 4 === 1 ? "modulo" : "consistent";
	const watch = { promote: "in-sync", period: "50ms", timeout: "200ms", placement, ...changes.monitor };
	const keys = Object.fromEntries(Array.from({ length: isSharded ? 6 : 2 }, (_, index) => [`k${index}`, 1]));
	const client = (config: Config): TinyNode => ({
		services: [{ service: "db-client", config: { period: "60ms", timeout: "600ms", ...config } }],
	});
	const nodes = {
		...Object.fromEntries(servers),
		monitor: { services: [{ service: "db-monitor", config: { ...watch, ...(isSharded && { spare: "C" }) } }], disk },
		ann: client({ keys }),
		bob: client({ keys, readRatio: 0.7 }),
		orders: client({ readRatio: 0.2 }),
		swaps: { services: [{ service: "store-load", config: { clients: 2, keys: 2, think: "60ms", swapRatio: 0.4 } }] },
	};
	const story = shardChanges.map((line, index) => [400_000 + index * 550_000, `ask monitor ${line}`] as const);
	return {
		plan: tinyPlan({ nodes, physics: disturbedLinks(seed), untilUs, story: isSharded ? story : [] }, registry),
		registry,
		nodes: Object.keys(nodes),
		kinds: faultKinds,
		wipesMax: 0,
		fromUs: 50_000,
		healUs,
		checkEndState: ({ facts, inspect }) => [
			...(facts.count(writeAcknowledged, untilUs - 400_000) > 0 ? [] : ["no write is acknowledged in the end"]),
			...(facts.count(mapStored, 0) > 0 && inspect("monitor", "db-monitor").isMoving ? ["keys are still moving"] : []),
			...servers.flatMap(([name]) => {
				const { inSync } = inspect(name, "db-server");
				return (inSync as readonly string[]).includes(name) ? [] : [`${name} has not caught up`];
			}),
		],
	};
}

export const databaseService: ServiceUnderTest = {
	name: "database",
	excludedFaults: "wipes (docs/reference/os/database.md)",
	cluster: (seed) => databaseCluster(seed),
};
