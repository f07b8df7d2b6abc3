/** Describes a service to the fault search: a small cluster that runs it, the allowed faults, and the expected end state. */
import type { Inspection, ServiceRegistry } from "../../src/core/node-api.ts";
import type { Plan } from "../../src/shared/plan.ts";
import type { FactList } from "./fact-list.ts";

/**
 * `powerCut` crashes all nodes, `isolate` partitions one node off, `oneWay` cuts one direction of a link, `clog` holds messages,
 * `clock` steps a clock, `slow` slows a processor, and `wipe` crashes a node and erases its disk.
 */
export const faultKinds = ["crash", "powerCut", "pause", "partition", "isolate", "cut", "oneWay", "clog", "loss", "clock", "drift", "slow", "wipe"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** Administrative commands for one node, each with its delay after the first. */
export type AdminCommands = (node: string) => readonly (readonly [afterUs: number, line: string])[];

export interface ClusterUnderTest {
	readonly plan: Plan;
	readonly registry: ServiceRegistry;
	/** Targets of faults, including the links between them. */
	readonly nodes: readonly string[];
	/** Nodes and switches that are never crashed, but whose links to `nodes` are fault targets. */
	readonly linkOnlyTargets?: readonly string[];
	/** Links that are exempt from faults. */
	readonly safeLinks?: readonly (readonly [a: string, b: string])[];
	readonly kinds: readonly FaultKind[];
	/** How many nodes may have their disk wiped. Default: 0. */
	readonly wipesMax?: number;
	/** Nodes whose disk may be wiped. Default: all. */
	readonly wipeable?: readonly string[];
	readonly adminCommands?: readonly AdminCommands[];
	/** Earliest time of a fault. */
	readonly fromUs: number;
	/** The time at which all faults end. */
	readonly healUs: number;
	readonly faultDurationUsMax?: number;
	/** Invariants that this cluster is allowed to violate. */
	readonly waivedInvariants?: readonly string[];
	/** Whether a program failure with this message is intended. */
	isExpectedFailure?(failure: string): boolean;
	/** Additional checks at the end of a run. Returns one message per problem. */
	checkEndState?(run: EndedRun): readonly string[];
}

export interface EndedRun {
	readonly facts: FactList;
	/** The state of a service on a node. */
	inspect(node: string, service: string): Inspection;
}

export interface ServiceUnderTest {
	/** Its name on the command line. */
	readonly name: string;
	/**
	 * Describes the faults outside the service's fault model, and names the document that defines the model. Printed in the usage
	 * text.
	 */
	readonly excludedFaults: string;
	/**
	 * Maximum runs per seed. If a node loses data that others may rely on, the seed is retried with different faults after that point.
	 * Use 1 where this happens in most runs, to try more seeds instead.
	 */
	readonly runsMax?: number;
	cluster(seed: number): ClusterUnderTest;
}
