/** Web servers with a cache or a queue, before a database with its safe settings. */
import { cacheUsed } from "../../../../src/os/cache/fact-names.ts";
import { registry } from "../../../../src/os/registry.ts";
import { type TinyNode, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { type Config, nodeWith } from "../../../support/services/database-run.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

type Nodes = { readonly [name: string]: TinyNode };

const healUs = 2_000_000;
const untilUs = healUs + 2_500_000;

function clusterOf(seed: number, users: Nodes): ClusterUnderTest {
	const server = (shard: string): TinyNode =>
		nodeWith("db-server", { shard, acknowledge: "in-sync", period: "50ms", replicaTimeout: "200ms" });
	const nodes = {
		...users,
		a1: server("A"),
		a2: server("A"),
		...(seed % 2 === 1 && { b1: server("B") }),
		monitor: nodeWith("db-monitor", { promote: "in-sync", period: "50ms", timeout: "200ms" }),
	};
	return {
		plan: tinyPlan({ nodes, physics: disturbedLinks(seed), untilUs }, registry),
		registry,
		nodes: Object.keys(nodes),
		kinds: faultKinds,
		wipesMax: 0,
		fromUs: 50_000,
		healUs,
	};
}

/** @param changes replace safe settings of the workers, to plant a bug */
export function queueCluster(seed: number, changes: Config = {}): ClusterUnderTest {
	const worker = nodeWith("queue-worker", { queue: "q", work: "60ms", timeout: "300ms", ...changes });
	const orders = { target: "shop", visitors: 30, ratePerSecond: 15, idempotentRatio: 0, shape: "uniform" };
	return {
		...clusterOf(seed, {
			buyers: nodeWith("crowd", orders),
			shop: nodeWith("web-server", { queue: "q", callTimeout: "100ms", retries: 2, backoff: "20ms" }),
			q: nodeWith("queue", { visibility: "200ms", deliveriesMax: seed % 3, capacity: 12, timeout: "300ms" }),
			w1: worker,
			w2: worker,
		}),
		checkEndState: ({ inspect }) => (inspect("q", "queue").isLoaded ? [] : ["the queue has not read its messages"]),
	};
}

/** With half of the seeds, only crashes happen, and no read may be stale. With the others, the TTL is the only limit. */
export function cacheCluster(seed: number, changes: Config = {}): ClusterUnderTest {
	const calls = { database: "primary", items: 3, cache: "cache", callTimeout: "200ms", retries: 1, pool: 4 };
	const app = nodeWith("web-server", { ...calls, meanWork: "1ms", breaker: "on", breakerOpen: "300ms" });
	const visitors = (target: string) => nodeWith("crowd", { target, ratePerSecond: 25, idempotentRatio: 0.7 });
	const cache = nodeWith("cache", { size: 2, ttl: "400ms", ...changes });
	const cluster: ClusterUnderTest = {
		...clusterOf(seed, { v1: visitors("app1"), v2: visitors("app2"), app1: app, app2: app, cache }),
		checkEndState: ({ facts }) => (facts.count(cacheUsed, untilUs - 500_000) > 0 ? [] : ["the cache is not used"]),
	};
	if (seed % 4 >= 2)
		return { ...cluster, kinds: faultKinds.filter((kind) => kind !== "drift"), waivedInvariants: ["cache.freshReads"] };
	// Writes overtake the reads of app1.
	const links = cluster.plan.links.map((link) => {
		const physics = { ...link.forward, lossRatio: 0, ...(/^app1-[ab]\d/.test(link.name) && { floorUs: 40_000 }) };
		return { ...link, forward: physics, backward: physics };
	});
	return { ...cluster, plan: { ...cluster.plan, links }, kinds: ["crash", "powerCut", "clock"] };
}

export const queueService: ServiceUnderTest = {
	name: "queue",
	excludedFaults: "wipes of the database (docs/reference/os/queue.md)",
	cluster: (seed) => queueCluster(seed),
};

export const cacheService: ServiceUnderTest = {
	name: "cache",
	excludedFaults: "wipes and drift; for cache.freshReads also faults of the network (docs/reference/os/cache.md)",
	cluster: (seed) => cacheCluster(seed),
};
