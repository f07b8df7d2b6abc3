/**
 * A judge cannot end its run, so it may pause all other nodes for the rest of it. That pause is no fault. In a live run,
 * an earlier pause of all nodes looks the same until it has ended. Pure.
 */
import type { FaultState } from "../../../../shared/health/active-faults.ts";
import type { FaultPeriod } from "../../../../shared/health/health.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { runsJudge } from "../../../../shared/projection/program-nodes.ts";

type TimedFaultState = FaultState & { readonly virtualUs: number };

export function isInClosingPause(view: TimedFaultState, periods: readonly FaultPeriod[], plan: Plan): boolean {
	const last = periods.findLast(({ owner }) => owner === "scenario");
	if (last?.kind !== "nodePaused" || last.endUs !== null || last.atUs > view.virtualUs) return false;
	const isStopped = (node: number): boolean => view.nodes[node]?.status !== "up";
	return plan.nodes.some(runsJudge) && plan.nodes.every((node, index) => runsJudge(node) || isStopped(index));
}

/** The state from which the active faults are listed. */
export function withoutClosingPause<View extends TimedFaultState>(
	view: View,
	periods: readonly FaultPeriod[],
	plan: Plan,
): View {
	if (!isInClosingPause(view, periods, plan)) return view;
	return { ...view, nodes: view.nodes.map((node) => (node.status === "paused" ? { ...node, status: "up" } : node)) };
}
