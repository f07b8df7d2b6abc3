/** Lists nodes with the status to draw. Pure. */

import type { NodeStatusView, ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";

export interface NodeModel {
	readonly node: number;
	readonly name: string;
	readonly status: NodeStatusView;
}

export function listNodes(plan: Plan, view: ProjectionSnapshot | undefined): readonly NodeModel[] {
	// At time 0 no node has booted yet, which must not look like a crash.
	const isAtStart = view === undefined || view.virtualUs === 0;
	return plan.nodes.map(({ name }, node) => ({
		node,
		name,
		status: isAtStart ? "up" : (view.nodes[node]?.status ?? "up"),
	}));
}

export function nodesRunning(service: string, plan: Plan, view: ProjectionSnapshot | undefined): readonly NodeModel[] {
	return listNodes(plan, view).filter(({ node }) =>
		plan.nodes[node]?.services.some((used) => used.service === service),
	);
}
