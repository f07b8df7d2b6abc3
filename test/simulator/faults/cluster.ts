/**
 * Describes a service to the fault search: a small cluster that runs it, the allowed faults, and the expected end
 * state.
 */

import type { Inspection, ServiceRegistry } from "../../../src/core/node-api.ts";
import type { FaultSpace } from "../../../src/engine/faults/fault-space.ts";
import { faultKinds as allKinds, type FaultKind } from "../../../src/shared/search/fault-kinds.ts";
import type { FactList } from "./fact-list.ts";

export type { AdminCommands } from "../../../src/engine/faults/fault-space.ts";
export type { FaultKind };

/** Clusters set duplicates and disk speeds in their plans, and a service may stop on a full disk. */
const optionalKinds: readonly FaultKind[] = ["duplicate", "slowDisk", "fullDisk", "failRequests"];
export const faultKinds: readonly FaultKind[] = allKinds.filter((kind) => !optionalKinds.includes(kind));

export interface ClusterUnderTest extends FaultSpace {
	readonly registry: ServiceRegistry;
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
	 * Describes the faults outside the service's fault model, and names the document that defines the model. Printed in
	 * the usage text.
	 */
	readonly excludedFaults: string;
	/**
	 * Maximum runs per seed under random faults. If a node loses data that others may rely on, the seed is retried with
	 * different faults after that point. Use 1 where this happens in most runs, to try more seeds instead.
	 */
	readonly runsMax?: number;
	cluster(seed: number): ClusterUnderTest;
}
