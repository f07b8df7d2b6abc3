/** Builds a cluster from a lab, without the lab's checks and scenario. */
import { registry } from "../../../../src/os/registry.ts";
import type { Plan } from "../../../../src/shared/plan/plan.ts";
import { labPlan } from "../../../support/runs/lab-run.ts";
import type { ClusterUnderTest } from "../cluster.ts";

export interface LabCluster {
	readonly lab: string;
	readonly parameters: { readonly [name: string]: string };
	readonly untilUs: number;
	/** Replaces the lab's scenario. Default: none. */
	readonly story?: Plan["story"];
}

/** Cache by lab name and parameters, because a search reuses the same plans. */
const compiled = new Map<string, Plan>();

function cachedPlan(lab: string, parameters: LabCluster["parameters"]): Plan {
	const key = JSON.stringify([lab, parameters]);
	const plan = compiled.get(key) ?? labPlan(lab, { parameters });
	compiled.set(key, plan);
	return plan;
}

export function fromLab({
	lab,
	parameters,
	untilUs,
	story = [],
}: LabCluster): Pick<ClusterUnderTest, "plan" | "registry"> {
	const plan: Plan = { ...cachedPlan(lab, parameters), story, checks: [], untilUs };
	return { plan, registry };
}

/** Names of the nodes with this role. */
export function nodesWithRole(plan: Plan, role: string): readonly string[] {
	return plan.nodes.flatMap((node) => (node.role === role ? [node.name] : []));
}
