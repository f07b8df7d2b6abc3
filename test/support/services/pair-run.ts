/** Runs the failover pair with its database, witness, power switch and two customers, inline on the real kernel. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { customerDefinition } from "../../../src/os/pair/customer.ts";
import { databaseDefinition } from "../../../src/os/pair/database.ts";
import { orderAcknowledged } from "../../../src/os/pair/fact-names.ts";
import { bmcDefinition, powerSupplyDefinition, powerSwitchDefinition } from "../../../src/os/pair/power.ts";
import { pairDefinition } from "../../../src/os/pair/server.ts";
import { witnessDefinition } from "../../../src/os/pair/witness.ts";
import type { DiskPlan } from "../../../src/shared/plan/plan.ts";
import { plainDisk, registryOf, type TinyPlan } from "../kernel/tiny-plan.ts";
import { type ClusterRun, type Config, runCluster, type Scenario } from "../runs/cluster-run.ts";

export const pairRegistry = registryOf(
	pairDefinition,
	databaseDefinition,
	witnessDefinition,
	powerSwitchDefinition,
	powerSupplyDefinition,
	bmcDefinition,
	customerDefinition,
);

/** `pair`, `database`, `witness`, `power` (the power switch) and `customer` are config overrides for those services. */
export interface PairLab {
	readonly seed?: number;
	readonly pair?: Config;
	readonly database?: Config;
	readonly witness?: Config;
	readonly power?: Config;
	readonly customer?: Config;
	/** Fault schedule: timed simulator commands. */
	readonly story?: Scenario;
	readonly untilUs?: number;
	/** Link model overrides. */
	readonly physics?: TinyPlan["physics"];
	readonly disk?: Partial<DiskPlan>;
	readonly observers?: readonly EventObserver[];
}

export interface PairRun extends ClusterRun {
	/** Exceptions other than the intentional crashes by the power switch. */
	readonly failures: readonly string[];
	/** Number of orders acknowledged at or after `fromUs`. */
	acknowledged(fromUs: number): number;
}

/**
 * Nodes: servers s1 and s2, database db, witness w, management controllers b1 and b2 (which control the power of s1 and
 * s2), power switch pw, and customers c1 and c2 (which prefer s1 and s2).
 */
export function pairCluster(lab: PairLab): TinyPlan {
	const disk = { ...plainDisk, ...lab.disk };
	const customerConfig = (prefers: number): Config => ({ prefers, think: "60ms", timeout: "100ms", ...lab.customer });
	const server = {
		services: [
			{ service: "pair", config: { timeout: "300ms", period: "50ms", drain: "60ms", ...lab.pair } },
			"power-supply",
		],
		disk,
	};
	const nodes = {
		s1: server,
		s2: server,
		db: { services: [{ service: "pair-database", config: lab.database ?? {} }], disk },
		w: { services: [{ service: "pair-witness", config: { lease: "400ms", leader: "350ms", ...lab.witness } }], disk },
		b1: { services: ["bmc"] },
		b2: { services: ["bmc"] },
		pw: { services: [{ service: "power-switch", config: lab.power ?? {} }] },
		c1: { services: [{ service: "pair-customer", config: customerConfig(1) }] },
		c2: { services: [{ service: "pair-customer", config: customerConfig(2) }] },
	};
	const physics = { jitter: { kind: "uniform", maxUs: 1_000 }, fifo: true, ...lab.physics } as const;
	return { nodes, physics, story: lab.story ?? [], untilUs: lab.untilUs ?? 6_000_000 };
}

export function runPair(lab: PairLab): PairRun {
	const run = runCluster([...pairRegistry.values()], pairCluster(lab), lab.seed ?? 1, lab.observers);
	return {
		...run,
		failures: run.exceptions.filter((exception) => !exception.includes("power cut by")),
		acknowledged: (fromUs) => run.facts(orderAcknowledged).filter(({ atUs }) => atUs >= fromUs).length,
	};
}
