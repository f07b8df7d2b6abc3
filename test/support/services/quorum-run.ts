/** Runs the quorum store on five nodes, with shoppers on two more, inline on the real kernel. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { quorumClientDefinition } from "../../../src/os/quorum-store/client.ts";
import { itemAdded } from "../../../src/os/quorum-store/fact-names.ts";
import { quorumStoreDefinition } from "../../../src/os/quorum-store/quorum-store.ts";
import type { DiskPlan } from "../../../src/shared/plan/plan.ts";
import { plainDisk, registryOf, type TinyPlan } from "../kernel/tiny-plan.ts";
import { type ClusterRun, type Config, runCluster, type Scenario } from "../runs/cluster-run.ts";

export interface QuorumLab {
	readonly seed?: number;
	/** Config overrides for the store nodes. */
	readonly store?: Config;
	/** Config overrides for the shoppers (simulated users) on both client nodes. */
	readonly client?: Config;
	/** Config overrides for the shoppers on c2. */
	readonly secondClient?: Config;
	/** Fault schedule: timed simulator commands. */
	readonly story?: Scenario;
	readonly untilUs?: number;
	/** Link model overrides. */
	readonly physics?: TinyPlan["physics"];
	readonly disk?: Partial<DiskPlan>;
	readonly observers?: readonly EventObserver[];
}

export interface QuorumRun extends ClusterRun {
	/** Number of cart additions acknowledged at or after `fromUs`. */
	added(fromUs?: number): number;
}

export const quorumStores = ["s1", "s2", "s3", "s4", "s5"];

export const quorumRegistry = registryOf(quorumStoreDefinition, quorumClientDefinition);

/** Store nodes s1 to s5 and client nodes c1 and c2. By default, the clients stop 1.5 s before the end. */
export function quorumCluster(lab: QuorumLab): TinyPlan {
	const untilUs = lab.untilUs ?? 5_000_000;
	const store = {
		services: [
			{ service: "quorum-store", config: { timeout: "30ms", antiEntropy: "150ms", handoff: "100ms", ...lab.store } },
		],
		disk: { ...plainDisk, ...lab.disk },
	};
	const config: Config = {
		shoppers: 2,
		think: "60ms",
		timeout: "150ms",
		lasts: `${untilUs - 1_500_000}us`,
		adds: 1_000,
		...lab.client,
	};
	const clientWith = (overrides: Config = {}) => ({
		services: [{ service: "quorum-client", config: { ...config, ...overrides } }],
	});
	const nodes = {
		...Object.fromEntries(quorumStores.map((name) => [name, store])),
		c1: clientWith(),
		c2: clientWith(lab.secondClient),
	};
	const physics = { jitter: { kind: "uniform", maxUs: 2_000 }, ...lab.physics } as const;
	return { nodes, physics, story: lab.story ?? [], untilUs };
}

export function runQuorum(lab: QuorumLab): QuorumRun {
	const run = runCluster([...quorumRegistry.values()], quorumCluster(lab), lab.seed ?? 1, lab.observers);
	return { ...run, added: (fromUs = 0) => run.facts(itemAdded).filter(({ atUs }) => atUs >= fromUs).length };
}
