/** Runs the store on a few servers with load clients on the real kernel, and returns the results of its invariants. */
import type { InvariantResult } from "../../../src/core/invariants.ts";
import type { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { storeDefinition } from "../../../src/os/store/store.ts";
import { storeLoadDefinition } from "../../../src/os/store-load/load-generator.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { lossyLinkModel } from "../kernel/lossy-links.ts";
import { registryOf, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";

export const storeRegistry = registryOf(storeDefinition, storeLoadDefinition);

export interface StoreLab {
	readonly servers?: number;
	/** Number of load generator nodes, named c1, c2 and so on. */
	readonly loads?: number;
	/** Config of the store servers. */
	readonly store?: { readonly [key: string]: PlainValue };
	/** Config of the load generators. */
	readonly load?: { readonly [key: string]: PlainValue };
	/** Fault schedule: timed simulator commands. */
	readonly story?: readonly (readonly [atUs: number, line: string])[];
	readonly untilUs?: number;
	readonly lossRatio?: number;
	/** Probability that a crash leaves an unsynced write half written. */
	readonly tornRatio?: number;
	readonly readErrorRatio?: number;
	/** Duration of a disk sync. */
	readonly syncUs?: number;
	readonly capacityBytes?: number;
}

export function storePlan(lab: StoreLab): Plan {
	const {
		servers = 3,
		loads = 1,
		lossRatio = 0,
		tornRatio = 0,
		readErrorRatio = 0,
		syncUs = 1_000,
		capacityBytes = 4_000_000,
	} = lab;
	const disk = {
		drives: 1,
		capacityBytes,
		writeUs: 20,
		readUs: 50,
		syncUs,
		bytesPerSecond: 0,
		readErrorRatio,
		tornRatio,
	};
	const nodes = Object.fromEntries([
		...serverNames(servers).map(
			(name) =>
				[name, { services: [{ service: "store", config: lab.store ?? {} }], disk, bootDelayUs: 20_000 }] as const,
		),
		...Array.from({ length: loads }, (_, i) => [
			`c${i + 1}`,
			{ services: [{ service: "store-load", config: lab.load ?? {} }] },
		]),
	]);
	const physics = lossyLinkModel(lossRatio);
	return tinyPlan({ nodes, physics, story: lab.story ?? [], untilUs: lab.untilUs ?? 3_000_000 }, storeRegistry);
}

export interface StoreRun {
	readonly kernel: Kernel;
	/** Results of the invariants. */
	readonly verdicts: readonly InvariantResult[];
	readonly plan: Plan;
	/** The inspector state of a server's store. */
	inspect(node: string): { readonly [field: string]: PlainValue };
}

export function runStore(lab: StoreLab, seed: number, ...observers: readonly EventObserver[]): StoreRun {
	const plan = storePlan(lab);
	const { kernel, invariants } = runWithInvariants({ plan, registry: storeRegistry, seed }, ...observers);
	return {
		kernel,
		plan,
		verdicts: invariants.verdicts(),
		inspect: (node) =>
			(kernel.inspect(plan.nodes.findIndex(({ name }) => name === node))?.store ?? {}) as {
				readonly [field: string]: PlainValue;
			},
	};
}

export function violationsOf({ verdicts }: StoreRun): readonly string[] {
	return verdicts.flatMap(({ name, violation }) => (violation === null ? [] : [`${name}: ${violation.description}`]));
}

export const serverNames = (servers: number): string[] => Array.from({ length: servers }, (_, i) => `s${i + 1}`);
