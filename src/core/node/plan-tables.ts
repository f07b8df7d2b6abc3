/** Lookup tables derived from a plan. Cached, so that all nodes on a thread share them. */
import { findProgramEntry, type NodePlan, type PeerPlan, type ProgramPlan } from "../../shared/plan/plan.ts";
import type { PeerInfo } from "../node-api.ts";

export interface PlanTables {
	readonly nodeIndex: ReadonlyMap<string, number>;
	readonly nameIndex: ReadonlyMap<string, number>;
	readonly peerInfos: readonly PeerInfo[];
}

const tablesByPlan = new WeakMap<ProgramPlan, PlanTables>();

export function planTables(plan: ProgramPlan): PlanTables {
	let tables = tablesByPlan.get(plan);
	if (tables === undefined) {
		tables = {
			nodeIndex: new Map(plan.nodes.map(({ name }, index) => [name, index])),
			nameIndex: new Map(plan.names.map((name, index) => [name, index])),
			peerInfos: plan.nodes.map((_, index) => peerInfo(plan, index)),
		};
		tablesByPlan.set(plan, tables);
	}
	return tables;
}

function peerInfo(plan: ProgramPlan, index: number): PeerInfo {
	const node = plan.nodes[index] as PeerPlan;
	// The inline executor passes the whole plan, which has the entry only in the service's config.
	const { name, role, region, services, program = findProgramEntry(node as NodePlan) } = node;
	const info = { name, role, region: plan.regions[region] ?? "", services: services.map(({ service }) => service) };
	return program === undefined ? info : { ...info, program };
}
